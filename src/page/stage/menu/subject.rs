//! The subject of a context menu (a server, message, link or log entry): its element, title and buttons.

use super::Group;
use crate::page::common::message::{MESSAGE_ID, Msg, Selection};
use crate::page::common::widgets::buttons::Button;
use crate::page::panels::details::faults::{buttons, main_buttons};
use crate::page::panels::details::inspector::message_buttons;
use crate::page::panels::details::link::{direction_buttons, link_buttons};
use raftglass_node::kv;
use raftglass_raft::{Index, Payload, ServerId};
use raftglass_sim::{MessageId, World};
use raftglass_text::stage::menu;
use raftglass_text::{self as text, ways};
use raftglass_view::common::views::{LinkView, ServerView};
use raftglass_view::panels::details::MessageDetail;
use raftglass_view::stage::actions;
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
pub fn title_and_buttons(subject: Selection, world: &World) -> Option<(String, Vec<Group>)> {
    match subject {
        Selection::Nothing => None,
        Selection::Server(id) => {
            let server = world.server(id)?;
            let view = ServerView::new(server, world.members(), !world.disconnected().contains(id));
            let all = actions::server_buttons(server, world);
            let groups = [
                main_buttons(id, server.running().is_some(), &all),
                buttons(id, &all, &[actions::Group::More]),
                buttons(id, &all, &[actions::Group::DiskFault, actions::Group::DiskRepair]),
            ]
            .map(without_heading);
            Some((menu::in_role(id, &text::role_in_term(view.role(), view.term)), groups.into()))
        }
        Selection::Message(id) => {
            let flight = world.in_flight().find(|flight| flight.id == id)?;
            let detail = MessageDetail::new(flight, world);
            let (from, to) = &detail.ends;
            let title = menu::message(detail.title, from, to);
            Some((title, vec![without_heading(message_buttons(&detail))]))
        }
        Selection::Link(one, other) => {
            let view = LinkView::between(world, one, other);
            let direction = |from: ServerId, to: ServerId, state| Group {
                heading: Some(text::from_to(&from.to_string(), &to.to_string())),
                buttons: direction_buttons(from, to, state),
            };
            let groups = vec![
                direction(one, other, view.there),
                direction(other, one, view.back),
                Group { heading: Some(ways::BOTH.to_string()), buttons: link_buttons(&view) },
            ];
            Some((text::link_title(one, other), groups))
        }
        Selection::Entry(server, index) => entry_menu(world, server, index),
    }
}

fn entry_menu(world: &World, id: ServerId, index: Index) -> Option<(String, Vec<Group>)> {
    let server = world.server(id)?;
    let log = server.raft().map_or(server.disk().durable().log(), |raft| raft.log());
    let entry = log.get(index)?;
    let mut buttons = vec![Button::new(menu::LOOK_INTO, Msg::Select(Selection::Server(id)))];
    if let Payload::Command(bytes) = &entry.payload {
        // Strip the client's name and serial number, or the command would be suppressed as a duplicate.
        let proposal = std::str::from_utf8(bytes).ok().and_then(|text| text.parse::<kv::Proposal>().ok());
        if let Some(proposal) = proposal {
            buttons.push(Button::new(menu::PROPOSE_AGAIN, Msg::Propose(proposal.command.to_string())));
        }
    }
    Some((menu::entry_of(id, index.0, entry.term.0), vec![without_heading(buttons)]))
}

fn without_heading(buttons: Vec<Button>) -> Group {
    Group { heading: None, buttons }
}

fn parse_server(name: &str) -> Option<ServerId> {
    ServerId::new(name.strip_prefix('S')?.parse().ok()?)
}
