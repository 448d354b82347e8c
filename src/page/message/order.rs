//! An order to open a run: its source, and what starts in it. A later order cancels it.

use super::script_start::ScriptStart;
use super::{Msg, ScriptProblem};
use crate::page::browser::{Opened, ProgressCallback, RunInOtherTab, UnreadableRun};
use raftglass_run::RunId;
use raftglass_sim::{Setup, World};
use raftglass_text::Label;
use std::cell::Cell;
use std::fmt;
use std::pin::Pin;
use std::rc::Rc;
use yew::Callback;

#[derive(Clone, Debug)]
pub struct Order {
    pub source: RunSource,
    pub options: OrderOptions,
}

#[derive(Clone, Debug)]
pub enum RunSource {
    /// The one that a visit to this address begins with, but for a link.
    Visit,
    /// The one in the link that the address holds.
    Link,
    /// The one in the file that came before the page could read it.
    File,
    New(Rc<Setup>),
    /// The one that this page keeps for itself; a new one if there is none yet.
    Own(Rc<Setup>),
    /// A new one in the place of one that this browser keeps.
    Anew(RunId, Rc<Setup>),
    /// One that this browser keeps.
    Saved(RunId),
    /// One that another tab had open when it was ordered.
    Elsewhere(RunInOtherTab, Access),
    /// A new one with the disks of one that cannot be read.
    Disks(UnreadableRun),
    /// Known only after a fetch. The open run stays until then.
    Fetched(Fetch),
    /// Only cancels the pending order.
    Nothing,
}

/// How the run of another tab is opened.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Access {
    /// The run itself, if the other tab has given it back.
    Itself,
    Copy,
    /// Read-only.
    View,
}

#[derive(Clone)]
pub struct OrderOptions {
    pub plays: bool,
    /// Whether it is introduced, if it is new.
    pub introduces: bool,
    /// The script that is played in it, if it is new.
    pub script: Option<Rc<ScriptStart>>,
    /// Called once with the outcome.
    pub reply: Option<Reply>,
}

pub type Reply = Rc<dyn Fn(Outcome)>;

#[derive(Clone, Copy)]
pub enum Outcome<'a> {
    Open(&'a World),
    Replaced,
    Failed(&'a ScriptProblem),
}

impl Order {
    /// An order with the default options: the run plays.
    pub fn of(source: RunSource) -> Order {
        Order { source, options: OrderOptions::default() }
    }

    /// An order that is known once something was fetched or made.
    pub fn fetched<F: Future<Output = OrderResult> + 'static>(
        fetch: impl Fn(Ticket) -> F + 'static,
    ) -> Order {
        Order::of(RunSource::Fetched(Fetch::new(move |ticket| Box::pin(fetch(ticket)))))
    }

    /// The same, with a new run in the place of one that this browser keeps.
    pub fn in_place_of(self, run: Option<RunId>) -> Order {
        match (run, &self.source) {
            (Some(run), RunSource::New(setup)) => self.instead(RunSource::Anew(run, setup.clone())),
            _ => self,
        }
    }

    /// A copy for a retry, without the reply.
    pub fn again(&self) -> Order {
        self.instead(self.source.clone())
    }

    /// The same options for another source, without the reply.
    pub fn instead(&self, source: RunSource) -> Order {
        Order { source, options: OrderOptions { reply: None, ..self.options.clone() } }
    }
}

impl From<Order> for Msg {
    fn from(order: Order) -> Msg {
        Msg::Open(Box::new(order))
    }
}

impl Default for OrderOptions {
    fn default() -> OrderOptions {
        OrderOptions { plays: true, introduces: false, script: None, reply: None }
    }
}

impl OrderOptions {
    pub fn tell(&mut self, outcome: Outcome) {
        if let Some(reply) = self.reply.take() {
            reply(outcome);
        }
    }
}

impl fmt::Debug for OrderOptions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("OrderOptions")
    }
}

/// A cancellation token: only the latest ticket is wanted.
#[derive(Clone, Debug, Default)]
pub struct Ticket {
    number: u32,
    last: Rc<Cell<u32>>,
}

impl Ticket {
    /// Issues a ticket, which cancels all earlier ones.
    pub fn next(&self) -> Ticket {
        let number = self.last.get().wrapping_add(1);
        self.last.set(number);
        Ticket { number, last: self.last.clone() }
    }

    pub fn is_wanted(&self) -> bool {
        self.number == self.last.get()
    }

    /// A callback that updates the progress bar, and returns `false` once the ticket is cancelled.
    pub fn progress_callback(&self, doing: Label, on: &Callback<Msg>) -> ProgressCallback {
        let (ticket, on) = (self.clone(), on.clone());
        Rc::new(move |done, all| {
            let wanted = ticket.is_wanted();
            if wanted && all > 0 {
                on.emit(Msg::Progress(ticket.clone(), doing, (done, all)));
            }
            wanted
        })
    }
}

/// The asynchronous first step of an order. It may check its ticket to stop early.
#[derive(Clone)]
pub struct Fetch(Rc<dyn Fn(Ticket) -> Fetching>);

pub type Fetching = Pin<Box<dyn Future<Output = OrderResult>>>;

pub enum OrderResult {
    /// The order to continue with. It inherits the reply.
    Order(Order),
    Opened(Opened),
    /// Nothing to open, and the errors to show.
    Nothing(Vec<ScriptProblem>),
    /// The code that opens it could not be fetched.
    NotFetched,
}

impl Fetch {
    pub fn new(begin: impl Fn(Ticket) -> Fetching + 'static) -> Fetch {
        Fetch(Rc::new(begin))
    }

    pub fn begin(&self, ticket: Ticket) -> Fetching {
        (self.0)(ticket)
    }
}

impl fmt::Debug for Fetch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Fetch")
    }
}
