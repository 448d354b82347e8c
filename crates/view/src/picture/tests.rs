use super::animation::bends;
use super::*;
use raftglass_embed::Speed;
use raftglass_script::script::{self, Script};
use raftglass_sim::Micros;
use std::collections::BTreeMap;

/// Ten seconds of the page at its usual speed: an election, commands, a crash, and another election.
const BUSY: &str = "raftglass seed=7
elect S2
propose S2 \"set x 5\"
propose S2 \"incr x\"
wait until all commit 3
crash S2
elect S4
propose S4 \"set name <b>&amp;\"
disconnect S1
wait until S4 commit 5";

fn drawn(lines: &str, from: u64, to: u64) -> Picture {
    let script = Script::parse(lines).expect("a script");
    let end = script::run(&script).expect("it can be played");
    let cut = Clip { from: Micros(from), to: Micros(to), speed: Speed::START, title: None };
    picture(World::new(script.setup()).expect("a world"), end.record(), &cut).expect("a picture")
}

#[test]
fn ten_seconds_of_the_page_are_a_small_file_that_needs_nothing_else() {
    let Picture { svg, millis, .. } = drawn(BUSY, 0, 200_000);
    assert_eq!(millis, 12_000, "it rests for two seconds");
    assert!(svg.len() < 200_000, "{} bytes", svg.len());
    let document = roxmltree::Document::parse(&svg).expect("it is XML");
    for node in document.descendants().filter(roxmltree::Node::is_element) {
        assert!(!["script", "image", "foreignObject", "a"].contains(&node.tag_name().name()));
        assert!(node.attributes().all(|attribute| !attribute.name().starts_with("on")));
        let leads = node.attribute("href").is_none_or(|target| target.starts_with('#'));
        assert!(leads, "it fetches something");
    }
    assert!(!svg.contains("@import") && !svg.contains("@font-face") && !svg.contains("url(http"));
    assert_eq!(svg, drawn(BUSY, 0, 200_000).svg, "the same run gives the same bytes");
}

#[test]
fn what_is_written_into_it_stays_text() {
    let svg = drawn(BUSY, 0, 200_000).svg;
    assert!(!svg.contains("<b>"));
    let script = Script::parse("elect S1").expect("a script");
    let end = script::run(&script).expect("it can be played");
    let title = Some("</title><script>\u{1}&".to_owned());
    let cut = Clip { from: Micros::ZERO, to: end.now(), speed: Speed::START, title };
    let begin = World::new(script.setup()).expect("a world");
    let picture = picture(begin, end.record(), &cut).expect("a picture");
    let document = roxmltree::Document::parse(&picture.svg).expect("it is XML");
    let title = document.descendants().find(|node| node.has_tag_name("title")).and_then(|node| node.text());
    assert_eq!(title, Some("</title><script>&"));
}

fn has_class(node: &roxmltree::Node, class: &str) -> bool {
    node.attribute("class").is_some_and(|all| all.split(' ').any(|one| one == class))
}

/// With reduced motion one sentence is visible, and the servers agree with it.
#[test]
fn without_motion_it_shows_what_its_sentence_says() {
    let svg = drawn("raftglass seed=7\nelect S2\nwait 20ms", 0, 60_000).svg;
    let document = roxmltree::Document::parse(&svg).expect("it is XML");
    let inside = |node: &roxmltree::Node, class: &str| node.ancestors().any(|node| has_class(&node, class));
    let hidden =
        |node: roxmltree::Node| has_class(&node, "h") || has_class(&node, "k") && !has_class(&node, "s");
    let words = |class: &str| -> Vec<String> {
        let texts = document.descendants().filter(|node| node.has_tag_name("text") && inside(node, class));
        let visible = texts.filter(|node| !node.ancestors().any(hidden));
        visible
            .map(|node| {
                node.descendants().filter(|node| node.is_text()).filter_map(|node| node.text()).collect()
            })
            .collect()
    };
    let sentence = words("told").join(" ");
    assert!(sentence.starts_with("S2 is leader of term 1"), "{sentence}");
    assert!(words("leader").contains(&"S2".to_owned()), "{:?}", words("leader"));
}

