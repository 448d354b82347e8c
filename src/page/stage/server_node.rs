//! A server on the ring, as a button with its accessible name.

use crate::page::common::message::{Msg, Selection};
use crate::page::common::widgets::memoized_component::{Part, on_click, on_press};
use crate::page::common::widgets::shapes::shapes;
use raftglass_text as text;
use raftglass_view::common::server_names::Names;
use raftglass_view::common::views::ServerView;
use raftglass_view::stage::server_shape::ServerShape;
use yew::{Callback, Html, html};

#[derive(PartialEq)]
pub struct ServerNode {
    pub view: ServerView,
    /// Centre of the server's disc, in pixels.
    pub centre: (i32, i32),
    /// Radius of the server's disc, in pixels.
    pub radius: i32,
    pub is_row_head: bool,
    /// Whether the server is shown in the inspector.
    pub selected: bool,
    pub names: Names,
    pub on: Callback<Msg>,
}

impl Part for ServerNode {
    fn view(&self) -> Html {
        let ServerNode { view, centre: (x, y), radius, is_row_head, selected, names, on } = self;
        let shape = ServerShape { view, radius: *radius, names, is_row_head: *is_row_head };
        let class = format!("{}{}", shape.class(), if *selected { " selected" } else { "" });
        let (name, status) =
            (text::server_name(view.id, view.role(), view.term, view.commit_index), shape.status());
        let label =
            names.substitute(if status.is_empty() { name } else { text::server_name_and(&name, &status) });
        let transform = format!("translate({x} {y})");
        html! {
            <div {class}>
                <svg role="none">
                    <g
                        class="server-button"
                        transform={transform.clone()}
                        role="button"
                        tabindex="0"
                        aria-label={label}
                        aria-pressed={if *selected { "true" } else { "false" }}
                        data-server={view.id.to_string()}
                        data-role={view.class()}
                        data-term={view.term.to_string()}
                        data-commit-index={view.commit_index.to_string()}
                        data-last-index={view.last.index.to_string()}
                        onclick={on_click(on, Msg::Select(Selection::Server(view.id)))}
                        onkeydown={on_press(on, Msg::Select(Selection::Server(view.id)))}
                    >
                        { shapes(&shape.disc()) }
                        <circle class="memory" r={radius.to_string()} />
                    </g>
                </svg>
                <div class="timer-arc" data-timer={view.id.to_string()}><div><div /></div><div><div /></div></div>
                // Hidden from screen readers: the button's accessible name has the same information.
                <svg aria-hidden="true">
                    <g class="server-words" {transform}>{ shapes(&shape.words()) }</g>
                </svg>
            </div>
        }
    }
}
