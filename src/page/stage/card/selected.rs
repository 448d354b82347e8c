//! The view model of the selected server, message, link or log entry.

use crate::page::common::browser::{PageSession, WebStorage};
use crate::page::common::message::Selection;
use crate::page::common::run_state::RunState;
use raftglass_node::store::Storage;
use raftglass_view::common::views::{self, KvView, LinkView, LogView};
use raftglass_view::panels::details::{Changes, EntryDetail, MessageDetail, ServerDetail};
use raftglass_view::stage::actions::{self, Offer};
use raftglass_view::stage::disk_contents::DiskContents;
use std::rc::Rc;

#[derive(Clone, PartialEq, Default)]
pub enum InspectorContent {
    #[default]
    Nothing,
    Server(Rc<ServerDetail>, Rc<Changes>),
    /// A disk, with the name of the browser's storage if it is there.
    Disk(Rc<DiskContents>, Option<&'static str>),
    Message(Rc<MessageDetail>),
    Entry(Rc<EntryDetail>),
    Link(LinkView),
}

/// The selection's view model, and the actions on it.
#[derive(Clone, PartialEq, Default)]
pub struct Selected {
    pub content: InspectorContent,
    pub actions: Vec<Offer>,
}

impl Selected {
    pub fn refresh(&mut self, run: &RunState, selection: Selection) {
        self.content = self.content.updated(run.session, selection).unwrap_or_default();
        self.actions = match &self.content {
            InspectorContent::Message(detail) => actions::on_message(detail, run.forbidden),
            _ => run.actions_on(selection),
        };
    }
}

impl InspectorContent {
    /// Returns the updated content for `selection`, or `None` if the selected item does not exist.
    fn updated(&self, session: &PageSession, selection: Selection) -> Option<Self> {
        let world = session.world();
        Some(match selection {
            Selection::Nothing => Self::Nothing,
            Selection::Server(id) => {
                let server = world.server(id)?;
                let key_values = KvView::new(server.incarnation(), server.kv());
                let view = views::on_the_ring(world).nth(id.position())?;
                let detail = ServerDetail::new(server, world, view, key_values);
                let changes = match self {
                    Self::Server(old, changes) if old.view.id == id => changes.followed(old, &detail, world),
                    _ => Changes::new(world),
                };
                Self::Server(Rc::new(detail), Rc::new(changes))
            }
            Selection::Disk(id) => {
                let storage = session.disk_storage();
                let stored = session.run().zip(storage.map(|storage| storage as &dyn Storage));
                Self::Disk(
                    Rc::new(DiskContents::new(world.server(id)?, stored)),
                    storage.map(WebStorage::name),
                )
            }
            Selection::Message(id) => Self::Message(Rc::new(match self {
                // A message stays in the inspector after it was delivered or lost. Before it was sent, an action
                // may start a branch in which it never exists.
                Self::Message(old) if old.id == id && old.sent <= world.now() => old.followed(world),
                _ => MessageDetail::new(world.in_flight().find(|flight| flight.id == id)?, world),
            })),
            Selection::Entry(server, index) => {
                let leader = views::newest_leader(world).map(|(leader, _)| leader);
                let logs: Vec<_> =
                    world.servers().map(|server| LogView::new(server, world, leader)).collect();
                Self::Entry(Rc::new(EntryDetail::new(world, &logs, server, index)?))
            }
            Selection::Link(one, other) => Self::Link(LinkView::between(world, one, other)),
        })
    }
}
