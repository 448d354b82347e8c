//! Draws the cluster of an exam question that has no table of logs: an election, or a story.

use super::drawn_logs::labelled_entry;
use raftglass_practice::{Forgotten, Prompt, Question, ServerInScene, StoryEvent, Timing};
use raftglass_raft::{EntryId, ServerId};
use raftglass_text::learn::practice_ui;
use raftglass_text::{self as text};
use std::f64::consts::TAU;
use yew::{Html, html};

/// Renders the cluster of a question about an election's timing or about a story.
pub fn cluster(question: &Question) -> Option<Html> {
    match &question.asked {
        Prompt::Timing(timing) => Some(ring(timing)),
        _ => story_logs(question),
    }
}

/// Renders the servers as a ring, with the crashed leader and the election timers.
fn ring(timing: &Timing) -> Html {
    let count = timing.members().len() as f64;
    let server = |id: ServerId| {
        let angle = TAU * id.position() as f64 / count;
        let place = format!("translate({} {})", (90.0 * angle.sin()) as i32, (-66.0 * angle.cos()) as i32);
        let timer = timing.timers.iter().find(|(server, _)| *server == id);
        let (stroke, dashes, note) = match timer {
            Some((_, after)) => ("var(--accent)", "none", format!("{after} ms")),
            None if id == timing.crashed => ("var(--soft)", "4", text::STOPPED.to_string()),
            None => ("var(--soft)", "none", String::new()),
        };
        html! {
            <g transform={place}>
                <circle r="19" fill="none" {stroke} stroke-dasharray={dashes} stroke-width={if timer.is_some() { "4" } else { "1.5" }} />
                <text y="5" font-weight="650">{ id.to_string() }</text>
                <text y="36">{ note }</text>
            </g>
        }
    };
    // Equal delays need no table, which leaves room for a larger ring.
    let height = if timing.delay().is_some() { "240" } else { "185" };
    html! {
        <svg viewBox="-130 -90 260 185" width="100%" {height} role="img" aria-label={practice_ui::AFTER_CRASH}
            fill="currentColor" font-size="13" text-anchor="middle">
            { for timing.members().iter().map(server) }
        </svg>
    }
}

/// Renders the logs during a story: before its last change of leader, or else before its last event. Later logs
/// would be the answer.
fn story_logs(question: &Question) -> Option<Html> {
    let (story, scenes) = (&question.story, question.story_scenes());
    let last_election = story.iter().rposition(|event| matches!(event, StoryEvent::Elected { .. }))?;
    let step = if last_election > 0 { last_election } else { story.len() - 1 };
    let servers = &scenes.get(step.checked_sub(1)?)?.servers;
    let command = |entry: EntryId| {
        story.iter().zip(&scenes).find_map(|(event, scene)| match event {
            StoryEvent::Takes { leader, command, .. } if scene.server(*leader)?.last() == entry => {
                Some(command.clone())
            }
            _ => None,
        })
    };
    let shows_votes = story.iter().any(|event| matches!(event, StoryEvent::Forgets(_, Forgotten::Vote)));
    let longest = servers.iter().map(|server| server.log.len()).max()?;
    let row = |server: &ServerInScene| {
        // Only a no-op has no command.
        let entry =
            |entry: EntryId| labelled_entry(entry.term, command(entry).unwrap_or_else(|| "–".to_owned()));
        html! {
            <tr>
                <th scope="row">{ raftglass_exam::row_label(server) }</th>
                <td class="value">{ server.term.to_string() }</td>
                if shows_votes { <td class="value">{ text::vote(server.vote).to_string() }</td> }
                { for server.entries().map(|id| html! { <td>{ entry(id) }</td> }) }
            </tr>
        }
    };
    let heads = ["current\u{200b}Term"].into_iter().chain(shows_votes.then_some("voted\u{200b}For"));
    let heads = heads.map(str::to_owned).chain((1..=longest).map(|index| index.to_string()));
    Some(html! {
        <>
            <p class="needed">{ practice_ui::stands_at(step) }</p>
            <table>
                <tr><td></td>{ for heads.map(|head| html! { <th scope="col">{ head }</th> }) }</tr>
                { for servers.iter().map(row) }
            </table>
        </>
    })
}
