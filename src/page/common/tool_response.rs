//! The answer of a run's tools to an event.

/// The open run's next action after its tools have received an event.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Response {
    /// Proceed as without the tools.
    Proceed,
    /// Skip the default action, because a tool has done what the event announced.
    Handled,
    /// Render again, because a message has changed something.
    Changed,
    /// Stop stepping, because a script waits for the user.
    AwaitsUser,
    /// Keep the typed text, which is a script line that has failed.
    LineFailed,
}

impl Response {
    pub fn handled_if(is_handled: bool) -> Response {
        if is_handled { Response::Handled } else { Response::Proceed }
    }
}
