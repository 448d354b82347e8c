//! Checks that a playable figure's sentence, conflict marks and ticks are true.

use super::checks::{Verdict, check};
use super::claims::first_fault;
use super::tab::Tab;
use super::witness::{Witness, answering};
use crate::oracle;
use raftglass_raft::Index;
use raftglass_script::script::Challenge;
use raftglass_sim::World;
use raftglass_view::common::views::{self, LogView};
use raftglass_view::learn::playable::PlayableView;

pub struct FigureCheck {
    figure: Challenge,
    witness: Witness,
    /// The last sentence that was checked, with the cluster's version.
    checked: (String, u64),
}

impl FigureCheck {
    /// Returns `None` unless the tab's script is a playable figure.
    pub fn of(tab: &Tab) -> Option<FigureCheck> {
        let figure = Challenge::with_optional_goals(&tab.script).filter(Challenge::is_playable)?;
        Some(FigureCheck { witness: Witness::new(&figure), figure, checked: Default::default() })
    }

    pub fn check(&mut self, tab: &Tab) -> Verdict {
        let view = tab.learning.playable().ok_or("a figure loses its buttons")?;
        let world = tab.world();
        check_marks(world)?;
        check_card(tab, view)?;
        if !self.witness.follow(world) {
            self.witness = Witness::new(&self.figure);
            // The timeline can go back into the lines that set the figure up.
            if !self.witness.follow(world) {
                return Ok(());
            }
        }
        let shown = (view.sentence.sentence.clone(), world.version());
        if self.checked != shown {
            self.checked = shown;
            self.check_sentence(view, world)?;
        }
        if tab.case.is_generated() && view.shown.is_none() {
            self.check_ticks(view)?;
        }
        Ok(())
    }

    fn check_sentence(&self, view: &PlayableView, world: &World) -> Verdict {
        let text = &view.sentence.sentence;
        if view.buttons.iter().any(|button| button.refusal.as_ref() == Some(text)) {
            return check(refusal_holds(text, world), "a button is disabled for a false reason");
        }
        let is_violation =
            world.violations().iter().any(|found| raftglass_text::violation(found).sentence == *text);
        if *text == self.figure.task || is_violation {
            return Ok(());
        }
        if let Some(fault) = first_fault(text, world, &self.witness) {
            return Err(fault.leak());
        }
        let members = world.members();
        let is_stuck = members.iter().all(|server| answering(world, server) < members.majority());
        let causes = ["o majority", "No server", "Too many", "cannot commit", "Every message is lost"];
        let has_worse_news = !world.violations().is_empty() || !world.check_client_history().wrong.is_empty();
        check(
            !is_stuck || has_worse_news || causes.iter().any(|cause| text.contains(cause)),
            "a stuck figure does not say why",
        )
    }

    fn check_ticks(&self, view: &PlayableView) -> Verdict {
        let sentence = &view.sentence.sentence;
        for goal in &view.goals {
            let is_announced = match &*goal.text {
                "split-vote" => sentence.contains("must try again"),
                "write blocked" => sentence.contains("cannot commit x"),
                _ => false,
            };
            let is_required = self.witness.required_ticks.contains(&*goal.text);
            let is_allowed = is_required || self.witness.allowed_ticks.contains(&*goal.text);
            check(goal.is_reached || !is_required, "a reader is denied a tick")?;
            check(goal.is_reached || !is_announced, "a figure announces a goal without ticking it")?;
            check(!goal.is_reached || is_allowed, "a goal has a false tick")?;
        }
        Ok(())
    }
}

/// Checks the reasons that name a role. The others are errors of the simulator, or are about *Show me*.
fn refusal_holds(text: &str, world: &World) -> bool {
    let leaders = oracle::running(world).filter(|raft| oracle::is_leader(raft)).count();
    match text {
        "There is no leader now." => leaders == 0,
        "There is no second leader now." => leaders < 2,
        "All servers are running." => oracle::running(world).count() == world.members().len(),
        _ => !text.contains("outdated"),
    }
}

/// Checks that no other card, such as that of a success, takes the place of a lost write's.
fn check_card(tab: &Tab, view: &PlayableView) -> Verdict {
    let has_other_card = tab.learning.scene().is_some_and(|scene| scene.reason.is_some());
    let tells_loss = view.sentence.sentence.contains("that write is gone");
    check(!(tells_loss && has_other_card), "a lost write is told beside the card of another event")
}

fn check_marks(world: &World) -> Verdict {
    if !world.violations().is_empty() {
        return Ok(());
    }
    let leader = views::newest_leader(world).map(|(leader, _)| leader);
    for server in world.servers() {
        let log = LogView::new(server, world, leader);
        for index in (1..=log.last().index.0).map(Index).filter(|index| log.conflicts(*index)) {
            check(oracle::may_conflict(world, server, index), "a committed entry is marked as conflicting")?;
        }
    }
    Ok(())
}
