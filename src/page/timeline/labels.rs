//! The timeline's labels: names of branches, tooltips of event markers, differences between branches.

use raftglass_raft::{Index, ServerId, Term};
use raftglass_run::travel::{Difference, RoleKind, Travel};
use raftglass_sim::{BranchId, Record};
use raftglass_text;
use raftglass_text::{Label, timeline as text};
use raftglass_view::timeline::{Mark, MarkTarget, Row, TimelineKind};

pub fn branch_name(travel: &Travel, branch: BranchId) -> String {
    match travel.history().branch(branch) {
        Some(branch) => text::branch_name(branch.name(), branch.number()),
        None => text::branch_name("", branch.0),
    }
}

/// Returns the tooltip of a timeline marker that represents `count` events. `record` supplies the text of an
/// action.
pub fn mark(mark: &Mark, count: u32, record: &Record) -> String {
    let description = match (mark.about, mark.kind) {
        (MarkTarget::Leader(leader, term), _) => text::elected(leader, term),
        (MarkTarget::Index(index), _) => text::committed_up_to(index),
        (MarkTarget::Action(number), _) => {
            record.actions().get(number).map_or_else(String::new, |placed| text::action_name(&placed.action))
        }
        (MarkTarget::Server(server), TimelineKind::Restart) => text::restarted(server),
        (MarkTarget::Server(server), TimelineKind::Violation) => text::broken(server),
        (MarkTarget::Server(server), _) => text::stopped(server),
        (MarkTarget::Nothing, _) => text::BRANCH_LEAVES.to_string(),
    };
    text::mark(&description, mark.place.at, count)
}

/// Returns a sentence that describes the first difference between the servers of two simulated clusters, or
/// `None` if there is none.
pub fn first_difference(rows: &[Row]) -> Option<String> {
    let (row, differs) = rows.iter().find_map(|row| Some((row, row.differs.first()?)))?;
    let more = rows.iter().filter(|row| !row.differs.is_empty()).count() - 1;
    Some(text::differs(&describe_difference(row.server, differs), more))
}

fn describe_difference(server: ServerId, differs: &Difference) -> String {
    let between = |field: &str, one: String, other: String| text::value_differs(server, field, &one, &other);
    match differs {
        Difference::Runs(one, _) => text::runs_on_one_side(server, *one),
        Difference::Role(one, other) => text::role_differs(server, title(*one), title(*other)),
        Difference::Term(Term(one), Term(other)) => {
            between("currentTerm", one.to_string(), other.to_string())
        }
        Difference::Vote(one, other) => between("votedFor", vote(*one), vote(*other)),
        Difference::Log { from, .. } => text::log_differs(server, *from),
        Difference::CommitIndex(Index(one), Index(other)) => {
            between("commitIndex", one.to_string(), other.to_string())
        }
        Difference::LastApplied(Index(one), Index(other)) => {
            between("lastApplied", one.to_string(), other.to_string())
        }
        Difference::Disk => text::disk_differs(server),
        Difference::Service => text::service_differs(server),
        Difference::Standing => text::standing_differs(server),
    }
}

fn title(title: RoleKind) -> Label {
    match title {
        RoleKind::Follower => raftglass_text::FOLLOWER,
        RoleKind::Candidate => raftglass_text::CANDIDATE,
        RoleKind::Leader => raftglass_text::LEADER,
    }
}

fn vote(vote: Option<ServerId>) -> String {
    vote.map_or_else(|| raftglass_text::NOT_STORED.to_string(), |server| server.to_string())
}
