//! The beats of a restart in the logs, and their caption below the logs.

use raftglass_raft::ServerId;
use raftglass_text::stage::disk as text;
use raftglass_view::stage::lines_between_servers::px;
use raftglass_view::stage::narration::{Beat, BeatView};
use raftglass_view::stage::reason::Grid;
use yew::{Html, html};

/// Renders the caption that marks a beat as a replay. The other beats have none.
pub fn caption(view: &BeatView) -> Option<Html> {
    if view.beat != Beat::Replay {
        return None;
    }
    let value = |(number, (_, label)): (usize, &(_, String))| {
        html! { <span class={if number == view.cursor { "value cursor" } else { "value" }}><span>{ label }</span></span> }
    };
    let title = text::replays(view.servers.iter().next()?);
    let values = view.values.iter().enumerate().map(value);
    Some(html! { <p class="reason-words beat"><b>{ title }</b><span>{ for values }</span></p> })
}

/// Renders a frame around the rows whose disks are read, including their terms and votes.
pub fn row_frames(view: &BeatView, grid: &Grid) -> Option<Html> {
    let is_read = |row: usize| view.servers.iter().any(|server| server.position() == row);
    let frame = |first: usize| {
        let rows = (first..).take_while(|row| is_read(*row)).count();
        let [y, height] = [grid.top + grid.row * first as f64 - 3.0, grid.row * rows as f64 + 1.0]
            .map(|length| px(length).to_string());
        html! { <rect class="beat-frame" width="100%" rx="8" {y} {height} /> }
    };
    let firsts = view.servers.iter().map(ServerId::position).filter(|row| *row == 0 || !is_read(row - 1));
    (view.beat == Beat::Boot).then(
        || html! { <svg class="operands whole-rows" aria-hidden="true">{ for firsts.map(frame) }</svg> },
    )
}
