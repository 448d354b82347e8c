//! The picture of a lesson's step or of a challenge: the parts that it includes, and those that it highlights.

use super::player::lesson::prose;
use crate::common::views::{LogView, ServerView};
use crate::stage::board;
use crate::stage::reason::Reason;
use crate::stage::service::{Clients, Parts, Values};
use raftglass_raft::{Decision, Index, ServerId, ServerSet};
use raftglass_script::script::{
    Challenge, Concept, Condition, Detail, Fact, Line, Pattern, Script, Step, Subject,
};
use raftglass_sim::{Action, MessageId, Notification, NotificationKind, Violation, World};
use std::slice;

/// The picture that goes with a task's text.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Scene {
    /// The task's title, which a phone shows in the header.
    pub title: Option<String>,
    /// Whether the task is about the disks: entries, votes or restarts. This is the same for all its steps.
    pub has_logs: bool,
    /// Whether any step of a lesson shows the votes. Their column then keeps its place in the other steps.
    pub has_vote_column: bool,
    /// The length of the longest log that a lesson prepares. Its columns keep their room when it is truncated.
    pub prepared_length: u64,
    /// The optional parts that are drawn.
    pub details: Vec<Detail>,
    /// The highlighted servers.
    pub servers: ServerSet,
    /// The servers that a step of the log view is about, whose rows a reason does not fade.
    pub mentioned: ServerSet,
    /// The highlighted cells of the logs. A cell may be empty.
    pub entries: Vec<(ServerId, Index)>,
    /// The highlighted messages.
    pub messages: Vec<MessageId>,
    /// The patterns of `show message`, with which the time view also highlights earlier messages.
    pub patterns: Vec<Pattern>,
    pub service: Parts,
    /// The first words of the actions that a challenge forbids; `None` in a lesson.
    pub forbidden: Option<Vec<&'static str>>,
    pub phase: Phase,
    /// Whether the challenge has its own buttons in place of the bar.
    pub is_playable: bool,
    /// The concepts that the script leaves out.
    pub hidden: Vec<Concept>,
    /// The marks that go with a playable figure's sentence.
    pub reason: Option<Reason>,
}

/// The part that a lesson plays at the displayed moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Phase {
    /// No step holds the cluster, as before the first text and after the last.
    #[default]
    Free,
    /// The lesson waits at a text.
    Step,
    /// The lesson plays towards its next text. Holds the number of the last notification before it set out.
    Transition(u64),
    /// The reader has left the lesson's path, and the narration tells what happens.
    Detour,
}

impl Scene {
    /// Returns the picture of a challenge, which highlights the servers that its next goal names.
    #[must_use]
    pub fn of_challenge(challenge: &Challenge, goals_reached: usize) -> Scene {
        let goal = challenge.goals.get(goals_reached);
        let hides = |concept| challenge.hidden.contains(&concept);
        let is_playable = challenge.is_playable();
        Scene {
            has_logs: true,
            details: if hides(Concept::Votes) {
                vec![Detail::Values]
            } else {
                vec![Detail::Votes, Detail::Values]
            },
            service: if is_playable {
                Parts { explains_restarts: false, clients: Clients::Waiting, ..Parts::USED }
            } else {
                Parts::USED
            },
            is_playable,
            hidden: challenge.hidden.clone(),
            servers: goal.iter().flat_map(|goal| named_servers(&goal.text)).collect(),
            forbidden: Some(challenge.forbidden.clone()),
            ..Scene::default()
        }
    }

    /// Returns whether the picture belongs to a lesson, rather than to a challenge.
    #[must_use]
    pub fn is_lesson(&self) -> bool {
        self.forbidden.is_none()
    }

    /// Highlights the servers and entries that a violation involves, in place of the others.
    #[must_use]
    pub fn with_damage(mut self, violation: Option<Violation>) -> Scene {
        if let Some(Violation { server, others, index, .. }) = violation {
            self.servers = others;
            self.servers.insert(server);
            self.entries =
                self.servers.iter().filter(|_| index > Index::ZERO).map(|id| (id, index)).collect();
        }
        self
    }

