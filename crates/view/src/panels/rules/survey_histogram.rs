//! An SVG histogram of a survey, which checks one yes-or-no question in many runs: the virtual times at which
//! the runs reached their answers.

use crate::common::shape::{escaped, lines_of};
use raftglass_script::search::{Answer, Question, Sample};
use raftglass_text::panels::rules as text;
use std::fmt::Write as _;

/// A stacked bar of a survey's histogram, in SVG units: the runs with the answer yes are below the others.
pub struct Bar {
    /// Start of the bar's time bucket, in milliseconds of virtual time.
    from: u64,
    /// Numbers of runs with the answers yes and no.
    counts: (u64, u64),
    heights: (f64, f64),
    /// The x coordinate of the bar's left edge.
    x: f64,
}

/// The width and height of the histogram's plot without labels, in SVG units.
pub const SIZE: (f64, f64) = (300.0, 80.0);
pub const BAR_WIDTH: f64 = 30.0;
const MAX_BARS: u64 = 8;

/// Returns the histogram's bars: groups the samples (one result per run) into time buckets of equal length,
/// from the first answer to the last. The tallest bar fills the plot's height. Impossible runs are left out.
pub fn bars(samples: &[Sample]) -> Vec<Bar> {
    let samples = samples.iter().filter(|sample| sample.answer != Answer::Impossible);
    let millis = |sample: &Sample| sample.at.0 / 1_000;
    let Some((first, last)) = samples.clone().map(millis).min().zip(samples.clone().map(millis).max()) else {
        return Vec::new();
    };
    // The smallest of 1, 2, 5, 10, 20 … ms with which all samples fit.
    let steps = (0..19).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power)));
    let step = steps.into_iter().find(|step| last / step - first / step < MAX_BARS).unwrap_or(u64::MAX);
    let begin = first / step;
    let mut counts = vec![(0, 0); (last / step - begin + 1) as usize];
    for sample in samples {
        if let Some((yes, no)) = counts.get_mut((millis(sample) / step - begin) as usize) {
            *(if sample.answer == Answer::Yes { yes } else { no }) += 1;
        }
    }
    let highest = counts.iter().map(|(yes, no)| yes + no).max().unwrap_or_default().max(1);
    // There are at most thousands of runs, so the casts are exact.
    let height = |count: u64| SIZE.1 * count as f64 / highest as f64;
    let bar = |(index, counts): (usize, (u64, u64))| Bar {
        from: (begin + index as u64) * step,
        counts,
        heights: (height(counts.0), height(counts.1)),
        x: SIZE.0 / MAX_BARS as f64 * index as f64 + 4.0,
    };
    counts.into_iter().enumerate().map(bar).collect()
}

/// Renders a histogram of the times at which the sampled runs reached their answers as SVG, to be coloured by
/// the page's style sheet.
#[must_use]
pub fn svg(samples: &[Sample]) -> String {
    let (bars, (width, height)) = (bars(samples), SIZE);
    let name = text::chart(bars.iter().map(|bar| (bar.from, bar.counts.0, bar.counts.1)));
    let mut svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 -16 {width} {}\" role=\"img\" aria-label=\"{}\">",
        height + 34.0,
        escaped(&name)
    );
    for Bar { from, counts, heights: (yes, no), x } in bars {
        let (middle, top) = (x + BAR_WIDTH / 2.0, height - yes - no);
        for (class, y, height) in [("yes", height - yes, yes), ("no", top, no)] {
            if height > 0.0 {
                // Writing to a string never fails.
                let _ = write!(
                    svg,
                    "<rect class=\"{class}\" x=\"{x}\" y=\"{y:.2}\" width=\"{BAR_WIDTH}\" height=\"{height:.2}\"/>"
                );
            }
        }
        let _ = write!(
            svg,
            "<text x=\"{middle}\" y=\"{:.1}\">{}</text><text class=\"time\" x=\"{middle}\" y=\"{}\">{from}</text>",
            top - 4.0,
            counts.0 + counts.1,
            height + 14.0
        );
    }
    svg.push_str("</svg>");
    svg
}

