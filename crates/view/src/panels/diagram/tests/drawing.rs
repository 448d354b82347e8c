//! Tests that the drawing and the exported file are valid, standalone SVG.

use super::super::{DrawingArea, Options, Viewport, VisibleItems, content};
use super::{Run, run_with_faults};
use raftglass_sim::Micros;

fn view(run: &Run, from: u64, to: u64) -> Viewport {
    let mut view = Viewport::new(run.world.now());
    view.window.from = Micros::from_millis(from);
    view.window.to = Micros::from_millis(to);
    view
}

#[cfg(not(target_arch = "wasm32"))]
mod as_xml {
    use super::super::super::markup::Words;
    use super::super::super::{DiagramView, MarkKind, Origin, export};
    use super::*;
    use raftglass_raft::Kind;
    use roxmltree::{Document, Node};

    fn origin(modified: Option<&str>) -> Origin {
        let modified = modified.map(str::to_owned);
        Origin { run: "seed 7 <&> of 5 servers".to_owned(), modified }
    }

    #[test]
    fn export_is_standalone_and_has_an_arrow_of_each_kind() {
        let run = run_with_faults(7);
        let file = export(
            &DiagramView::Near(run.chart()),
            &view(&run, 0, 1_500),
            &origin(Some("not Raft: <rules>")),
        );
        let document = Document::parse(&file).expect("it is XML");
        let root = document.root_element();
        assert_eq!(root.tag_name().namespace(), Some("http://www.w3.org/2000/svg"));
        let number = |name: &str| root.attribute(name).and_then(|value| value.parse::<f64>().ok());
        assert!(
            number("width").is_some_and(|value| value > 600.0)
                && number("height").is_some_and(|value| value > 400.0)
        );
        let drawn = |kind: Kind| {
            document.descendants().filter(|node| node.attribute("data-kind") == Some(kind.name())).count()
        };
        let mut kinds: Vec<Kind> = run
            .chart()
            .arrows(Micros::ZERO, Micros::from_millis(1_500))
            .map(|arrow| arrow.trip.kind)
            .collect();
        kinds.sort();
        kinds.dedup();
        assert_eq!(kinds.len(), 4);
        assert!(kinds.into_iter().all(|kind| drawn(kind) > 0));
        // The file has no external references, and its labels are text.
        assert!(!file.contains("url(") && !file.contains("href"));
        let words: Vec<&str> = document.descendants().filter_map(|node| node.text()).collect();
        for expected in ["seed 7 <&> of 5 servers", "not Raft: <rules>", "S1", "S5", "term 1"] {
            assert!(words.contains(&expected), "{expected} in {words:?}");
        }
        assert!(words.iter().any(|words| words.starts_with("Raft from 0.000 s")));
    }

    #[test]
    fn export_gives_every_shape_a_plain_colour() {
        let run = run_with_faults(7);
        let view = Viewport { shows_all: true, ..view(&run, 0, 7_000) };
        let file = export(&DiagramView::Near(run.chart()), &view, &origin(None));
        let document = Document::parse(&file).expect("it is XML");
        for node in
            document.descendants().filter(|node| ["path", "rect", "text"].contains(&node.tag_name().name()))
        {
            let colours = ["fill", "stroke"].map(|name| node.attribute(name).unwrap_or("none"));
            assert!(
                colours != ["none"; 2] && colours.iter().all(|it| *it == "none" || it.starts_with('#')),
                "{node:?}"
            );
        }
    }

