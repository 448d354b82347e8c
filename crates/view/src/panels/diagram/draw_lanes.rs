//! Renders the lanes, and the signs and words that stand inside them.

use super::chart::{Lane, Mark, MarkKind, MarkSubject, State, Stretch};
use super::draw::{self, Canvas};
use super::markup::{Group, Words, in_term, path, placed, rect};
use raftglass_raft::{Decision, Term, VoteRefusal};
use raftglass_sim::{Micros, NotificationKind};
use raftglass_text::panels::diagram::{self as text, Key};
use raftglass_text::stage::board;
use raftglass_text::{DISCONNECTED, traces};

/// The height of a lane in which icons have their natural size, in CSS pixels.
const ICON_BAND: f64 = 19.0;
/// Half the width of a violation's icon, in CSS pixels.
const VIOLATION_REACH: f64 = 8.0;

/// Returns the CSS class of a period in which a server has this state.
pub(super) fn state_class(state: State) -> &'static str {
    match state {
        State::Follower => "dg-follows",
        State::Candidate => "dg-runs",
        State::Leader => "dg-leads",
        State::Stopped => "dg-stands",
    }
}

/// Renders the icon of an event, centred on the origin.
pub(super) fn icon(kind: MarkKind) -> String {
    const DIAMOND: &str = "M0-7.7 7.7 0 0 7.7-7.7 0Z";
    let (name, shape, inside) = match kind {
        MarkKind::Violation => ("violation", "M0-8 8 0 0 8-8 0ZM0-4V1M0 3V4", ""),
        MarkKind::Crash => ("crash", "M-4.8-4.8 4.8 4.8M4.8-4.8-4.8 4.8", ""),
        MarkKind::Restart => ("restart", "M5-2A5.4 5.4 0 1 0 4.4 3.3M5.8-6.4V-1.6H1", ""),
        MarkKind::Elected => ("elected", "M-5.3 3.6-6.5-3-3 0 0-4.8 3 0 6.5-3 5.3 3.6Z", ""),
        MarkKind::TimedOut => ("timed-out", "M-5 0A5 5 0 1 1 5 0A5 5 0 1 1-5 0ZM0-3V0L2 1.6", ""),
        MarkKind::Granted => ("granted", DIAMOND, "M-2.7 0.3-0.9 2.4 2.7-2.1"),
        MarkKind::Refused => ("refused", DIAMOND, "M-2-2 2 2M2-2-2 2"),
        MarkKind::CutOff => ("cut-off", "M-6 0H-2M2 0H6M-2-5 2 5", ""),
        MarkKind::Connected => ("connected", "M-6 0H6M-3-3V3M3-3V3", ""),
        MarkKind::Done => ("done", "M-4-3H4L0 4Z", ""),
        MarkKind::Stored => ("stored", "M-2-8H2V8H-2Z", ""),
        MarkKind::Commit => ("commit", "M-2-8H2V8H-2Z", ""),
        MarkKind::Durable => ("durable", "M-3-3H3V3H-3Z", ""),
    };
    let inside = if inside.is_empty() { String::new() } else { path(&format!("dg-inside-{name}"), inside) };
    format!("<path class=\"dg-mark {name}\" data-mark=\"{name}\" d=\"{shape}\"/>{inside}")
}

/// Returns the stretches of a lane that are in the window, each with its end.
fn visible_stretches<'a>(
    canvas: Canvas<'a>,
    lane: &'a Lane,
) -> impl Iterator<Item = (usize, &'a Stretch, Micros)> {
    let window = canvas.area.window;
    let first = lane.stretches.partition_point(|stretch| stretch.from <= window.from).saturating_sub(1);
    let ends = lane.stretches.iter().skip(first + 1).map(|next| next.from).chain([canvas.chart.to]);
    let stretches = lane.stretches.iter().enumerate().skip(first).zip(ends);
    stretches
        .map(|((number, stretch), end)| (number, stretch, end))
        .take_while(move |(_, stretch, _)| stretch.from <= window.to)
}

