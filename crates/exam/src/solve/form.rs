//! Builds the structured form that a refusal suggests.

use super::grammar::{Ask, Claim, closest_ask};
use super::one_line;
use super::parse::ParsedQuestion;
use super::situation::leader;
use raftglass_practice::QuestionKind;
use raftglass_text::learn::exam_solver::{self as messages, form};
use raftglass_trace::quoted;

/// Returns a sentence with the structured form that is closest to the question, and with what that form asks.
/// The form has the question's own servers, and examples for the fields that the question lacks.
pub(super) fn suggestion(parsed: &ParsedQuestion<'_>, kind: Option<QuestionKind>) -> String {
    let has = |name: &str| parsed.object.get(name).is_some();
    let kind = kind
        .or(has("timers").then_some(QuestionKind::Timing))
        .or(has("message").then_some(QuestionKind::Message));
    let named = parsed.names.find(&parsed.question);
    let all = || named.iter().copied().chain(parsed.names.all());
    let leads = leader(&parsed.scene).or_else(|| all().next());
    let name = |id: Option<_>, default| quoted(id.map_or(default, |id| parsed.names.name_of(id)));
    let leader = ("leader", name(leads, "S1"));
    let follower = ("follower", name(all().find(|id| Some(*id) != leads), "S2"));
    let candidate = ("candidate", name(named.last().copied().or(leads), "S1"));
    let example = |name, value: &str| (name, value.to_owned());
    let servers = example("servers", r#"{"S1": [1, 1, 2], "S2": [1, 1], "S3": [1]}"#);
    let timing = vec![
        example("crashed", r#""S1""#),
        example("timers", r#"{"S2": 150, "S3": 165}"#),
        if has("delays") { example("delays", "[]") } else { example("delay", "10") },
    ];
    let (meaning, kind, asks, fields) = match closest_ask(&parsed.question, kind).unwrap_or(Ask::Winners) {
        Ask::Winners if kind == Some(QuestionKind::Timing) => {
            (form::TIMING, QuestionKind::Timing, None, timing)
        }
        Ask::ElectionTime => (form::TIME, QuestionKind::Timing, Some("time"), timing),
        Ask::Winners | Ask::Majority | Ask::ToleratedFailures | Ask::Whether(Claim::Wins) => {
            (form::WINNERS, QuestionKind::Elected, None, vec![servers])
        }
        Ask::Voters | Ask::Whether(Claim::Votes) => {
            (form::VOTERS, QuestionKind::Elected, None, vec![candidate, servers])
        }
        Ask::CommitIndex => {
            (form::COMMIT_INDEX, QuestionKind::Committed, Some("commitIndex"), vec![leader, servers])
        }
        Ask::Committed | Ask::Whether(Claim::Committed) => {
            (form::COMMITTED, QuestionKind::Committed, None, vec![servers])
        }
        Ask::Committable | Ask::Whether(Claim::Committable) => {
            (form::COMMITTABLE, QuestionKind::Committed, Some("committable"), vec![servers])
        }
        Ask::Lost | Ask::Safe | Ask::Whether(Claim::Lost) => {
            (form::LOST, QuestionKind::Committed, Some("lost"), vec![servers])
        }
        Ask::Possible => {
            let logs = example("options", r#"["1 1 2", "1 2 1"]"#);
            let fields = if parsed.scene.servers.is_empty() { vec![logs] } else { vec![servers, logs] };
            (form::POSSIBLE, QuestionKind::Possible, None, fields)
        }
        Ask::Reply => {
            let (from, to) = (name(parsed.names.all().nth(1), "S2"), name(parsed.names.all().next(), "S1"));
            let message = format!(
                r#"{{"type": "RequestVote", "from": {from}, "to": {to}, "term": 3, "lastLogIndex": 2, "lastLogTerm": 1}}"#
            );
            (form::REPLY, QuestionKind::Message, None, vec![("message", message), servers])
        }
        Ask::Refusals => {
            (form::REFUSALS, QuestionKind::Message, Some("refusals"), vec![leader, follower, servers])
        }
        Ask::NextIndex => {
            (form::NEXT_INDEX, QuestionKind::Message, Some("nextIndex"), vec![leader, follower, servers])
        }
        Ask::Statements => {
            let options = example("options", r#"["Entry 1 is committed."]"#);
            (form::STATEMENTS, QuestionKind::Statements, None, vec![servers, options])
        }
    };
    let own = |name: &str| {
        let synonyms = if name == "servers" { &["servers", "nodes", "logs"][..] } else { &[name] };
        synonyms.iter().find_map(|name| parsed.object.field(name)).map(|field| one_line(field.raw))
    };
    let fields = fields.into_iter().map(|(name, example)| (name, own(name).unwrap_or(example)));
    let head = [("kind", quoted(kind.name()))].into_iter().chain(asks.map(|asks| ("asks", quoted(asks))));
    let fields: Vec<String> =
        head.chain(fields).map(|(name, value)| format!("\"{name}\": {value}")).collect();
    messages::structured_form(meaning, &format!("{{{}}}", fields.join(", ")))
}
