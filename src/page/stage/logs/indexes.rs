//! The header row of the logs: the indexes, and the number of disks that store the inspected entry.

use raftglass_text as text;
use raftglass_view::common::quorum::Quorum;
use raftglass_view::stage::logs::window::Window;
use std::ops::Range;
use yew::{Html, html};

/// Renders the header row, which is `width` pixels wide. Indexes are hidden where a `label` covers the row, or
/// else where the count of disks does.
pub fn view(
    window: &Window,
    quorum: Option<&Quorum>,
    label: Option<Range<i32>>,
    char_width: f64,
    width: i32,
) -> Html {
    let centre = |index: u64| (((index - window.first) as f64 + 0.5) * window.column - window.cut) as i32;
    let half_width = |label: &str| (text::display_width(label) as f64 * char_width / 2.0) as i32 + 2;
    let mut covered = label.clone().unwrap_or(i32::MIN..i32::MIN);
    let count = quorum.filter(|quorum| label.is_none() && window.shows(quorum.entry.index)).map(|quorum| {
        let label = format!("{}: {}", quorum.entry.index, quorum.short_summary());
        let half = half_width(&label);
        let x = centre(quorum.entry.index.0).min(width - half).max(half);
        // An index right before the label would read as a part of its number.
        covered = x - half - char_width as i32..x + half;
        html! { <text class="log-count" x={x.to_string()} y="17">{ label }</text> }
    });
    let index = |index: u64| {
        let (x, label) = (centre(index), index.to_string());
        let half = half_width(&label);
        let class = (x + half > covered.start && x - half < covered.end).then_some("covered");
        html! { <text {class} x={x.to_string()} y="17">{ label }</text> }
    };
    html! {
        <>
            { for (window.first..window.first + window.columns).map(index) }
            { count.unwrap_or_default() }
        </>
    }
}
