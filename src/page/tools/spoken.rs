//! The ARIA live region that announces events to screen readers. A violated safety property has its own alert.

use crate::page::context::RunState;
use raftglass_raft::ServerSet;
use raftglass_sim::Journal;
use raftglass_text::{self as text, announcements};
use raftglass_view::shell::spoken::{EventSummary, Speaker, Utterance};
use yew::{AttrValue, Html, html};

#[derive(Default)]
pub struct LiveRegion {
    speaker: Speaker,
    announcement: AttrValue,
}

impl LiveRegion {
    /// The run has played for `passed` milliseconds of real time.
    pub fn pass(&mut self, passed: f64) {
        self.speaker.pass(passed);
    }

    pub fn refresh(&mut self, run: &RunState, journal: &Journal) {
        match self.speaker.speak(run.playback.playing, journal, run.session.world().happening_count()) {
            Some(Utterance::One(happening)) => {
                self.announcement = text::happening(&happening.what).sentence.into()
            }
            Some(Utterance::Several(news)) => self.announcement = summary(&news).into(),
            None => {}
        }
    }

    pub fn view(&self) -> Html {
        html! { <p class="unseen" role="log" aria-live="polite" aria-atomic="true" aria-label={text::NARRATION}>{ self.announcement.clone() }</p> }
    }
}

/// The most important sentence comes first.
fn summary(news: &EventSummary) -> String {
    let if_any =
        |servers: ServerSet, say: fn(ServerSet) -> String| (!servers.is_empty()).then(|| say(servers));
    let sentences = [
        news.leader.map(|(leader, term)| announcements::elections(news.elections, leader, term)),
        (news.candidates > 0).then(|| announcements::candidacies(news.candidates, news.candidacy)),
        if_any(news.stopped, announcements::stopped),
        if_any(news.started, announcements::started),
        if_any(news.cut, announcements::cut),
        if_any(news.connected, announcements::connected),
        news.committed.map(announcements::committed),
        news.done.as_ref().map(|done| text::happening(&done.what).sentence),
    ];
    sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
}
