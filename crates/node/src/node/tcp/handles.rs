//! Serves a TCP server's handles beside its TCP clients.

use super::event::PendingRequest;
use super::failure::Failure;
use super::service::TextService;
use super::service_adapter::{Applied, ServiceAdapter};
use super::transport::TcpTransport;
use crate::handle::Wait;
use crate::handle::driver::{Driver, Ticket, TicketReply};
use crate::handle::shared::Shutdown;
use crate::node::{Node, Outcome, Replicated, Reply, StateMachine};
use crate::runtime::MAX_SLEEP;
use crate::runtime::host::Host;
use std::fmt::Display;
use std::time::Duration;

pub(super) type TcpNode<S> = Node<Host<TcpTransport>, ServiceAdapter<S>, Requester>;

/// The sender of a request.
pub(super) enum Requester {
    Client(PendingRequest),
    Handle(Ticket),
}

impl From<PendingRequest> for Requester {
    fn from(client: PendingRequest) -> Requester {
        Requester::Client(client)
    }
}

impl From<Ticket> for Requester {
    fn from(ticket: Ticket) -> Requester {
        Requester::Handle(ticket)
    }
}

/// The methods of a [`Driver`], for an event loop that does not know the type of the state machine.
pub(super) trait Handles<S: TextService> {
    fn poll(&mut self) -> Option<Shutdown>;
    fn max_sleep(&self) -> Duration;
    fn set_membership(&mut self, wait: Option<Wait>);
    fn complete(&mut self, node: &TcpNode<S>, replies: Vec<TicketReply<S::Answer>>, turn_time: Duration);
    fn submit(&mut self, node: &mut TcpNode<S>);
    fn advance_stop(&mut self, is_leader: bool) -> Option<Duration>;
    fn delays_stop(&self) -> bool;
    fn close(&self, failure: &Failure);
}

/// Stands in for the driver of a server that has no handle.
pub(super) struct NoHandles;

impl<S: TextService> Handles<S> for NoHandles {
    fn poll(&mut self) -> Option<Shutdown> {
        None
    }

    fn max_sleep(&self) -> Duration {
        MAX_SLEEP
    }

    fn set_membership(&mut self, _: Option<Wait>) {}

    fn complete(&mut self, _: &TcpNode<S>, _: Vec<TicketReply<S::Answer>>, _: Duration) {}

    fn submit(&mut self, _: &mut TcpNode<S>) {}

    fn advance_stop(&mut self, _: bool) -> Option<Duration> {
        None
    }

    fn delays_stop(&self) -> bool {
        false
    }

    fn close(&self, _: &Failure) {}
}

impl<M: StateMachine<Answer: Display>> Handles<Replicated<M>> for Driver<M> {
    fn poll(&mut self) -> Option<Shutdown> {
        Driver::poll(self)
    }

    fn max_sleep(&self) -> Duration {
        Driver::max_sleep(self)
    }

    fn set_membership(&mut self, wait: Option<Wait>) {
        Driver::set_membership(self, wait);
    }

    fn complete(
        &mut self,
        node: &TcpNode<Replicated<M>>,
        replies: Vec<TicketReply<Outcome<M::Answer>>>,
        turn_time: Duration,
    ) {
        Driver::complete(self, node, node.service().service.machine(), replies, turn_time);
    }

    fn submit(&mut self, node: &mut TcpNode<Replicated<M>>) {
        Driver::submit(self, node);
    }

    fn advance_stop(&mut self, is_leader: bool) -> Option<Duration> {
        Driver::advance_stop(self, is_leader)
    }

    fn delays_stop(&self) -> bool {
        Driver::delays_stop(self)
    }

    fn close(&self, failure: &Failure) {
        Driver::close(self, &stop_result(failure));
    }
}

/// Converts the reason for a server's stop to the form that a [`Driver`] takes.
pub(super) fn stop_result(failure: &Failure) -> Result<(), String> {
    match failure {
        Failure::Stopped => Ok(()),
        failure => Err(failure.to_string()),
    }
}

/// Converts the node's reply to the form that a [`Driver`] takes.
pub(super) fn for_driver<A>(reply: Reply<Applied<A>>) -> Reply<Result<A, String>> {
    match reply {
        Reply::Done(Applied::Answer(answer)) => Reply::Done(Ok(answer)),
        Reply::Done(Applied::Name | Applied::Interrupted) => Reply::Done(Err("the server stopped".into())),
        Reply::Read => Reply::Read,
        Reply::Redirect(leader) => Reply::Redirect(leader),
        Reply::Busy => Reply::Busy,
        Reply::TooLarge(too_large) => Reply::TooLarge(too_large),
    }
}
