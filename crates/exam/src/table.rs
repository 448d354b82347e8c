//! Renders a question's state as a table. Terms are shown as numbers, so that the table prints in black and
//! white.

use raftglass_practice::{Prompt, Question, QuestionKind, ServerInScene, Timing};
use raftglass_raft::{Body, ServerId};
use raftglass_text as text;
use raftglass_text::common::html_escaping::escaped;
use raftglass_text::learn::practice;

/// Renders the events that a question narrates and its table of servers as HTML.
#[must_use]
pub fn state(question: &Question) -> String {
    let story: String =
        practice::story(question).iter().map(|event| format!("<li>{}</li>", escaped(event))).collect();
    let story = if story.is_empty() { story } else { format!("<ol>{story}</ol>") };
    let Some(Table { heads, rows }) = Table::of(question) else { return story };
    let cells = |kind: &str, texts: &[String]| -> String {
        texts.iter().map(|text| format!("<{kind}>{}</{kind}>", escaped(text))).collect()
    };
    let row = |(name, texts): &(String, Vec<String>)| {
        format!("<tr><th>{}</th>{}</tr>", escaped(name), cells("td", texts))
    };
    let rows: String = rows.iter().map(row).collect();
    format!("{story}<table><tr><td></td>{}</tr>{rows}</table>", cells("th", &heads))
}

/// A question's state as text cells: a row for each server, and a column for each log index or, in a timing
/// question, for each peer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Table {
    /// Headers of all columns but the first. Long headers contain a zero-width space at which they may wrap.
    pub heads: Vec<String>,
    /// Each server's label and its cells.
    pub rows: Vec<(String, Vec<String>)>,
}

impl Table {
    /// Builds the table of a question's servers or, for a timing question, of its message delays. Returns
    /// `None` if the question shows no servers, or if all delays are equal.
    #[must_use]
    pub fn of(question: &Question) -> Option<Table> {
        if let Prompt::Timing(timing) = &question.asked {
            return Table::of_delays(timing);
        }
        let servers = &question.scene.servers;
        let longest = servers.iter().map(|server| server.log.len()).max()?;
        let votes = matches!(&question.asked, Prompt::Message(incoming) if matches!(incoming.message.body, Body::RequestVote { .. }));
        // The quiz of the user study shows only the logs.
        let terms = question.name.kind != QuestionKind::Study;
        let commits = servers.iter().any(|server| server.commit.is_some());
        let columns = columns(servers, longest);
        let row = |server: &ServerInScene| {
            let mut cells: Vec<String> = terms.then(|| server.term.to_string()).into_iter().collect();
            cells.extend(votes.then(|| text::vote(server.vote).to_string()));
            cells
                .extend(commits.then(|| server.commit.map_or_else(String::new, |commit| commit.to_string())));
            let term =
                |position: usize| server.log.get(position).map_or_else(String::new, ToString::to_string);
            cells.extend(columns.iter().map(|(first, _)| term(*first)));
            (row_label(server), cells)
        };
        let optional =
            [(terms, "current\u{200b}Term"), (votes, "voted\u{200b}For"), (commits, "commit\u{200b}Index")];
        let optional = optional.into_iter().filter(|(shown, _)| *shown).map(|(_, name)| name);
        let heads = optional.map(str::to_owned);
        let index = |(first, last): &(usize, usize)| {
            if first == last { (first + 1).to_string() } else { format!("{}–{}", first + 1, last + 1) }
        };
        let heads = heads.chain(columns.iter().map(index)).collect();
        Some(Table { heads, rows: servers.iter().map(row).collect() })
    }

    /// Builds the table of message delays between the running servers. Returns `None` if all delays are
    /// equal.
    fn of_delays(timing: &Timing) -> Option<Table> {
        if timing.delay().is_some() {
            return None;
        }
        let running = || timing.members().iter().filter(|server| *server != timing.crashed);
        let cell =
            |from, to| timing.between(from, to).map_or_else(|| "–".to_owned(), |delay| delay.to_string());
        let row = |from: ServerId| (from.to_string(), running().map(|to| cell(from, to)).collect());
        Some(Table {
            heads: running().map(|server| server.to_string()).collect(),
            rows: running().map(row).collect(),
        })
    }
}

/// Returns the first and last zero-based log position of each table column. `longest` is the length of the
/// longest log; if it exceeds 9, adjacent positions with the same terms on all servers share a column.
fn columns(servers: &[ServerInScene], longest: usize) -> Vec<(usize, usize)> {
    const MAX_UNMERGED_COLUMNS: usize = 9;
    let mut columns: Vec<(usize, usize)> = Vec::new();
    for position in 0..longest {
        let is_same =
            |other: usize| servers.iter().all(|server| server.log.get(position) == server.log.get(other));
        match columns.last_mut() {
            Some((first, last)) if longest > MAX_UNMERGED_COLUMNS && is_same(*first) => *last = position,
            _ => columns.push((position, position)),
        }
    }
    columns
}

/// Returns a server's name, and says if it is stopped or a leader.
#[doc(hidden)]
#[must_use]
pub fn row_label(server: &ServerInScene) -> String {
    let state = match server {
        ServerInScene { up: false, .. } => Some(text::STOPPED),
        ServerInScene { leads: true, .. } => Some(text::LEADER),
        _ => None,
    };
    state.map_or_else(|| server.id.to_string(), |state| format!("{} ({state})", server.id))
}