    /// Returns the picture of a lesson after the text at index `line`, without highlights. A script without
    /// `show` lines gets each optional part that its texts may discuss.
    #[must_use]
    pub fn after(lines: &[Line], line: usize) -> Scene {
        let subjects = subjects(lines, line);
        let hidden = Concept::hidden_in(lines);
        let is_shown = |detail: &Detail| match detail {
            Detail::Reason | Detail::Consequences | Detail::Electable => false,
            Detail::Diagram => lines.iter().any(Line::shows_diagram),
            Detail::Votes if hidden.contains(&Concept::Votes) => false,
            _ if has_show(lines) => subjects.contains(&Subject::Detail(*detail)),
            Detail::Conclusions => false,
            Detail::CommitIndex => mentions(lines, ["commitIndex", "lastApplied"]),
            Detail::NextIndex => mentions(lines, ["nextIndex", "matchIndex"]),
            _ => true,
        };
        let details: Vec<Detail> = Detail::ALL.iter().copied().filter(is_shown).collect();
        let values = if details.contains(&Detail::Values) { Values::OnceUsed } else { Values::Hidden };
        let service = Parts { key: only_key(lines), values, clients: Clients::Recent, ..Parts::default() };
        Scene {
            has_logs: needs_disks(lines),
            has_vote_column: shows_votes(lines) && !hidden.contains(&Concept::Votes),
            prepared_length: prepared_length(lines),
            hidden,
            details,
            service,
            ..Scene::default()
        }
    }

    /// Returns the picture of a lesson that waits at `text`, which begins at index `line`.
    #[must_use]
    pub fn at(lines: &[Line], line: usize, text: &str, world: &World) -> Scene {
        let is_question = matches!(lines.get(line), Some(Line::Question(_)));
        Scene::with_highlights(lines, line, text, is_question, world)
    }

    fn with_highlights(
        lines: &[Line],
        line: usize,
        text: &str,
        is_open_question: bool,
        world: &World,
    ) -> Scene {
        let mut scene = Scene::after(lines, line);
        scene.service.clients =
            if scene.details.contains(&Detail::Client) { Clients::Latest } else { Clients::Hidden };
        scene.service.hides_conclusions = is_open_question && !scene.details.contains(&Detail::Conclusions);
        // A prompt is shown together with the note before it.
        let is_prompt = matches!(lines.get(line), Some(Line::Prompt(_)));
        let previous = same_moment(lines, line).find(|line| match line {
            Line::Prose(_) => !is_prompt,
            _ => line.is_text() || matches!(line, Line::Show(_)),
        });
        let is_first_text = matches!(previous, Some(Line::Show(_)));
        for subject in subjects(lines, line) {
            match *subject {
                // It could give away the answer to a later question.
                Subject::Detail(Detail::Reason) if is_first_text => scene.details.push(Detail::Reason),
                Subject::Detail(Detail::Electable) if !scene.service.hides_conclusions => {
                    scene.details.push(Detail::Electable);
                }
                Subject::Server(server) => drop(scene.servers.insert(server)),
                Subject::Entry(Some(server), index) => scene.entries.push((server, index)),
                Subject::Entry(None, index) => {
                    let holders = world
                        .servers()
                        .filter(|server| LogView::new(server, world, None).last().index >= index);
                    scene.entries.extend(holders.map(|server| (server.id(), index)));
                }
                Subject::Messages(pattern) => {
                    let matching = world.in_flight().filter(|flight| pattern.fits(&flight.trip()));
                    scene.messages.extend(matching.map(|flight| flight.id));
                    scene.patterns.push(pattern);
                }
                _ => {}
            }
        }
        let named = named_servers(text).collect();
        // Highlighting every server would single out none. A lane of the time view already shows what its server did.
        if scene.servers.is_empty() && named != world.members() && !scene.details.contains(&Detail::Diagram) {
            scene.servers = named;
        }
        if scene.hides(Concept::Ring) {
            scene.adapt_to_log_view(named, world);
        }
        scene
    }

    /// Leaves each row one highlight and one labelled message. `named` are the servers in the step's text.
    fn adapt_to_log_view(&mut self, named: ServerSet, world: &World) {
        self.mentioned = self.servers.iter().chain(named.iter()).collect();
        self.messages = board::labelled(&self.messages, world);
        // A marked cell or a label already points at its row.
        let has_details =
            self.details.iter().any(|detail| matches!(detail, Detail::Electable | Detail::Reason));
        if has_details || !self.entries.is_empty() || !self.messages.is_empty() {
            self.servers = ServerSet::EMPTY;
        }
    }

    /// Returns the picture of a script that has run to its end, which is `world`.
    #[must_use]
    pub fn at_end(script: &Script, world: &World) -> Scene {
        if let Some(challenge) = Challenge::with_optional_goals(script) {
            return Scene::of_challenge(&challenge, challenge.goals.len());
        }
        Scene::at_last_step(&script.lines, world)
    }