/// Renders the lanes: pale for a follower, dashed for a candidate, filled for a leader, and dotted while a server is down.
pub(super) fn bands(canvas: Canvas) -> String {
    let (area, band) = (canvas.area, canvas.area.sizes.band);
    let mut svg = String::new();
    for lane in &canvas.chart.lanes {
        let y = area.y(lane.server);
        svg += &format!("<g class=\"dg-lane\" data-lane=\"{}\">", lane.server);
        for (number, stretch, end) in visible_stretches(canvas, lane) {
            let (left, right) = (area.visible_x(stretch.from), area.visible_x(end));
            let has_gap = number + 1 < lane.stretches.len() && right - left > 6.0;
            let right = if has_gap { right - 2.0 } else { right };
            let class = state_class(stretch.state);
            let shape = match stretch.state {
                _ if right <= left => continue,
                State::Stopped => path(class, &format!("M{left:.1} {y:.1}H{right:.1}")),
                State::Candidate => rect(class, (left, right), (y - band / 2.0 + 1.0, band - 2.0), 4.0),
                State::Follower | State::Leader => rect(class, (left, right), (y - band / 2.0, band), 4.0),
            };
            svg += &in_term("dg-stretch", stretch.term, &shape);
        }
        svg += "</g>";
    }
    svg
}

/// An icon or an entry in a lane, with the words beside it. A word alone has no `kind`.
struct Sign {
    x: f64,
    term: Term,
    kind: Option<MarkKind>,
    /// The text in an entry's cell.
    cell: Option<Words>,
    /// The forms of the words, the longest first.
    forms: Vec<Words>,
    class: &'static str,
    size: f64,
}

impl Sign {
    /// Returns the distance from `x` to either edge of the icon, in a lane that is `band` high.
    fn reach(&self, band: f64) -> f64 {
        match (&self.cell, self.kind) {
            (Some(words), _) => (words.width(cell_font(band)) / 2.0 + band * 0.1).max(band * 0.44),
            (None, Some(MarkKind::Stored | MarkKind::Commit)) => band * 0.12,
            (None, Some(_)) => band * 0.42,
            (None, None) => 0.0,
        }
    }

    fn icon(&self, y: f64, band: f64) -> String {
        let Some(kind) = self.kind else { return String::new() };
        let Some(words) = &self.cell else { return placed((self.x, y), band / ICON_BAND, &icon(kind)) };
        let (name, class) = if kind == MarkKind::Commit {
            ("commit", "dg-middle dg-on-term")
        } else {
            ("stored", "dg-middle")
        };
        let reach = self.reach(band);
        let cell = rect(
            &format!("dg-cell {name}"),
            (self.x - reach, self.x + reach),
            (y - band * 0.44, band * 0.88),
            band * 0.15,
        );
        format!("<g data-mark=\"{name}\">{cell}{}</g>", words.at(class, (self.x, y), cell_font(band)))
    }
}

fn cell_font(band: f64) -> f64 {
    (band * 0.62).max(12.0)
}

/// Renders the signs in all lanes, and then the marks that stand beside or across them.
pub(super) fn signs(canvas: Canvas) -> impl Iterator<Item = Group> {
    let lanes = canvas.chart.lanes.iter().map(move |lane| LaneSigns { canvas, lane }.draw());
    let others = canvas.visible.marks.iter().map(|drawn| drawn.what).filter(|mark| !mark.sign.is_in_lane());
    let others = others.map(|mark| draw::mark(canvas.area, mark.sign, mark.at, mark.server));
    lanes.chain([Group::new("dg-marks", others)])
}

struct LaneSigns<'a> {
    canvas: Canvas<'a>,
    lane: &'a Lane,
}

