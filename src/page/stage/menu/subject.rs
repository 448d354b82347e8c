//! The subject of a context menu (a server, message, link or log entry): its element, title and buttons.

use super::Group;
use crate::page::common::message::{MESSAGE_ID, Msg, Selection, parse_server};
use crate::page::common::run_state::RunState;
use crate::page::common::widgets::buttons::{Button, action_buttons};
use raftglass_raft::{Index, ServerId};
use raftglass_sim::MessageId;
use raftglass_text::stage::menu;
use raftglass_text::{self as text, ways};
use raftglass_view::common::views::{LogView, ServerView};
use raftglass_view::panels::details::MessageDetail;
use raftglass_view::stage::actions::Group::{Direction, DiskFault, DiskRepair, Main, More};
use web_sys::Element;

/// Returns the server, message, link or log entry that `target` belongs to, and the element that draws it.
pub fn from_element(target: &Element) -> Option<(Selection, Element)> {
    let closest = |attribute: &str| {
        let element = target.closest(&format!("[{attribute}]")).ok()??;
        Some((element.get_attribute(attribute)?, element))
    };
    if let Some((name, element)) = closest("data-server") {
        return Some((Selection::Server(parse_server(&name)?), element));
    }
    if let Some((id, element)) = closest(MESSAGE_ID) {
        return Some((Selection::Message(MessageId(id.parse().ok()?)), element));
    }
    if let Some((ends, element)) = closest("data-link") {
        let (one, other) = ends.split_once('-')?;
        return Some((Selection::Link(parse_server(one)?, parse_server(other)?), element));
    }
    let ((index, element), (name, _)) = (closest("data-index")?, closest("data-log")?);
    Some((Selection::Entry(parse_server(&name)?, Index(index.parse().ok()?)), element))
}

/// Returns the title and the button groups of a subject's menu, or `None` if the subject no longer exists.
pub fn title_and_buttons(subject: Selection, run: &RunState) -> Option<(String, Vec<Group>)> {
    let (world, offers) = (run.session.world(), run.actions_on(subject));
    let group = |heading, groups: &[_]| Group { heading, buttons: action_buttons(&offers, groups) };
    Some(match subject {
        Selection::Nothing => return None,
        Selection::Server(id) | Selection::Disk(id) => {
            let view =
                ServerView::new(world.server(id)?, world.members(), !world.disconnected().contains(id));
            let groups =
                vec![group(None, &[Main]), group(None, &[More]), group(None, &[DiskFault, DiskRepair])];
            (menu::in_role(id, &text::role_in_term(view.role(), view.term)), groups)
        }
        Selection::Message(id) => {
            let detail = MessageDetail::new(world.in_flight().find(|flight| flight.id == id)?, world);
            (menu::message(detail.title, &detail.ends.0, &detail.ends.1), vec![group(None, &[Main])])
        }
        Selection::Link(one, other) => {
            let direction = |from: ServerId, to: ServerId| {
                group(Some(text::from_to(&from.to_string(), &to.to_string())), &[Direction(from, to)])
            };
            let both = group(Some(ways::BOTH.to_string()), &[Main]);
            (text::link_title(one, other), vec![direction(one, other), direction(other, one), both])
        }
        Selection::Entry(id, index) => {
            let term = LogView::new(world.server(id)?, world, None).log.get(index)?.term;
            let mut group = group(None, &[Main]);
            group.buttons.insert(0, Button::new(menu::LOOK_INTO, Msg::Select(Selection::Server(id))));
            (menu::entry_of(id, index.0, term.0), vec![group])
        }
    })
}
