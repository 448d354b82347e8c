//! The state that a question is about, as a table that black-and-white printing keeps: terms as numbers.

use raftglass_practice::{Kind, Prompt, Question, ServerInScene, Timing};
use raftglass_raft::{Body, ServerId};
use raftglass_text::markup::escaped;
use raftglass_text::{self as text, practice as words};

/// What is told beside the question, as HTML: the story, and the servers.
#[must_use]
pub fn state(question: &Question) -> String {
    let story: String =
        words::story(question).iter().map(|event| format!("<li>{}</li>", escaped(event))).collect();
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

/// A row for each server, a column for each index.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Table {
    /// What stands above the columns after the first one. Where there is little room, long words may be broken at a space that
    /// is not seen.
    pub heads: Vec<String>,
    /// The servers' names, and what stands beside them.
    pub rows: Vec<(String, Vec<String>)>,
}

impl Table {
    /// The servers of a question; `None` where it is about none.
    #[must_use]
    pub fn of(question: &Question) -> Option<Table> {
        if let Prompt::Timing(timing) = &question.asked {
            return Table::of_delays(timing);
        }
        let servers = &question.scene.servers;
        let longest = servers.iter().map(|server| server.log.len()).max()?;
        let votes = matches!(&question.asked, Prompt::Message(arrives) if matches!(arrives.message.body, Body::RequestVote { .. }));
        // The quiz of the user study shows logs alone.
        let terms = question.name.kind != Kind::Study;
        let commits = servers.iter().any(|server| server.commit.is_some());
        let columns = columns(servers, longest);
        let row = |server: &ServerInScene| {
            let mut cells: Vec<String> = terms.then(|| server.term.to_string()).into_iter().collect();
            cells.extend(votes.then(|| text::vote(server.vote).to_string()));
            cells
                .extend(commits.then(|| server.commit.map_or_else(String::new, |commit| commit.to_string())));
            let term = |place: usize| server.log.get(place).map_or_else(String::new, ToString::to_string);
            cells.extend(columns.iter().map(|(first, _)| term(*first)));
            (name(server), cells)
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

    /// How long messages take between each two servers, if that differs.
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

/// The first and the last place of each column. In long logs, entries of the same terms on the same servers share one.
fn columns(servers: &[ServerInScene], longest: usize) -> Vec<(usize, usize)> {
    const MOST: usize = 9;
    let mut columns: Vec<(usize, usize)> = Vec::new();
    for place in 0..longest {
        let is_same =
            |other: usize| servers.iter().all(|server| server.log.get(place) == server.log.get(other));
        match columns.last_mut() {
            Some((first, last)) if longest > MOST && is_same(*first) => *last = place,
            _ => columns.push((place, place)),
        }
    }
    columns
}

fn name(server: &ServerInScene) -> String {
    let state = match server {
        ServerInScene { up: false, .. } => Some(text::STOPPED),
        ServerInScene { leads: true, .. } => Some(text::LEADER),
        _ => None,
    };
    state.map_or_else(|| server.id.to_string(), |state| format!("{} ({state})", server.id))
}
