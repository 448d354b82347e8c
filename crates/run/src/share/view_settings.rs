//! The view settings stored in a shared run.

use raftglass_raft::ServerId;
use raftglass_sim::MessageId;
use std::fmt;

/// The view settings of a shared run: selection, panels and playback state. The page that opens the run
/// chooses any that are unset.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct View {
    /// The server or message selected for inspection.
    pub selected: Option<Selected>,
    /// Name of the active panel. Used by older links, from before the page had two panel areas.
    pub tab: Option<String>,
    /// The panel layout, encoded with the characters `a`–`z`, `0`–`9`, `-`, `,`, `;` and `*`.
    pub panels: Option<String>,
    /// Playback speed, in millionths of real time.
    pub speed: Option<u32>,
    /// Whether playback was running.
    pub playing: bool,
    /// Number of actions applied at the viewed position, unless that is the end of the run. Needed because
    /// several actions can share one position.
    pub done: Option<usize>,
}

/// An object selected for inspection.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Selected {
    /// A server.
    Server(ServerId),
    /// A message in flight.
    Message(MessageId),
}

impl View {
    /// Parses space-separated settings, ignoring unknown ones. Returns `None` if a known setting has an
    /// invalid value.
    pub(super) fn parse(settings: &str) -> Option<View> {
        let mut view = View::default();
        for setting in settings.split(' ').filter(|setting| !setting.is_empty()) {
            match setting.split_once('=').unwrap_or((setting, "")) {
                ("selected", selected) => view.selected = Some(Selected::parse(selected)?),
                ("tab", tab) => view.tab = Some(valid_token(tab)?.to_owned()),
                ("panels", panels) => view.panels = Some(valid_token(panels)?.to_owned()),
                ("speed", speed) => view.speed = Some(speed.parse().ok()?),
                ("playing", "") => view.playing = true,
                ("done", done) => view.done = Some(done.parse().ok()?),
                _ => {}
            }
        }
        Some(view)
    }
}

fn valid_token(text: &str) -> Option<&str> {
    let is_allowed = |byte: u8| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b',' | b';' | b'*');
    Some(text).filter(|text| !text.is_empty() && text.bytes().all(is_allowed))
}

impl fmt::Display for View {
    /// Writes each setting that is present with a leading space, such as ` selected=S2` or ` playing`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.selected {
            Some(Selected::Server(server)) => write!(f, " selected={server}")?,
            Some(Selected::Message(message)) => write!(f, " selected={message}")?,
            None => {}
        }
        if let Some(tab) = self.tab.as_deref().and_then(valid_token) {
            write!(f, " tab={tab}")?;
        }
        if let Some(panels) = self.panels.as_deref().and_then(valid_token) {
            write!(f, " panels={panels}")?;
        }
        if let Some(speed) = self.speed {
            write!(f, " speed={speed}")?;
        }
        if self.playing {
            f.write_str(" playing")?;
        }
        self.done.map_or(Ok(()), |done| write!(f, " done={done}"))
    }
}

impl Selected {
    fn parse(text: &str) -> Option<Selected> {
        if let Some(message) = text.strip_prefix('m') {
            return message.parse().ok().map(|number| Selected::Message(MessageId(number)));
        }
        ServerId::new(text.strip_prefix('S')?.parse().ok()?).map(Selected::Server)
    }
}
