use super::*;
use raftglass_text::learn::challenges::CHALLENGES;
use raftglass_text::learn::lessons::LESSONS;

/// Prints a figure, and supplies the file of the site that it asks for.
fn print(query: &str) -> Printout {
    let result = match printout(query, None) {
        Err(PrintError::NeedsFile(path)) => {
            printout(query, Some(&std::fs::read(format!("../../www/{path}")).expect("a script")))
        }
        result => result,
    };
    result.expect(query)
}

fn svg(query: &str) -> String {
    print(query).svg.expect(query)
}

#[test]
fn every_built_in_figure_prints_without_css_or_references() {
    let lessons = LESSONS.iter().map(|lesson| format!("lesson={}", lesson.name));
    let challenges = CHALLENGES.iter().map(|card| format!("challenge={}", card.name));
    for query in lessons.chain(challenges).chain((1..=9).map(|count| format!("servers={count}"))) {
        let svg = svg(&query);
        roxmltree::Document::parse(&svg).expect(&query);
        for unsupported in ["style", "class=", "var(", "url(", "href", " id=", "pathLength"] {
            assert!(!svg.contains(unsupported), "{query}: {unsupported}");
        }
    }
}

#[test]
fn attributes_follow_the_cascade() {
    let sheet = "g{--red:red}\n@media(x){g{--red:pink}}\n.a{--term:var(--red)}\n\
                 .a :is(.b,.c){fill:var(--term)}\n.c{fill:blue;font-size:9px}\n.x,.y{display:none}";
    let markup =
        r#"<g class="a"><g class="y"><text>no</text></g><path class="c" d=""/></g><text class="c">t</text>"#;
    assert_eq!(
        attributes::apply(sheet, markup),
        r#"<g><path d="" font-size="9" fill="red"/></g><text fill="blue" font-size="9">t</text>"#
    );
}

#[test]
fn rules_for_different_classes_of_an_element_keep_their_order() {
    let sheet = ".b{fill:red}\n.a{fill:blue}\ntext{fill:pink;stroke:pink}\ntext.b.c{stroke:green}";
    let markup = r#"<text class="a b"/><text class="c b"/><path class="c"/>"#;
    assert_eq!(
        attributes::apply(sheet, markup),
        r#"<text stroke="pink" fill="blue"/><text fill="red" stroke="green"/><path/>"#
    );
}

#[test]
fn printout_shows_the_expected_moment() {
    let script = "script=elect+S1%0Await+200ms%0Acrash+S1";
    for (at, has_leader) in [("", false), ("&at=end", false), ("&at=100", true), ("&at=5000", true)] {
        assert_eq!(svg(&format!("{script}{at}")).contains(">leader<"), has_leader, "{at}");
    }
    assert!(svg("seed=3").contains(">leader<") && !svg("seed=3&at=0").contains(">leader<"));
    for at in ["", "&at=end", "&at=5000"] {
        assert!(svg(&format!("challenge=elect-s3{at}")).contains(">leader<"), "{at}");
        assert_eq!(svg(&format!("challenge=elect-s3{at}")), svg("challenge=elect-s3"), "{at}");
    }
}

#[test]
fn printout_has_the_language_of_its_figure() {
    assert!(print("lesson=figure-8&lang=zh-CN").title.contains("图 8"));
    assert!(svg("lang=zh").contains("领导者"));
    assert!(print("lesson=figure-8&lang=de").title.contains("Figure 8"));
}

#[test]
fn markup_in_a_script_stays_text() {
    let query = "script=//+<b+class=\"x\">%0Aelect+S1%0Apropose+S1+\"<b>\"";
    assert_eq!(print(query).title, "<b class=\"x\">");
    assert!(!svg(query).contains("<b") && svg(query).contains(">&lt;b&gt;<"));
}

#[test]
fn figures_without_a_picture() {
    for query in ["practice", "rules", "write", "at=3600000"] {
        assert_eq!(print(query), Printout::default(), "{query}");
    }
    assert_eq!(print("script=//+Long%0Await+3600s"), Printout { title: "Long".to_owned(), svg: None });
    for query in ["script=nonsense", "script=expect+S1+leader"] {
        assert_eq!(printout(query, None), Err(PrintError::Invalid), "{query}");
    }
}

#[test]
fn a_cropped_table_says_where_a_short_log_ends() {
    let long = " 1:\"set key 12345\"".repeat(15);
    let svg = svg(&format!("script=disk S1 holds log{long}%0Adisk S2 holds log 1:a 1:b"));
    assert!(
        svg.contains(">…<") && svg.contains(&raftglass_text::stage::log_ends_at(raftglass_raft::Index(2))),
        "{svg}"
    );
}

#[test]
fn a_lesson_without_the_ring_prints_its_last_step_as_the_log_view() {
    let svg = svg("script=hide ring%0Adisk S1 holds log 1 4%0Ashow electable%0A> Look.");
    assert!(
        svg.contains(">possible votes<") && svg.contains(">5 of 5<") && !svg.contains("In memory"),
        "{svg}"
    );
}

#[test]
fn a_long_command_is_shortened_before_any_entry_is_cropped() {
    for length in [5, 12] {
        let log = " 1:\"set x 1\"".repeat(length - 1);
        let svg = svg(&format!("script=disk S1 holds log{log} 1:\"set greeting hello-to-everybody\""));
        assert_eq!(svg.matches(">x=1<").count(), length - 1, "{svg}");
    }
}

#[test]
fn the_log_view_shows_as_many_entries_as_a_laptop() {
    let log = " 1:\"set key 1234\"".repeat(14);
    let svg = svg(&format!("script=hide ring%0Adisk S1 holds log{log}"));
    assert_eq!(svg.matches("=1234<").count(), 14, "{svg}");
}

#[test]
fn the_last_step_is_printed_with_its_reason_however_old() {
    let script =
        "script=raftglass servers=3 election-timeout=60..60s heartbeat=60s%0Ahide ring%0Aelect S1%0Await 1s";
    let has_reason = |end: &str| svg(&format!("{script}%0A{end}")).contains("Entry 1 is committed");
    assert!(has_reason("show reason%0A> Why?") && has_reason("show reason"));
    assert!(
        !has_reason("show reason%0A> Why?%0A? And now?") && !has_reason("show reason%0A> Why?%0Await 1ms")
    );
}

#[test]
fn a_figure_that_hides_nothing_is_printed_with_its_show_line() {
    assert!(svg("script=elect S1%0Await 30ms%0Ashow next-index").contains(">nextIndex<"));
}
