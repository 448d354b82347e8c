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
    /// Whether the actions that stage a lesson are left out.
    pub omits_staging: bool,
    speaker: Speaker,
    /// The stage's sentence at the last refresh.
    sentence: Option<String>,
    /// Whether the sentence of the next refresh is about skipped events.
    skips_sentence: bool,
    announcement: AttrValue,
}

impl LiveRegion {
    /// Records that the run has played for `elapsed_ms` of real time.
    pub fn advance(&mut self, elapsed_ms: f64) {
        self.speaker.pass(elapsed_ms);
    }

    /// Leaves the run's events so far unannounced.
    pub fn skip(&mut self, run: &RunState) {
        self.speaker.skip_to(run.session.world().notification_count());
        self.skips_sentence = true;
    }

    /// Announces the stage's `sentence` if it is new. Without one, announces summaries of the events.
    pub fn refresh(&mut self, run: &RunState, journal: &Journal, sentence: Option<&str>) {
        let utterance =
            self.speaker.speak(run.playback.playing, journal, run.session.world().notification_count());
        if std::mem::take(&mut self.skips_sentence) {
            self.sentence = sentence.map(str::to_owned);
        }
        let before = std::mem::replace(&mut self.sentence, sentence.map(str::to_owned));
        match (utterance, sentence) {
            // When quick playback pauses, its last events are still summarized.
            (Some(Utterance::Several(mut events)), _)
                if sentence.is_none() || before.is_none() && !run.playback.playing =>
            {
                events.done.take_if(|done| self.omits_staging && is_staging(done));
                self.announcement = summarize(&events).into();
            }
            (_, Some(sentence)) if before != self.sentence => {
                self.announcement = sentence.to_owned().into();
                self.speaker.postpone();
            }
            _ => {}
        }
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
