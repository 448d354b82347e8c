//! Tests that the drawing and the exported file are valid, standalone SVG.

use super::super::{DrawingArea, Viewport, VisibleItems, content};
use super::{Run, run_with_faults};
use raftglass_sim::Micros;

fn view(run: &Run, from: u64, to: u64) -> Viewport {
    let mut view = Viewport::new(run.world.now(), 1_000.0);
    view.window.from = Micros::from_millis(from);
    view.window.to = Micros::from_millis(to);
    view
}

#[cfg(not(target_arch = "wasm32"))]
mod as_xml {
    use super::super::super::{DiagramView, Origin, export};
    use super::*;
    use raftglass_raft::Kind;
    use roxmltree::{Document, Node};

    fn origin(modified: Option<&str>) -> Origin {
        let modified = modified.map(str::to_owned);
        Origin { run: "seed 7 <&> of 5 servers".to_owned(), modified }
    }

    fn classes<'a>(node: &Node<'a, 'a>) -> Vec<&'a str> {
        node.attribute("class").unwrap_or_default().split(' ').collect()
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
    fn export_has_a_style_for_every_class() {
        let run = run_with_faults(7);
        let file = export(&DiagramView::Near(run.chart()), &view(&run, 0, 7_000), &origin(None));
        let document = Document::parse(&file).expect("it is XML");
        let style = document.descendants().find(|node| node.has_tag_name("style"));
        let style = style.and_then(|style| style.text()).expect("it has a style");
        // Classes that only identify or group elements, and need no style.
        let unstyled =
            ["asks", "refuses", "dg-lane", "dg-arrows", "dg-marks", "cut-off", "connected", "deposed"];
        for node in document.descendants() {
            for class in
                classes(&node).into_iter().filter(|class| !class.is_empty() && !unstyled.contains(class))
            {
                assert!(style.contains(&format!(".{class}")), "{class} has no style");
            }
        }
    }

    #[test]
    fn data_attributes_identify_lost_messages_and_marks() {
        let run = run_with_faults(7);
        let view = view(&run, 0, 7_000);
        let area = DrawingArea::new(view.window, 3_000.0, 300.0, 5);
        let visible = VisibleItems::new(run.chart(), &area, (view.window.from, view.window.to), false);
        let svg = content(run.chart(), &area, &visible, run.world.servers().next().map(|server| server.id()));
        let file = format!("<svg>{svg}</svg>");
        let document = Document::parse(&file).expect("it is XML");
        let with = |name: &str, value: &str| {
            document.descendants().filter(|node| node.attribute(name) == Some(value)).count()
        };
        assert!(with("data-end", "lost") > 5 && with("data-end", "received") > 50);
        assert_eq!((with("data-mark", "crash"), with("data-mark", "restart")), (1, 1));
        assert_eq!((with("class", "dg-chosen"), with("data-lane", "S5")), (1, 1));
        assert_eq!(document.descendants().filter(|node| classes(node).contains(&"dg-base")).count(), 5);
        let numbers = svg.split(|other: char| !other.is_ascii_alphanumeric() && other != '.');
        assert!(!numbers.into_iter().any(|word| word == "NaN" || word == "inf"));
    }
}

#[test]
fn svg_size_is_bounded() {
    let run = run_with_faults(7);
    let view = view(&run, 0, 7_000);
    let area = DrawingArea::new(view.window, 1_000.0, 300.0, 5);
    let visible = VisibleItems::new(run.chart(), &area, (view.window.from, view.window.to), false);
    let svg = content(run.chart(), &area, &visible, None);
    assert!(svg.len() < 200_000, "{} bytes", svg.len());
}

#[test]
fn export_uses_the_light_theme_colours() {
    let base = include_str!("../../../../../../www/styles/common/tokens.css");
    let light =
        base.split(":root {").nth(1).and_then(|rest| rest.split('}').next()).expect("the light colours");
    let tokens: Vec<(&str, &str)> =
        light.lines().filter_map(|line| line.trim().strip_suffix(';')?.split_once(": ")).collect();
    let print = include_str!("../export.css");
    let colours = print.match_indices('#').map(|(at, _)| &print[at..at + 7]);
    for colour in colours.clone() {
        assert!(tokens.iter().any(|(_, value)| *value == colour), "{colour} is no colour of the page");
    }
    assert!(colours.count() > 20);
    for term in 0..8 {
        let (_, colour) = tokens.iter().find(|(name, _)| *name == format!("--term-{term}")).expect("a term");
        assert!(print.contains(&format!(".term-{term}{{color:{colour}}}")), "term {term} is not {colour}");
    }
}

/// The page inserts the SVG as markup, so no user input may be in it.
#[test]
fn svg_contains_no_command_text() {
    let mut run = run_with_faults(7);
    run.propose("set x <b>marked</b>");
    run.advance(1_000);
    let chart = run.chart();
    let view = Viewport::new(run.world.now(), 1_000.0);
    let area = DrawingArea::new(view.window, 1_000.0, 400.0, chart.lanes.len());
    let visible = VisibleItems::new(chart, &area, (view.window.from, view.window.to), false);
    let picture = content(chart, &area, &visible, None);
    assert!(picture.contains("dg-arrows") && !picture.contains("marked") && !picture.contains("<b"));
}