/// Renders a survey's histogram as a standalone SVG file, dark on white for slides and reports. It includes
/// the question, whose source is `text`, and a summary of the answers.
#[must_use]
pub fn export(text: &str, question: &Question, samples: &[Sample]) -> String {
    const STYLE: &str = "text{font:11px system-ui,-apple-system,\"Segoe UI\",Roboto,Arial,sans-serif;fill:#191c28;text-anchor:middle}\
                         .said text{font-size:14px;text-anchor:start}.said .title{font-weight:650}\
                         .time,.said .soft{fill:#555b70}.yes{fill:#3346c8}.no{fill:none;stroke:#3346c8}";
    /// Width and height of the histogram, in pixels.
    const CHART_SIZE: (f64, f64) = (600.0, 228.0);
    const MARGIN: f64 = 20.0;
    const LINE_HEIGHT: f64 = 20.0;
    const LINE_LENGTH: usize = 140;
    let (title, summary) = (text::in_words(text), text::summary(question, samples));
    let lines = |class: &'static str, text: &str| {
        lines_of(text, LINE_LENGTH).into_iter().map(move |line| (class, line))
    };
    let above: Vec<_> = lines("title", title)
        .chain(lines("soft", &text::asked_of(question)))
        .chain(summary.iter().flat_map(|sentence| lines("", sentence)))
        .collect();
    let below: Vec<_> = lines("soft", &text::TIMES).collect();
    let top = MARGIN + LINE_HEIGHT * above.len() as f64;
    let (width, height) =
        (CHART_SIZE.0 + 2.0 * MARGIN, top + CHART_SIZE.1 + LINE_HEIGHT * below.len() as f64 + MARGIN);
    let mut captions = String::new();
    let first = [MARGIN + 12.0, top + CHART_SIZE.1 + 12.0];
    for (first, lines) in first.into_iter().zip([&above, &below]) {
        for (number, (class, line)) in lines.iter().enumerate() {
            let y = first + LINE_HEIGHT * number as f64;
            let _ =
                write!(captions, "<text class=\"{class}\" x=\"{MARGIN}\" y=\"{y}\">{}</text>", escaped(line));
        }
    }
    let chart = svg(samples).replacen(
        "<svg ",
        &format!("<svg x=\"{MARGIN}\" y=\"{top}\" width=\"{}\" height=\"{}\" ", CHART_SIZE.0, CHART_SIZE.1),
        1,
    );
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\">\
         <title>{}</title><style>{STYLE}</style><rect width=\"{width}\" height=\"{height}\" fill=\"#ffffff\"/>\
         <g class=\"said\">{captions}</g>{chart}</svg>\n",
        escaped(title)
    )
}

#[cfg(test)]
#[cfg(not(target_arch = "wasm32"))]
mod tests {
    use super::*;
    use raftglass_sim::{Micros, Setup};

    #[test]
    fn export_is_a_standalone_svg_file() {
        let text = "wait until leader; expect all key x \"<a&b>\"";
        let question = Question::parse(text, Setup::new(1, 5)).expect("a question");
        let sample =
            |seed| Sample { seed, answer: Answer::Yes, at: Micros::from_millis(150 + seed), line: 0 };
        let samples: Vec<Sample> = (0..40).map(sample).collect();
        let file = export(text, &question, &samples);
        let document = roxmltree::Document::parse(&file).expect("it is XML");
        let words: Vec<&str> = document.descendants().filter_map(|node| node.text()).collect();
        assert!(words.contains(&text), "{words:?}");
        assert!(words.iter().any(|word| word.starts_with("Yes in 40 of 40 runs")), "{words:?}");
        // From 150 to 189 ms, in steps of 5.
        assert_eq!(document.descendants().filter(|node| node.attribute("class") == Some("yes")).count(), 8);
    }

    #[test]
    fn all_samples_fit_into_the_plot() {
        let sample = |(at, answer)| Sample { seed: 1, answer, at: Micros::from_millis(at), line: 0 };
        let samples = [
            (158, Answer::Yes),
            (159, Answer::No),
            (330, Answer::Yes),
            (1000, Answer::No),
            (9000, Answer::Impossible),
        ];
        let bars = super::bars(&samples.map(sample));
        assert_eq!(bars.iter().map(|bar| bar.from).collect::<Vec<_>>(), [0, 200, 400, 600, 800, 1000]);
        assert_eq!((bars[0].counts, bars[1].counts, bars[5].counts), ((1, 1), (1, 0), (0, 1)));
        assert_eq!((bars[0].heights, bars[1].heights), ((40.0, 40.0), (40.0, 0.0)));
        assert!(super::bars(&[sample((10, Answer::Impossible))]).is_empty());
        for longest in [0, 7, 8, 12_345, 1 << 43] {
            let bars = super::bars(&[(0, Answer::Yes), (longest, Answer::No)].map(sample));
            assert!(bars.iter().all(|bar| bar.x + BAR_WIDTH <= SIZE.0), "{longest}");
        }
    }
}