    #[test]
    fn a_violation_covers_no_word_in_its_lane() {
        let mut run = run_with_faults(7);
        let events: Vec<_> = run.world.since(0).cloned().collect();
        for event in events.iter().step_by(events.len() / 150) {
            run.world.members().iter().for_each(|server| run.builder.accuse(server, event));
        }
        let area = DrawingArea::new(view(&run, 0, 7_000).window, 20_000.0, 300.0, 5, 0.0);
        let visible = VisibleItems::new(run.chart(), &area, true);
        let file = format!("<svg>{}</svg>", content(run.chart(), &area, &visible, &Options::default()));
        let document = Document::parse(&file).expect("it is XML");
        let marks = visible.marks.iter().map(|drawn| drawn.what);
        let icons: Vec<f64> =
            marks.filter(|mark| mark.sign == MarkKind::Violation).map(|mark| area.x(mark.at)).collect();
        let lanes = document.descendants().filter(|node| node.has_attribute("data-signs"));
        let is_outside_cell = |node: &Node| node.parent().is_some_and(|it| !it.has_attribute("data-mark"));
        let texts = lanes.flat_map(|lane| lane.descendants()).filter(|node| node.has_tag_name("text"));
        let texts: Vec<Node> = texts.filter(is_outside_cell).collect();
        assert!(icons.len() > 100 && texts.len() > 100);
        for text in texts {
            let [x, size] =
                ["x", "font-size"].map(|name| text.attribute(name).unwrap().parse::<f64>().unwrap());
            let words: String = text.descendants().filter(Node::is_text).filter_map(|it| it.text()).collect();
            let (width, class) = (Words::plain(&words).width(size), text.attribute("class").unwrap());
            let share = [("dg-middle", 0.5), ("dg-end", 1.0)].into_iter().find(|(it, _)| class.contains(it));
            let left = x - width * share.map_or(0.0, |(_, share)| share);
            assert!(
                !icons.iter().any(|icon| (left - 7.5..left + width + 7.5).contains(icon)),
                "{words} at {x}"
            );
        }
    }

    #[test]
    fn data_attributes_identify_lost_messages_and_marks() {
        let run = run_with_faults(7);
        let view = view(&run, 0, 7_000);
        let area = DrawingArea::new(view.window, 3_000.0, 300.0, 5, 0.0);
        let visible = VisibleItems::new(run.chart(), &area, true);
        let svg = content(
            run.chart(),
            &area,
            &visible,
            &Options { selected: run.world.members().iter().next(), ..Options::default() },
        );
        let file = format!("<svg>{svg}</svg>");
        let document = Document::parse(&file).expect("it is XML");
        let with = |name: &str, value: &str| {
            document.descendants().filter(|node| node.attribute(name) == Some(value)).count()
        };
        assert!(with("data-end", "lost") > 5 && with("data-end", "received") > 50);
        assert_eq!((with("data-mark", "crash"), with("data-mark", "restart")), (1, 1));
        assert!(with("class", "dg-chosen") == 1 && with("data-lane", "S5") > 0);
        let numbers = svg.split(|other: char| !other.is_ascii_alphanumeric() && other != '.');
        assert!(!numbers.into_iter().any(|word| word == "NaN" || word == "inf"));
    }
}

#[test]
fn svg_size_is_bounded() {
    let run = run_with_faults(7);
    let view = view(&run, 0, 7_000);
    let area = DrawingArea::new(view.window, 1_000.0, 300.0, 5, 0.0);
    let visible = VisibleItems::new(run.chart(), &area, true);
    let svg = content(run.chart(), &area, &visible, &Options::default());
    assert!(svg.len() < 200_000, "{} bytes", svg.len());
}

/// The page inserts the SVG as markup, so no user input may be in it.
#[test]
fn svg_contains_no_command_text() {
    let mut run = run_with_faults(7);
    run.propose("set x <b>marked</b>");
    run.advance(1_000);
    let chart = run.chart();
    let view = Viewport::new(run.world.now());
    let area = DrawingArea::new(view.window, 1_000.0, 400.0, chart.lanes.len(), 0.0);
    let visible = VisibleItems::new(chart, &area, true);
    let picture = content(chart, &area, &visible, &Options::default());
    assert!(picture.contains("dg-arrows") && !picture.contains("marked") && !picture.contains("<b"));
}