impl LaneSigns<'_> {
    fn draw(&self) -> Group {
        let (area, sizes) = (self.canvas.area, self.canvas.area.sizes);
        let (y, signs, edges) = (area.y(self.lane.server), self.all(), self.edges());
        let violations = self.violations();
        let mut parts = Vec::new();
        // The horizontal ranges that the signs take up with their words.
        let mut taken: Vec<(f64, f64)> = Vec::new();
        for (number, sign) in signs.iter().enumerate() {
            let reach = sign.reach(sizes.band);
            let gap = if sign.kind.is_some() { sizes.band * 0.1 } else { sizes.label * 0.3 };
            let (mut left, mut right) = (sign.x - reach, sign.x + reach);
            let next = signs.get(number + 1).map_or(f64::MAX, |next| next.x - next.reach(sizes.band));
            let mut limit = edges.iter().copied().filter(|edge| *edge > sign.x + 1.0).fold(next, f64::min);
            // The words begin after a violation that touches the sign, and end before any other.
            for &(from, to) in &violations {
                if from <= right + gap {
                    right = right.max(to);
                } else {
                    limit = limit.min(from);
                }
            }
            let is_last = sign.x + 1.0 >= area.visible_x(self.canvas.chart.to);
            let mut inner = sign.icon(y, sizes.band);
            if let Some(words) =
                Words::fitting(&sign.forms, sign.size, limit - right - gap).filter(|_| !is_last)
            {
                let end = right + gap + words.width(sign.size);
                if sign.kind == Some(MarkKind::Crash) {
                    // It interrupts the dotted line.
                    inner += &rect("dg-blank", (right, end + gap), (y - 2.0, 4.0), 0.0);
                }
                inner += &words.at(sign.class, (right + gap, y), sign.size);
                right = end;
            } else if let (Some(MarkKind::Granted), Some(words)) = (sign.kind, sign.forms.last()) {
                // A vote without its candidate says nothing, so the name moves to the other side.
                let start = left - gap - words.width(sign.size);
                let is_free = start > taken.last().map_or(sizes.left, |last| last.1)
                    && !edges.iter().any(|edge| (start..sign.x - 1.0).contains(edge))
                    && violations.iter().all(|(from, to)| *to <= start || left - gap <= *from);
                let is_follower = self
                    .lane
                    .stretches
                    .iter()
                    .rfind(|it| area.x(it.from) <= start)
                    .is_some_and(|it| it.state != State::Leader);
                if is_free && is_follower {
                    inner += &words.at("dg-end", (left - gap, y), sign.size);
                    left = start;
                }
            }
            taken.push((left, right));
            parts.push(in_term("dg-sign", sign.term, &inner));
        }
        parts.push(self.heartbeats([taken, violations].concat(), &edges));
        Group { attribute: ("data-signs", self.lane.server.to_string()), parts }
    }

    /// Returns the horizontal ranges of the violations' icons, from left to right. They lie on top of the signs.
    fn violations(&self) -> Vec<(f64, f64)> {
        let marks = self.canvas.visible.marks.iter().map(|drawn| drawn.what);
        let own =
            marks.filter(|mark| mark.server == Some(self.lane.server) && mark.sign == MarkKind::Violation);
        own.map(|mark| self.canvas.area.x(mark.at))
            .map(|x| (x - VIOLATION_REACH, x + VIOLATION_REACH))
            .collect()
    }

    /// Returns the x coordinates that no word crosses: changes of the lane, folds, and both of its ends.
    fn edges(&self) -> Vec<f64> {
        let area = self.canvas.area;
        let changes =
            visible_stretches(self.canvas, self.lane).flat_map(|(_, stretch, end)| [stretch.from, end]);
        changes
            .chain(area.folds.iter().flat_map(|fold| [fold.from, fold.to]))
            .map(|at| area.visible_x(at))
            .collect()
    }

    /// Returns the signs from left to right.
    fn all(&self) -> Vec<Sign> {
        let band = self.canvas.area.sizes.band;
        let marks = self.canvas.visible.marks.iter().map(|drawn| drawn.what);
        let own = marks.filter(|mark| mark.server == Some(self.lane.server) && mark.sign.is_in_lane());
        let mut signs: Vec<Sign> = own.filter_map(|mark| self.of_mark(mark)).collect();
        for role in self.roles() {
            // The lane itself shows the role, so its sign yields to an event.
            if !signs.iter().any(|sign| {
                sign.kind.is_some() && (sign.x - role.x).abs() < sign.reach(band) + role.reach(band)
            }) {
                signs.insert(signs.partition_point(|sign| sign.x <= role.x), role);
            }
        }
        // A cell that a later sign would cover shrinks to a tick.
        let mut next = f64::MAX;
        for sign in signs.iter_mut().rev() {
            if sign.x + sign.reach(band) > next + band * 0.1 {
                sign.cell = None;
            }
            next = next.min(sign.x - sign.reach(band));
        }
        signs
    }

    /// Returns the signs at the beginning of each role or term.
    fn roles(&self) -> Vec<Sign> {
        let Canvas { area, options, .. } = self.canvas;
        let mut signs = Vec::new();
        for (number, stretch, end) in visible_stretches(self.canvas, self.lane) {
            let is_earlier = stretch.from < area.window.from;
            let (x, term) = (area.visible_x(stretch.from), stretch.term);
            let words = |forms| Sign {
                x,
                term,
                kind: None,
                cell: None,
                forms,
                class: "dg-in-term",
                size: area.sizes.small(),
            };
            let has_new_term = number > 0 && self.lane.stretches[number - 1].term != term;
            signs.push(match stretch.state {
                _ if is_earlier && !options.is_fixed => continue,
                State::Leader if area.visible_x(end) - x >= area.sizes.band => Sign {
                    x: x + area.sizes.band * 0.55,
                    kind: Some(MarkKind::Elected),
                    class: "dg-on-term",
                    size: area.sizes.label,
                    ..words(self.leader_forms(stretch))
                },
                State::Candidate => words(vec![Words::plain(text::key(Key::Candidate))]),
                // The colour of a term is too faint for words on its pale lane.
                State::Follower if has_new_term && !is_earlier && !options.hides_terms => {
                    Sign { class: "", ..words(vec![Words::plain(text::term(term))]) }
                }
                _ => continue,
            });
        }
        signs
    }

    /// Returns the words for a leader. They include its term if the strip lacks that, because a later term began first.
    fn leader_forms(&self, stretch: &Stretch) -> Vec<Words> {
        let Canvas { chart, area, options, .. } = self.canvas;
        let (leader, start) = (text::key(Key::Leader), stretch.from.max(area.window.from));
        let is_overtaken =
            chart.lanes.iter().filter_map(|lane| lane.at(start)).any(|other| other.term > stretch.term);
        let mut forms = vec![Words::bold(leader)];
        if is_overtaken && !options.hides_terms {
            forms.insert(0, Words::new(format!("{leader} · {}", text::term(stretch.term)), leader));
        }
        forms
    }

    fn of_mark(&self, mark: &Mark) -> Option<Sign> {
        let (sizes, stretch) = (self.canvas.area.sizes, self.lane.at(mark.at)?);
        let cell = mark.label.clone().or_else(|| Some(mark.index?.to_string()));
        let class = match stretch.state {
            State::Leader => "dg-on-term",
            State::Stopped => "dg-bad",
            State::Follower | State::Candidate => "",
        };
        let mut sign = Sign {
            x: self.canvas.area.x(mark.at),
            term: stretch.term,
            kind: Some(mark.sign),
            cell: cell.map(Words::bold),
            forms: forms(mark),
            class,
            size: sizes.label,
        };
        if mark.sign == MarkKind::Crash {
            // The cross stands on the dotted line.
            sign.x += sizes.band * 0.35;
        }
        if self.canvas.options.is_fixed {
            sign.x = sign
                .x
                .max(sizes.left + sign.reach(sizes.band) + 2.0)
                .min(self.canvas.area.width - sign.reach(sizes.band));
        }
        Some(sign)
    }

    /// Writes "heartbeat" where a leader sends some, if there is room outside of the `taken` ranges.
    fn heartbeats(&self, mut taken: Vec<(f64, f64)>, edges: &[f64]) -> String {
        let (area, size) = (self.canvas.area, self.canvas.area.sizes.small());
        let words = Words::plain(text::key(Key::Heartbeat));
        let reach = words.width(size) / 2.0 + 6.0;
        let mut svg = String::new();
        for arrow in self.canvas.visible.arrows.iter().map(|drawn| drawn.what) {
            let x = area.x(arrow.sent);
            if arrow.trip.from == self.lane.server
                && arrow.trip.is_heartbeat()
                && area.window.shows(arrow.sent)
                && !area.hides(arrow.sent, arrow.sent)
                && edges.iter().all(|edge| (edge - x).abs() > reach)
                && taken.iter().all(|(left, right)| x + reach < *left || right + size < x - reach)
                && self.lane.at(arrow.sent).is_some_and(|stretch| stretch.state == State::Leader)
            {
                svg += &words.at("dg-on-term dg-middle", (x, area.y(self.lane.server)), size);
                taken.push((x - reach, x + reach));
            }
        }
        svg
    }
}