    /// Returns the picture of a lesson's or figure's last step: that of its last text, unless a `show` line follows.
    pub(super) fn at_last_step(lines: &[Line], world: &World) -> Scene {
        let last = lines.iter().rposition(|line| line.is_text() || matches!(line, Line::Show(_)));
        let Some(last) = last.filter(|last| lines[*last].is_text()) else {
            let after_show = last.map_or(0, |show| show + 1);
            return Scene::at(lines, after_show, "", world);
        };
        let is_note = |line: &&Line| matches!(line, Line::Prose(_));
        let paragraph = last + 1 - lines[..=last].iter().rev().take_while(is_note).count()..last + 1;
        let is_same_moment = !lines[last..].iter().any(Line::changes_cluster);
        let text = if is_same_moment { prose(lines, &paragraph) } else { String::new() };
        let mut scene = Scene::with_highlights(lines, paragraph.start.min(last), &text, false, world);
        // The latest decision may be another one by now.
        scene.details.retain(|detail| is_same_moment || *detail != Detail::Reason);
        scene
    }

    /// Returns the CSS classes of the page.
    #[must_use]
    pub fn class(&self) -> String {
        let mut class = String::from(if self.is_lesson() { "guided" } else { "guided challenge" });
        class.extend(self.details.iter().flat_map(|detail| [" with-", detail.name()]));
        if self.is_playable {
            class.push_str(" playable");
        }
        for concept in &self.hidden {
            class.push_str(" without-");
            class.push_str(concept.name());
        }
        if self.has_vote_column {
            class.push_str(" has-vote-column");
        }
        if self.service.hides_conclusions {
            class.push_str(" without-conclusions");
        }
        class.push_str(match self.phase {
            Phase::Free => "",
            Phase::Step => " scripted",
            Phase::Transition(_) => " scripted narrated",
            Phase::Detour => " narrated",
        });
        class
    }

    #[must_use]
    pub fn hides(&self, concept: Concept) -> bool {
        self.hidden.contains(&concept)
    }

    /// Returns whether the narration is shown together with the task's text.
    #[must_use]
    pub fn is_narrated(&self) -> bool {
        !matches!(self.phase, Phase::Free | Phase::Step)
    }

    /// Returns whether the narration leaves out a notification. Between two steps, it tells only elections and
    /// commits: the reasons are for the lesson to tell, or to ask about.
    #[must_use]
    pub fn omits(&self, notification: &Notification) -> bool {
        let Phase::Transition(start) = self.phase else { return false };
        let NotificationKind::Decided { decision, .. } = &notification.what else { return true };
        notification.number <= start
            || !matches!(
                decision,
                Decision::Campaign { .. } | Decision::BecomeLeader { .. } | Decision::Commit { .. }
            )
    }

    /// Returns a server as the picture shows it.
    #[must_use]
    pub fn server(&self, view: &ServerView) -> ServerView {
        ServerView {
            outdated: view.outdated && !self.service.hides_conclusions,
            frozen: view.frozen && !self.hides(Concept::Timers),
            ..*view
        }
    }
}

/// Returns the lines before index `line`, latest first, for as long as they leave the cluster unchanged.
fn same_moment(lines: &[Line], line: usize) -> impl Iterator<Item = &Line> {
    lines.iter().take(line).rev().take_while(|line| !line.changes_cluster())
}

/// Returns whether the text at index `line` directly follows a note, which therefore still describes the picture.
#[must_use]
pub fn follows_note(lines: &[Line], line: usize) -> bool {
    matches!(same_moment(lines, line).find(|line| line.is_text()), Some(Line::Prose(_)))
}

/// Returns whether a `!` line is the next text from index `line` on, before the cluster changes.
#[must_use]
pub fn prompt_is_next(lines: &[Line], line: usize) -> bool {
    let next = lines.iter().skip(line).find(|line| line.is_text() || line.changes_cluster());
    matches!(next, Some(Line::Prompt(_)))
}

/// Returns the items of the `show` line that applies to the text at index `line`.
fn subjects(lines: &[Line], line: usize) -> &[Subject] {
    let shown = same_moment(lines, line).find_map(|line| match line {
        Line::Show(subjects) => Some(&subjects[..]),
        _ => None,
    });
    shown.unwrap_or_default()
}

fn mentions(lines: &[Line], words: [&str; 2]) -> bool {
    lines.iter().any(|line| match line {
        Line::Prose(text) | Line::Question(text) | Line::Prompt(text) => {
            words.iter().any(|word| text.contains(word))
        }
        _ => false,
    })
}

