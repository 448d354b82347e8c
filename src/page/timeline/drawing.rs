//! The strip's view model, and the background work that collects what it shows.

use super::{Timeline, labels, soon};
use crate::page::context::RunState;
use crate::page::message::Msg;
use raftglass_sim::Place;
use raftglass_text::timeline as text;
use raftglass_view::timeline::{
    Band, Glyph, Kind, Lane, Mark, MarkTarget, Track, Window, bands, glyphs, lanes, ticks,
};
use std::rc::Rc;
use yew::AttrValue;

#[derive(Clone, PartialEq, Default)]
pub struct Drawing {
    pub window: Window,
    /// The strip's width in CSS pixels.
    pub width: i32,
    pub bands: Rc<[Band]>,
    pub glyphs: Rc<[Glyph]>,
    /// One for each glyph.
    pub tooltips: Rc<[AttrValue]>,
    /// Where something was committed, in pixels.
    pub commits: Rc<[i32]>,
    pub lanes: Rc<[Lane]>,
    /// Where other branches leave the viewed one.
    pub branches: Rc<[Mark]>,
    /// The axis ticks: x and label.
    pub scale: Rc<[(i32, AttrValue)]>,
}

/// The number of lanes for other branches.
const ROWS: usize = 3;

/// The least distance of two commits, in CSS pixels.
const COMMITS_APART: i32 = 3;

/// Journal steps replayed in one slice: a few milliseconds' worth.
const SLICE: u64 = 1_500;

impl Timeline {
    pub(super) fn update_tracks(&mut self, run: &RunState) {
        self.keep_journal(run.session);
        let Some(travel) = self.access.open() else { return };
        self.stale |= self.tracks.refresh(travel.viewed(), &self.journal, self.access.head(run.session));
        if !run.session.is_past() {
            self.stale |= self.zoom.is_none() && !self.drawing.window.shows(run.session.now());
        }
    }

    /// Runs one slice of background work: opening the past, or replaying the journal for the track.
    pub(super) fn work(&mut self, run: &mut RunState) {
        let opened = self.access.open().is_some();
        self.access.work(run.session);
        if !opened && self.access.open().is_some() {
            self.import_shared_branches(run);
            self.branches_changed(run, None);
        }
        self.update_tracks(run);
        if let Some(number) = self.tracks.missing(self.access.viewed()) {
            self.with_journal(run.session, |journal, source| journal.read(source, number, SLICE));
            self.update_tracks(run);
        }
    }

    /// Schedules a slice of background work, if there is any.
    pub fn schedule_work(&mut self, run: &RunState) {
        // While the run plays, each frame runs a slice.
        let wanted = std::mem::take(&mut self.reading) || self.is_at_work();
        if wanted && !run.playback.playing && !self.work_scheduled {
            self.work_scheduled = true;
            soon(run.on, Msg::Replay);
        }
    }

    /// Runs the slice that was scheduled.
    pub fn run_scheduled_work(&mut self, run: &mut RunState) {
        self.work_scheduled = false;
        self.work(run);
        self.report_jumps(run);
    }

    /// Whether background work remains.
    pub fn is_at_work(&self) -> bool {
        self.access.open().is_none()
            || self.tracks.missing(self.access.viewed()).is_some()
            || self.comparison.search.is_some()
    }

    pub(super) fn draw(&mut self, run: &RunState) {
        self.stale = false;
        let head = self.access.head(run.session);
        if let Some(window) = self.zoom.filter(|_| run.playback.playing) {
            self.zoom = Some(window.following(run.session.now(), self.whole(run)));
        }
        let (window, width) = (self.window(run), self.width);
        let branches = self.branch_marks();
        let none = Track::default();
        let track = self.track().unwrap_or(&none);
        let by_weight = Kind::ALL.into_iter().filter(|kind| *kind != Kind::Commit);
        let marks =
            by_weight.map(|kind| if kind == Kind::Branch { &branches[..] } else { track.marks(kind) });
        let glyphs = glyphs(marks, window, width);
        let tooltips =
            glyphs.iter().map(|glyph| labels::mark(&glyph.mark, glyph.count, head.record()).into());
        let line = |at| (window.x(at, width).round() as i32, AttrValue::from(text::scale(at)));
        self.drawing = Drawing {
            window,
            width: width as i32,
            bands: bands(track.spans(), window.to, window, width).into(),
            tooltips: tooltips.collect(),
            commits: ticks(track.marks(Kind::Commit), window, width, COMMITS_APART).into(),
            lanes: lanes(self.others.iter().map(|(id, leaves, end)| (*id, leaves.at, *end)), ROWS).into(),
            branches: branches.into(),
            scale: if self.others.is_empty() {
                window.scale(width).into_iter().map(line).collect()
            } else {
                Rc::default()
            },
            glyphs: glyphs.into(),
        };
    }

    /// Where other branches leave the one that is looked at, in order.
    fn branch_marks(&self) -> Vec<Mark> {
        let mut places: Vec<Place> = self.others.iter().map(|(_, leaves, _)| *leaves).collect();
        places.sort_by_key(|place| (place.events, place.at));
        places.dedup();
        places.into_iter().map(|place| Mark::new(Kind::Branch, place, MarkTarget::Nothing)).collect()
    }
}
