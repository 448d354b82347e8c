//! The answer of a run's tools to an event.

/// What the open run has to do after it has passed an event to its tools.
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
