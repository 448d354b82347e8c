use super::animation::simplify_curve;
use super::*;
use raftglass_embed::Speed;
use raftglass_script::script::{self, Script};
use raftglass_sim::Micros;
use std::collections::{BTreeMap, BTreeSet};

/// A script that plays for ten seconds at the default speed: an election, commands, a crash, and another
/// election.
const BUSY_SCRIPT: &str = "raftglass seed=7
elect S2
propose S2 \"set x 5\"
propose S2 \"incr x\"
wait until all commit 3
crash S2
elect S4
propose S4 \"set name <b>&amp;\"
disconnect S1
wait until S4 commit 5";

fn render(lines: &str, from: u64, to: u64) -> Picture {
    let script = Script::parse(lines).expect("a script");
    let end = script::run(&script).expect("the script runs");
    let hidden = script::Concept::hidden_in(&script.lines);
    let clip = Clip { hidden, ..Clip::new(Micros(from), Micros(to), Speed::START) };
    picture(World::new(script.setup()).expect("a world"), end.record(), &clip).expect("a picture")
}

#[test]
fn ten_second_clip_is_small_and_self_contained() {
    let Picture { svg, millis, .. } = render(BUSY_SCRIPT, 0, 200_000);
    assert_eq!(millis, 12_000, "includes the final pause of two seconds");
    assert!(svg.len() < 200_000, "{} bytes", svg.len());
    let document = roxmltree::Document::parse(&svg).expect("it is XML");
    for node in document.descendants().filter(roxmltree::Node::is_element) {
        assert!(!["script", "image", "foreignObject", "a"].contains(&node.tag_name().name()));
        assert!(node.attributes().all(|attribute| !attribute.name().starts_with("on")));
        let is_local = node.attribute("href").is_none_or(|target| target.starts_with('#'));
        assert!(is_local, "the picture has an external reference");
    }
    assert!(!svg.contains("@import") && !svg.contains("@font-face") && !svg.contains("url(http"));
    assert_eq!(svg, render(BUSY_SCRIPT, 0, 200_000).svg, "the same run gives the same bytes");
}

#[test]
fn progress_rises_steadily_to_its_end() {
    let end = script::run(&Script::parse(BUSY_SCRIPT).expect("a script")).expect("the script runs");
    let clip = Clip::new(Micros::ZERO, Micros(200_000), Speed::START);
    let (start, mut shares) = (World::new(end.setup().clone()).expect("a world"), Vec::new());
    let mut pause = async |done: usize, total: usize| shares.push(1_000 * done / total);
    block_on(picture_in_pieces(start, end.record(), &clip, &mut pause)).expect("a picture");
    assert!(shares.is_sorted());
    shares.dedup();
    assert_eq!((shares[0], shares.last()), (0, Some(&999)));
    assert!(shares.windows(2).all(|pair| pair[1] - pair[0] <= 2), "{shares:?}");
}

#[test]
fn commands_and_title_are_escaped() {
    let svg = render(BUSY_SCRIPT, 0, 200_000).svg;
    assert!(!svg.contains("<b>"));
    let script = Script::parse("elect S1").expect("a script");
    let end = script::run(&script).expect("the script runs");
    let title = Some("</title><script>\u{1}&".to_owned());
    let clip = Clip { title, ..Clip::new(Micros::ZERO, end.now(), Speed::START) };
    let begin = World::new(script.setup()).expect("a world");
    let picture = picture(begin, end.record(), &clip).expect("a picture");
    let document = roxmltree::Document::parse(&picture.svg).expect("it is XML");
    let title = document.descendants().find(|node| node.has_tag_name("title")).and_then(|node| node.text());
    assert_eq!(title, Some("</title><script>&"));
}

fn has_class(node: &roxmltree::Node, class: &str) -> bool {
    node.attribute("class").is_some_and(|all| all.split(' ').any(|one| one == class))
}