/// Returns the key that the script's answers and expectations are about, unless they name none or several.
fn only_key(lines: &[Line]) -> Option<String> {
    let conditions = lines.iter().flat_map(|line| match line {
        Line::Guess { when: Condition::And(all), .. }
        | Line::Step { step: Step::Expect(Condition::And(all)), .. } => &all[..],
        Line::Guess { when, .. } | Line::Step { step: Step::Expect(when), .. } => slice::from_ref(when),
        _ => &[],
    });
    let mut keys = conditions.filter_map(|condition| match condition {
        Condition::Servers(_, Fact::Key { key, .. }) => Some(key),
        _ => None,
    });
    let first = keys.next()?;
    keys.all(|key| key == first).then(|| first.clone())
}

fn prepared_length(lines: &[Line]) -> u64 {
    let lengths = lines.iter().map(|line| match line {
        Line::Step { step: Step::Holds(_, disk), .. } => disk.log.len() as u64,
        _ => 0,
    });
    lengths.max().unwrap_or_default()
}

fn has_show(lines: &[Line]) -> bool {
    lines.iter().any(|line| matches!(line, Line::Show(_)))
}

/// Returns whether any step of a lesson shows the votes. A lesson without `show` lines always does.
fn shows_votes(lines: &[Line]) -> bool {
    let votes = Subject::Detail(Detail::Votes);
    !has_show(lines)
        || lines.iter().any(|line| matches!(line, Line::Show(subjects) if subjects.contains(&votes)))
}

/// Returns whether a lesson has entries, votes or crashes to show.
fn needs_disks(lines: &[Line]) -> bool {
    shows_votes(lines)
        || lines.iter().any(|line| match line {
            Line::Step {
                step:
                    Step::Act(
                        Action::Propose { .. }
                        | Action::Ask { .. }
                        | Action::AskAny { .. }
                        | Action::Crash { .. },
                    ),
                ..
            } => true,
            Line::Step { step: Step::ByRole(_), .. } => true,
            Line::Step { step: Step::Holds(_, disk), .. } => !disk.log.is_empty(),
            _ => false,
        })
}

fn named_servers(text: &str) -> impl Iterator<Item = ServerId> {
    let words = text.split(|letter: char| !letter.is_ascii_alphanumeric());
    words.filter_map(|word| ServerId::new(word.strip_prefix('S')?.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_script::script::{Script, run};

    /// Returns the picture at the last of these lines. Only S1 has entry 1, which is in flight to S2 and S3.
    fn scene(lines: &str, text: &str) -> Scene {
        let start = "raftglass servers=3 noop=off heartbeat=100ms\nelect S1\nwait 40ms\npropose S1 \"a\"";
        let script = Script::parse(&format!("{start}\n{lines}")).expect("a script");
        Scene::at(&script.lines, script.lines.len() - 1, text, &run(&script).expect("a run"))
    }

    fn numbers(servers: ServerSet) -> Vec<u8> {
        servers.iter().map(ServerId::number).collect()
    }

    #[test]
    fn highlights_the_servers_that_a_text_names() {
        assert_eq!(numbers(scene("> x", "S1's entry 到达S3了, not DNS2.").servers), [1, 3]);
        assert!(scene("> x", "S1, S2 and S3").servers.is_empty());
        assert_eq!(numbers(scene("show S2\n> x", "S1").servers), [2]);
    }

    #[test]
    fn show_applies_until_the_cluster_changes() {
        let show = "show entry any 1 entry S3 2 message AppendEntries S1 S2 values\n> x";
        let shown = scene(&format!("{show}\nexpect S1 leader\n? y"), "");
        let entries: Vec<_> =
            shown.entries.iter().map(|(server, index)| (server.number(), index.0)).collect();
        assert_eq!((entries, shown.messages.len()), (vec![(1, 1), (3, 2)], 1));
        assert_eq!(shown.class(), "guided with-values without-conclusions");
        assert_eq!(
            scene(&format!("{show}\nwait 1ms\n> y"), ""),
            Scene { has_logs: true, ..Scene::default() }
        );
    }

    #[test]
    fn a_reason_is_drawn_only_with_the_text_that_asks_for_it() {
        assert_eq!(scene("show reason\n> x", "").details, [Detail::Reason]);
        assert_eq!(scene("show reason\n> x\nexpect S1 leader\n? y", "").details, []);
    }

    #[test]
    fn a_lesson_about_one_key_shows_that_key() {
        let key = |lines| scene(lines, "").service.key;
        assert_eq!(key("expect S1 leader and S2 key x none\n> y"), Some("x".into()));
        assert_eq!(key("expect S2 key x none\nexpect S2 key y none\n> y"), None);
    }

    #[test]
    fn a_script_without_show_has_the_marks_that_it_mentions() {
        assert_eq!(
            scene("> nextIndex", "").details,
            [Detail::Votes, Detail::Values, Detail::NextIndex, Detail::Client]
        );
    }
}