/// Returns the forms of the words beside a mark, the longest first.
fn forms(mark: &Mark) -> Vec<Words> {
    let MarkSubject::Notification(what) = &mark.subject else { return Vec::new() };
    let refusal = |reasons: &[String]| -> Vec<Words> {
        let no = board::NO_BECAUSE;
        let long = reasons.iter().map(|reason| Words::new(text::joined(no.as_str(), reason), no));
        long.chain(reasons.last().map(Words::plain)).collect()
    };
    match *what {
        NotificationKind::Decided { decision, .. } => match decision {
            Decision::GrantVote { candidate, .. } => {
                vec![Words::new(text::votes(candidate), candidate), Words::bold(candidate)]
            }
            Decision::GrantPreVote { candidate, .. } => {
                vec![
                    Words::new(text::pre_votes(candidate), candidate),
                    Words::new(format!("({candidate})"), candidate),
                ]
            }
            Decision::RefuseVote { because: VoteRefusal::AlreadyVoted { voted_for, .. }, .. } => {
                refusal(&[board::voted(voted_for)])
            }
            // Only the rule `up-to-date=length-only` prefers a log that ends in an older term.
            Decision::RefuseVote { because: VoteRefusal::NewerLog { mine, theirs }, .. }
                if mine.term < theirs.term =>
            {
                refusal(&[board::my_log_is_longer()])
            }
            Decision::RefuseVote { because: VoteRefusal::NewerLog { .. }, .. } => {
                refusal(&[board::my_log_is_newer(), text::NEWER_LOG.to_string()])
            }
            Decision::RefuseStaleTerm { mine, .. } => refusal(&[board::my_term_is(mine), text::term(mine)]),
            Decision::Commit { .. } | Decision::FollowCommit { .. } => vec![Words::plain(text::COMMITS)],
            _ => Vec::new(),
        },
        NotificationKind::Crashed { .. } => vec![Words::bold(text::CRASHES)],
        NotificationKind::Started { .. } => vec![Words::plain(text::RESTARTS)],
        NotificationKind::Disconnected { .. } => vec![Words::plain(DISCONNECTED)],
        NotificationKind::Connected { .. } => vec![Words::plain(traces::CONNECTED_AGAIN)],
        _ if mark.sign == MarkKind::Crash => vec![Words::bold(text::key(Key::Stopped))],
        _ => Vec::new(),
    }
}
