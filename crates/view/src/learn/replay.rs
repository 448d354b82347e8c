//! Replays a run with its wrong rules restored, up to the first step at which correct Raft does something else.

use crate::stage::narration::Story;
use crate::stage::reason::{Check, Reason};
use raftglass_raft::{Rules, ServerId};
use raftglass_script::script::{Detail, Header, Line, Script, Step, Subject, Wait};
use raftglass_sim::{
    Action, ActionError, ClientSettings, Micros, Notification, NotificationKind, Place, Record, Server,
    Setup, World,
};
use raftglass_text::{self as text, learn::challenges};

/// The number of events after which the search for a difference gives up.
const MAX_EVENTS: u64 = 500_000;

/// Returns `setup` with all rules of Raft and of its service switched on.
fn restored(setup: &Setup) -> Setup {
    let clients = ClientSettings { duplicate_table: true, local_reads: false, ..setup.clients };
    Setup { rules: Rules::default(), clients, ..setup.clone() }
}

/// Returns whether a cluster breaks a rule of Raft, or of the service that uses it.
#[must_use]
pub fn has_wrong_rule(setup: &Setup) -> bool {
    restored(setup) != *setup
}

/// Returns the script that performs the actions of `record` on a correct cluster, and ends with notes about the
/// first step that differs. A mark precedes the actions that follow the state `start`.
///
/// Returns `None` if no difference is found up to the position `end`.
#[must_use]
pub fn with_rules_restored(record: &Record, start: &World, end: Place) -> Option<Script> {
    let difference = Difference::find(record, end)?;
    let Difference { correct, .. } = &difference;
    let placed = |place, step| Line::Step { place: Some(place), step };
    // The player announces only lines without a position, so a wait leads to it.
    let announced =
        |place, step| [placed(place, Step::Wait(Wait::Time(Micros::ZERO))), Line::Step { place: None, step }];
    let mut lines = vec![Line::Setup(Header { setup: correct.setup().clone(), for_engine: false })];
    let (actions, given) = (correct.record().actions(), start.record().actions().len());
    lines.extend(
        actions.iter().take(given).map(|given| placed(given.place(), Step::Act(given.action.clone()))),
    );
    if given <= actions.len() && start.events() <= correct.events() {
        lines.extend(announced(Place::of(start), Step::Mark(challenges::START_MARK.to_string())));
    }
    lines.extend(
        actions.iter().skip(given).flat_map(|own| announced(own.place(), Step::Act(own.action.clone()))),
    );
    lines.push(placed(Place::of(correct), Step::Mark(challenges::DIFFERENCE_MARK.to_string())));
    lines.extend(difference.notes());
    let tried = difference.wrong.record().actions().len();
    if record.actions().get(tried).is_some_and(|next| next.after <= end.events) {
        lines.push(Line::Prose(challenges::LATER_ACTIONS_DROPPED.to_string()));
    }
    Some(Script { lines })
}

/// Returns the index of the line at which the reader's own part of a replay begins.
#[must_use]
pub fn first_own_line(lines: &[Line]) -> Option<usize> {
    lines.iter().position(|line| matches!(line, Line::Step { place: None, .. }))
}

/// Both clusters, directly after the first event or action that has another result in each.
struct Difference {
    wrong: World,
    correct: World,
    /// The notification that shows the difference in each.
    told: [Option<Notification>; 2],
    /// The step's action, unless the step is an event.
    action: Option<Action>,
    /// The reason why the correct cluster refuses that action.
    refusal: Option<ActionError>,
}

impl Difference {
    fn find(record: &Record, end: Place) -> Option<Difference> {
        let mut wrong = World::new(record.setup().clone()).ok()?;
        let mut correct = World::new(restored(record.setup())).ok()?;
        loop {
            let before = (wrong.notification_count(), correct.notification_count());
            let next = record.actions().get(wrong.record().actions().len());
            let placed = next.filter(|next| next.after == wrong.events());
            let mut refusal = None;
            if let Some(placed) = placed {
                wrong.wait_until(placed.at);
                correct.wait_until(placed.at);
                wrong.act(placed.action.clone()).ok()?;
                refusal = correct.act(placed.action.clone()).err();
            } else if wrong.events() < end.events.min(MAX_EVENTS) {
                wrong.step()?;
                correct.step();
            } else {
                return None;
            }
            let is_same_state = refusal.is_none()
                && wrong.servers().zip(correct.servers()).all(|(one, other)| has_same_state(one, other));
            let (in_wrong, in_correct) = (wrong.since(before.0), correct.since(before.1));
            let told = match is_same_state {
                true => first_different_outputs(in_wrong, in_correct),
                false => Some([decisive(in_wrong, &wrong), decisive(in_correct, &correct)]),
            };
            if let Some(told) = told {
                let (told, action) =
                    (told.map(|told| told.cloned()), placed.map(|placed| placed.action.clone()));
                return Some(Difference { wrong, correct, told, action, refusal });
            }
        }
    }

