//! The ARIA live region that announces events to screen readers. A violated safety property has its own alert.

use crate::page::common::run_state::RunState;
use raftglass_raft::ServerSet;
use raftglass_sim::Journal;
use raftglass_text as text;
use raftglass_text::stage::announcements;
use raftglass_view::learn::staging::is_staging;
use raftglass_view::stage::announcements::{EventSummary, Speaker, Utterance};
use yew::{AttrValue, Html, html};

#[derive(Default)]
pub struct LiveRegion {
    speaker: Speaker,
    announcement: AttrValue,
}

impl LiveRegion {
    /// Records that the run has played for `elapsed_ms` of real time.
    pub fn advance(&mut self, elapsed_ms: f64) {
        self.speaker.pass(elapsed_ms);
    }

    /// Announces new events. With `omits_staging`, skips the actions that stage a lesson.
    pub fn refresh(&mut self, run: &RunState, journal: &Journal, omits_staging: bool) {
        match self.speaker.speak(run.playback.playing, journal, run.session.world().notification_count()) {
            Some(Utterance::One(notification)) if omits_staging && is_staging(&notification) => {}
            Some(Utterance::One(notification)) => {
                self.announcement = text::notification(&notification.what).sentence.into()
            }
            Some(Utterance::Several(mut events)) => {
                events.done.take_if(|done| omits_staging && is_staging(done));
                self.announcement = summarize(&events).into();
            }
            None => {}
        }
    }

    /// Announces a sentence that is not about an event.
    pub fn announce(&mut self, sentence: &str) {
        self.announcement = sentence.to_owned().into();
        self.speaker.postpone();
    }

    pub fn view(&self) -> Html {
        html! { <p class="unseen" role="log" aria-live="polite" aria-atomic="true" aria-label={text::NARRATION}>{ self.announcement.clone() }</p> }
    }
}

/// Summarizes several events, with the most important sentence first.
fn summarize(events: &EventSummary) -> String {
    let if_any = |servers: ServerSet, describe: fn(ServerSet) -> String| {
        (!servers.is_empty()).then(|| describe(servers))
    };
    let sentences = [
        events.leader.map(|(leader, term)| announcements::elections(events.elections, leader, term)),
        (events.candidates > 0).then(|| announcements::candidacies(events.candidates, events.candidacy)),
        if_any(events.stopped, announcements::stopped),
        if_any(events.started, announcements::started),
        if_any(events.cut, announcements::cut),
        if_any(events.connected, announcements::connected),
        events.committed.map(announcements::committed),
        events.done.as_ref().map(|done| text::notification(&done.what).sentence),
    ];
    sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
}
