//! Tests of traces in which a field of one RPC is not understood.

use super::builder::{TraceBuilder, fault_in_last_line, judged};
use raftglass_trace::{Fault, FieldForm, Trace};

fn unclear(text: &str) -> Vec<(String, bool, FieldForm)> {
    let trace = Trace::read(text.as_bytes()).expect("a trace");
    trace.unclear.into_values().flatten().map(|field| (field.name, field.is_missing, field.form)).collect()
}

fn without_success(text: &str) -> String {
    text.replace("\"Success\":true", "\"result\":\"Success\"")
}

#[test]
fn names_only_the_unclear_field() {
    let text = TraceBuilder::replicated("fields", 1).text;
    assert_eq!(unclear(&without_success(&text)), [("success".to_owned(), true, FieldForm::Boolean)]);
    for entries in ["[1]", "\"Df+JAgEC\"", r#"{"Logs":[1,2],"Terms":[1]}"#] {
        let text = text.replace(r#"[{"Term":1,"Command":1}]"#, entries);
        assert_eq!(unclear(&text), [("Entries".to_owned(), false, FieldForm::Entries)], "{entries}");
    }
}

#[test]
fn votes_are_judged_although_appends_are_unclear() {
    let mut lines = TraceBuilder::replicated("votes", 1);
    // These refusals are right because of the entries that are not understood, and a leader exists meanwhile.
    for term in 2..10 {
        lines.vote(2, 1, term, (0, 0), (term, false));
    }
    lines.text = without_success(
        &lines.text.replace("\"at\":2,\"rpc\":\"AppendEntries\"", "\"at\":1,\"rpc\":\"AppendEntries\""),
    );
    let judgement = Trace::read(lines.text.as_bytes()).expect("a trace").tests[0].judge();
    assert_eq!(judgement.first, None);
    assert!(judgement.judged >= 2, "{judgement:?}");
    lines.vote(0, 1, 3, (1, 1), (3, true));
    assert!(matches!(fault_in_last_line(&lines), Fault::Answer { vote: true, .. }));
}

#[test]
fn flag_that_is_never_set_is_not_the_result() {
    let mut lines = TraceBuilder::replicated("flag", 1);
    (0..200).for_each(|_| lines.append((0, 1, 1), (1, 1), &[], 0, (1, true)));
    let text = lines.text.replace("\"Success\":true", "\"result\":\"Success\",\"Some\":false");
    assert_eq!(judged(&text).0, None);
}