/// With reduced motion one sentence is visible, and the servers agree with it.
#[test]
fn still_frame_matches_its_sentence() {
    let svg = render("raftglass seed=7\nelect S2\nwait 20ms", 0, 60_000).svg;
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

/// Returns the distinct texts inside the elements with a class.
fn texts_in(svg: &str, class: &str) -> BTreeSet<String> {
    let document = roxmltree::Document::parse(svg).expect("it is XML");
    let texts = document.descendants().filter(|node| node.is_text());
    let inside = texts.filter(|node| node.ancestors().any(|node| has_class(&node, class)));
    inside.filter_map(|node| Some(node.text()?.to_owned())).collect()
}

const BARE_TERMS: &str = "raftglass servers=3 noop=off\ndisk S1 holds term 7 log 4 7\nelect S1\nwait 100ms";

#[test]
fn bare_terms_are_drawn_in_the_cells_and_on_the_messages() {
    let svg = render(BARE_TERMS, 0, 120_000).svg;
    assert_eq!(Vec::from_iter(texts_in(&svg, "entry")), ["4", "7"]);
    assert_eq!(Vec::from_iter(texts_in(&svg, "cargo")), ["7"]);
}

#[test]
fn bare_terms_are_drawn_without_their_script() {
    let end = script::run(&Script::parse(BARE_TERMS).expect("a script")).expect("the script runs");
    let (start, clip) = (World::new(end.setup().clone()), Clip::new(Micros::ZERO, end.now(), Speed::START));
    let svg = picture(start.expect("a world"), end.record(), &clip).expect("a picture").svg;
    assert_eq!(Vec::from_iter(texts_in(&svg, "entry")), ["4", "7", "term 4", "term 7"]);
    assert_eq!(Vec::from_iter(texts_in(&svg, "cargo")), ["7"]);
}

#[test]
fn an_animation_leaves_out_what_its_script_hides() {
    let draw =
        |hide: &str| render(&format!("{hide}\nelect S1\npropose S1 \"set x 5\"\nwait 40ms"), 0, 60_000).svg;
    let whole = draw("");
    for (concept, mark) in
        [("logs", "On disk"), ("votes", ">vote<"), ("commands", ">x=5<"), ("citations", "§")]
    {
        assert!(whole.contains(mark) && !draw(&format!("hide {concept}")).contains(mark), "{concept}");
    }
    assert!(draw("hide timers terms").contains("<g class=\"without-timers without-terms\">"));
}

#[test]
fn clip_length_is_validated() {
    let clip = |from, to, speed| Clip::new(Micros(from), Micros(to), speed).frames();
    assert_eq!(clip(5, 5, Speed::START), Err(Refusal::Backwards));
    assert_eq!(clip(0, 700_000, Speed::START), Err(Refusal::TooLong(35)));
    assert_eq!(clip(0, u64::MAX, Speed::MIN).map(|frames| frames.len()).ok(), None);
    let frames = clip(100, 1_200, Speed::START).expect("three frames and the rest of one");
    assert_eq!(frames, [100, 500, 900, 1_200].map(Micros));
}

#[test]
fn curve_is_simplified_to_its_corners() {
    let values = [0.0, 1.0, 2.0, 3.0, 0.0, 0.0, 0.0];
    assert_eq!(simplify_curve(&values, 0.1), [0, 3, 4, 6]);
    assert_eq!(simplify_curve(&[1.0], 0.1), [0]);
}

/// Parses a style sheet into the declarations of each selector. Later rules override earlier ones.
fn rules(sheet: &str) -> BTreeMap<String, BTreeMap<String, String>> {
    let mut rules: BTreeMap<String, BTreeMap<String, String>> = BTreeMap::new();
    let plain: String =
        sheet.split("/*").map(|part| part.split_once("*/").map_or(part, |(_, after)| after)).collect();
    for rule in plain.split('}') {
        let Some((selectors, declarations)) = rule.rsplit_once('{') else { continue };
        let normalized =
            |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ").replace(", ", ",");
        let selectors = normalized(selectors.rsplit('{').next().unwrap_or_default());
        // A comma inside parentheses does not separate selectors.
        let split = if selectors.contains('(') { vec![&*selectors] } else { selectors.split(',').collect() };
        for selector in split {
            let known = rules.entry(selector.to_owned()).or_default();
            let pairs = declarations.split(';').filter_map(|declaration| declaration.split_once(':'));
            known.extend(pairs.map(|(name, value)| (normalized(name), normalized(value))));
        }
    }
    rules
}

#[test]
fn style_sheet_matches_the_page() {
    let base = include_str!("../../../../../www/styles/common/tokens.css");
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
        include_str!("../../../../../www/styles/stage/ring.css"),
        include_str!("../../../../../www/styles/stage/messages.css"),
        include_str!("../../../../../www/styles/stage/logs.css"),
        include_str!("../../../../../www/styles/stage/faults.css"),
        include_str!("../../../../../www/styles/stage/entries.css"),
        include_str!("../../../../../www/styles/stage/links.css"),
        include_str!("../../../../../www/styles/stage/service.css"),
        include_str!("../../../../../www/styles/stage/reason.css"),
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
