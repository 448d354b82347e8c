use super::*;
use raftglass_sim::{Setup, World};

fn surroundings() -> CompletionContext {
    CompletionContext::of(&World::new(Setup::new(1, 3)).expect("a world"))
}

fn palette() -> Palette {
    let names = ["Play", "Pause", "Share this run", "Show the network", "New run"];
    let named = |name: &str| CommandName::new(name.to_owned());
    let lesson = CommandName {
        about: "Why a leader does not count copies of an old entry.".to_owned(),
        ..named("Figure 8")
    };
    let history = vec!["crash S1".to_owned(), "elect S2".to_owned()];
    let names: Vec<CommandName> = names.map(named).into_iter().chain([lesson]).collect();
    Palette::new(&names, history, &surroundings())
}

fn typed(line: &str) -> Palette {
    let mut palette = palette();
    palette.typed(line.to_owned(), line.len(), &surroundings());
    palette
}

#[test]
fn line_is_completed_word_by_word_and_then_run() {
    let mut palette = typed("cra");
    assert_eq!(palette.enter(&surroundings()), KeyResult::Changed);
    assert_eq!(palette.line(), ("crash ", 6));
    assert_eq!(palette.active(), Some(0));
    palette.down(&surroundings());
    assert_eq!(palette.enter(&surroundings()), KeyResult::Changed);
    assert_eq!(palette.line().0, "crash S2 ");
    assert!(palette.is_whole() && palette.active().is_none());
    assert_eq!(palette.enter(&surroundings()), KeyResult::Run("crash S2".to_owned()));
    assert_eq!(palette.history().last().map(String::as_str), Some("crash S2"));
}

#[test]
fn complete_line_is_run_despite_further_completions() {
    let mut palette = typed("elect S1 ");
    assert_eq!(palette.rows().len(), 1);
    assert_eq!(palette.enter(&surroundings()), KeyResult::Run("elect S1".to_owned()));
    let mut palette = typed("elect S1 ");
    palette.tab(&surroundings());
    assert_eq!(palette.line().0, "elect S1 within ");
    assert!(!palette.is_whole());
}

#[test]
fn finds_page_commands_by_prefix_words_and_letters() {
    for (query, name) in
        [("play", 0), ("shar", 2), ("network", 3), ("nwrn", 4), ("pause", 1), ("old copies", 5)]
    {
        let mut palette = typed(query);
        assert_eq!(palette.enter(&surroundings()), KeyResult::Page(name), "{query}");
    }
    // `pause` is also a script verb.
    assert!(typed("pause").rows().len() > 1);
    assert!(matches!(typed("pause S").rows()[0], Row::Offer(_)));
}

#[test]
fn question_finds_related_entries() {
    let mut palette = typed("what did this leader count");
    assert!(palette.is_search_query());
    assert_eq!(palette.enter(&surroundings()), KeyResult::Page(5));
    assert_eq!(typed("why does a leader count").rows(), [Row::Page(5)]);
    assert!(typed("what is a paxos").rows().is_empty());
    assert!(!typed("crush S1").is_search_query());
    assert_eq!(typed("leaders copies").rows(), [Row::Page(5)]);
    assert_eq!(
        typed("which copies").rows().first(),
        Some(&Row::Page(5)),
        "before the line that copies a message"
    );
}

#[test]
fn synonyms_find_commands_and_script_verbs() {
    let names = [("New run", "reset start over"), ("Theme", "重置 颜色")];
    let named =
        |(name, synonyms): (&str, _)| CommandName { name: name.to_owned(), about: String::new(), synonyms };
    let mut palette = Palette::new(&names.map(named), Vec::new(), &surroundings());
    let mut enter = |line: &str| {
        palette.typed(line.to_owned(), line.len(), &surroundings());
        let result = palette.enter(&surroundings());
        (result, palette.line().0.to_owned())
    };
    assert_eq!(enter("reset").0, KeyResult::Page(0));
    assert_eq!(enter("重置").0, KeyResult::Page(1));
    assert_eq!(enter("kill"), (KeyResult::Changed, "crash ".to_owned()));
    assert_eq!(enter("unplug"), (KeyResult::Changed, "disconnect ".to_owned()));
    assert_eq!(enter("kill S1"), (KeyResult::Changed, "crash S1".to_owned()));
}

#[test]
fn phrase_of_synonyms_is_a_search_although_it_could_be_run() {
    let names =
        [CommandName { synonyms: "get started, hide logs, course", ..CommandName::new("Learn".to_owned()) }];
    let mut palette = Palette::new(&names, Vec::new(), &surroundings());
    let mut enter = |line: &str| {
        palette.typed(line.to_owned(), line.len(), &surroundings());
        palette.enter(&surroundings())
    };
    for line in ["get started", " get  Started ", "hide logs"] {
        assert_eq!(enter(line), KeyResult::Page(0), "{line}");
    }
    for line in ["get start", "get course"] {
        assert_eq!(enter(line), KeyResult::Run(line.to_owned()));
    }
}

#[test]
fn shows_parse_error_only_without_suggestions() {
    let palette = typed("crush S1");
    assert!(palette.rows().is_empty());
    assert_eq!(palette.error().map(|error| error.error.column), Some(1));
    assert_eq!(typed("crash").error(), None);
}

#[test]
fn question_may_begin_with_a_script_verb() {
    assert_eq!(typed("wait why does a leader count").rows(), [Row::Page(5)]);
    assert!(typed("expect S1 leader copies").error().is_some());
}

#[test]
fn up_arrow_on_empty_line_recalls_history() {
    let mut palette = palette();
    assert_eq!(palette.up(&surroundings()), KeyResult::Changed);
    assert_eq!(palette.line().0, "elect S2");
    palette.up(&surroundings());
    assert_eq!(palette.line().0, "crash S1");
    assert_eq!(palette.up(&surroundings()), KeyResult::Nothing);
    palette.down(&surroundings());
    palette.down(&surroundings());
    assert_eq!(palette.line().0, "");
}

#[test]
fn client_command_is_a_complete_line() {
    let mut palette = typed("set x 5");
    assert_eq!((palette.error(), palette.is_whole()), (None, true));
    assert_eq!(palette.enter(&surroundings()), KeyResult::Run("set x 5".to_owned()));
    assert!(typed("network").has_found() && !typed("figure 9").has_found());
}

#[test]
fn completion_is_inserted_at_the_cursor() {
    let mut palette = palette();
    palette.typed("cra S2".to_owned(), 3, &surroundings());
    let row = palette.rows().iter().position(|row| matches!(row, Row::Offer(_))).expect("an offer");
    palette.take(row, &surroundings());
    assert_eq!(palette.line(), ("crash S2", 6));
}

#[test]
fn converts_utf16_offsets_to_bytes() {
    assert_eq!(byte_at("aé🙂b", 0), 0);
    assert_eq!(byte_at("aé🙂b", 2), 3);
    assert_eq!(byte_at("aé🙂b", 4), 7);
    assert_eq!(byte_at("ab", 9), 2);
}

#[test]
fn a_palette_that_only_searches_neither_completes_nor_runs_lines() {
    let mut palette = palette();
    palette.searches_only = true;
    for line in ["cra", "crash S1", "set x 5"] {
        palette.typed(line.to_owned(), line.len(), &surroundings());
        assert!(
            !palette.is_whole() && palette.rows().iter().all(|row| matches!(row, Row::Page(_))),
            "{line}"
        );
    }
    palette.typed("figure".to_owned(), 6, &surroundings());
    assert_eq!(palette.enter(&surroundings()), KeyResult::Page(5));
}