#[test]
fn a_part_has_a_length() {
    let cut = |from, to, speed| Clip { from: Micros(from), to: Micros(to), speed, title: None }.frames();
    assert_eq!(cut(5, 5, Speed::START), Err(Refusal::Backwards));
    assert_eq!(cut(0, 700_000, Speed::START), Err(Refusal::TooLong(35)));
    assert_eq!(cut(0, u64::MAX, Speed::MIN).map(|frames| frames.len()).ok(), None);
    let frames = cut(100, 1_200, Speed::START).expect("three frames and the rest of one");
    assert_eq!(frames, [100, 500, 900, 1_200].map(Micros));
}

#[test]
fn a_curve_is_as_few_straight_pieces_as_can_be() {
    let values = [0.0, 1.0, 2.0, 3.0, 0.0, 0.0, 0.0];
    assert_eq!(bends(&values, 0.1), [0, 3, 4, 6]);
    assert_eq!(bends(&[1.0], 0.1), [0]);
}

/// The rules of a style sheet: each selector with its declarations, those of later rules last.
fn rules(sheet: &str) -> BTreeMap<String, BTreeMap<String, String>> {
    let mut rules: BTreeMap<String, BTreeMap<String, String>> = BTreeMap::new();
    let plain: String =
        sheet.split("/*").map(|part| part.split_once("*/").map_or(part, |(_, after)| after)).collect();
    for rule in plain.split('}') {
        let Some((selectors, declarations)) = rule.rsplit_once('{') else { continue };
        let squeezed = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ").replace(", ", ",");
        let selectors = squeezed(selectors.rsplit('{').next().unwrap_or_default());
        // A comma between brackets parts no selectors.
        let parted = if selectors.contains('(') { vec![&*selectors] } else { selectors.split(',').collect() };
        for selector in parted {
            let known = rules.entry(selector.to_owned()).or_default();
            let pairs = declarations.split(';').filter_map(|declaration| declaration.split_once(':'));
            known.extend(pairs.map(|(name, value)| (squeezed(name), squeezed(value))));
        }
    }
    rules
}

#[test]
fn it_has_the_colours_and_rules_of_the_page() {
    let base = include_str!("../../../../www/base.css");
    let own = include_str!("picture.css");
    let block = |sheet: &str, start: &str| -> BTreeMap<String, String> {
        let inside = sheet.split(start).nth(1).and_then(|rest| rest.split('}').next()).unwrap_or_default();
        let pairs = inside.split(';').filter_map(|pair| pair.split_once(':'));
        pairs.map(|(name, value)| (name.trim().to_owned(), value.trim().to_owned())).collect()
    };
    for (mine, theirs) in [("svg{", ":root {"), ("dark){svg{", ":root[data-theme=\"dark\"] {")] {
        let (mine, theirs) = (block(own, mine), block(base, theirs));
        assert!(mine.len() > 20);
        for (name, value) in mine {
            assert_eq!(theirs.get(&name), Some(&value), "{name}");
        }
    }
    let page = [
        include_str!("../../../../www/cluster.css"),
        include_str!("../../../../www/later.css"),
        include_str!("../../../../www/views.css"),
    ];
    let page = rules(&page.concat());
    let copied = own.split("/* The picture's own */").next().unwrap_or_default();
    let copied = copied.split_once(".term-8").and_then(|(_, rest)| rest.split_once('\n')).expect("rules").1;
    for (selector, declarations) in rules(copied) {
        let theirs = page.get(&selector).unwrap_or_else(|| panic!("the page has no rule for {selector}"));
        for (name, value) in declarations {
            assert_eq!(theirs.get(&name), Some(&value), "{selector}: {name}");
        }
    }
}