    /// Returns the `show` line and the notes that tell the step in both runs.
    fn notes(&self) -> [Line; 3] {
        let story = |told: &Option<Notification>, world| Some(Story::new(told.as_ref()?, world));
        let (wrong, correct) = (story(&self.told[0], &self.wrong), story(&self.told[1], &self.correct));
        let in_wrong = match (&self.action, wrong) {
            (&Some(Action::Read { server, .. }), _) if self.wrong.setup().clients.local_reads => {
                challenges::answers_read_at_once(server)
            }
            (_, Some(story)) => sentence(&story),
            (_, None) => challenges::NOTHING_HAPPENS.to_string(),
        };
        let saving = self.correct.servers().find(|server| !server.waiting().is_empty());
        let in_correct = match (&self.refusal, &correct, saving) {
            (Some(refusal), ..) => text::refused(refusal),
            (_, Some(story), _) => sentence(story),
            (.., Some(server)) => challenges::saves_first(server.id()),
            _ => challenges::NOTHING_HAPPENS.to_string(),
        };
        let reason = correct.as_ref().and_then(|story| story.reason(&self.correct));
        let mut subjects = [Detail::Votes, Detail::Values, Detail::Client].map(Subject::Detail).to_vec();
        subjects.extend(self.server(reason.as_ref()).map(Subject::Server));
        if reason.is_some() && reason == Story::latest_reason(&self.correct) {
            subjects.push(Subject::Detail(Detail::Reason));
        }
        [
            Line::Show(subjects),
            Line::Prose(challenges::in_your_run(&in_wrong)),
            Line::Prose(challenges::in_correct_raft(&in_correct)),
        ]
    }

    /// Returns the server at which the runs differ, if it is known.
    fn server(&self, reason: Option<&Reason>) -> Option<ServerId> {
        match self.action {
            Some(Action::Read { server, .. }) => Some(server),
            _ => reason.map(|reason| reason.server),
        }
    }
}

/// Tells a story. An applied entry differs only in its result.
fn sentence(story: &Story) -> String {
    let sentence = story.sentence().sentence;
    match &story.notification.what {
        NotificationKind::Applied { answer: Some(answer), .. } => challenges::with_result(&sentence, answer),
        _ => sentence,
    }
}

fn has_same_state(one: &Server, other: &Server) -> bool {
    let state = |server| {
        let raft = Server::raft(server)?;
        let timeout = server.election_timer().map(|timer| timer.fires);
        Some((raft.term(), raft.voted_for(), raft.role(), raft.log().last(), raft.commit_index(), timeout))
    };
    state(one) == state(other)
}

/// Returns the first sent message or applied entry in which two steps differ, for each step.
fn first_different_outputs<'a>(
    one: impl Iterator<Item = &'a Notification>,
    other: impl Iterator<Item = &'a Notification>,
) -> Option<[Option<&'a Notification>; 2]> {
    let output = |notification: &'a Notification| match &notification.what {
        NotificationKind::Sent(message) => Some((Some(message), None)),
        NotificationKind::Applied { answer, .. } => Some((None, answer.as_ref())),
        _ => None,
    };
    let is_output = |notification: &&'a Notification| output(notification).is_some();
    let (mut one, mut other) = (one.filter(is_output), other.filter(is_output));
    let pairs = std::iter::repeat_with(|| [one.next(), other.next()]);
    pairs
        .take_while(|pair| pair.iter().any(Option::is_some))
        .find(|[one, other]| one.and_then(output) != other.and_then(output))
}

/// Returns the notification that says most about a step: a skipped check, or else the last decision with a reason,
/// or else the last notification.
fn decisive<'a>(step: impl Iterator<Item = &'a Notification>, world: &World) -> Option<&'a Notification> {
    step.max_by_key(|notification| {
        Reason::of(notification, world).map(|reason| reason.check == Check::Skipped)
    })
}
