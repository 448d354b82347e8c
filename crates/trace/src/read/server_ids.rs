//! Maps the names of servers in a trace to IDs.

use crate::file_formats::json::Json;
use raftglass_raft::{ServerId, ServerSet};
use std::borrow::Cow;
use std::collections::BTreeMap;

#[derive(Default)]
pub(crate) struct ServerIds {
    /// Names of the servers that the trace identifies by text, or by a number whose ID is too large or taken.
    pub(crate) names: BTreeMap<ServerId, String>,
    /// The servers that have got an ID.
    servers: ServerSet,
    /// Whether a server has got no ID, because all were taken.
    pub(crate) has_too_many_servers: bool,
}

impl ServerIds {
    /// Returns the ID for a server's name in the trace. A small number `n` becomes ID `n + 1`, unless another
    /// server has that ID. Other names get the highest free ID. Returns `None` if `name` is neither text nor a
    /// number, or no ID is left.
    pub(crate) fn server_id(&mut self, name: &Json<'_>) -> Option<ServerId> {
        if let Some(server) = self.known_server(name) {
            self.servers.insert(server);
            return Some(server);
        }
        let text = server_name(name)?.into_owned();
        let free = (1..=ServerId::MAX).rev().filter_map(ServerId::new).find(|id| !self.servers.contains(*id));
        self.has_too_many_servers |= free.is_none();
        let server = free?;
        self.servers.insert(server);
        self.names.insert(server, text);
        Some(server)
    }

    /// Returns the ID of a server that has a small number, or a name that already has an ID.
    pub(crate) fn known_server(&self, name: &Json<'_>) -> Option<ServerId> {
        let text = &*server_name(name)?;
        // The lab's network writes "2", or "server-0-2" if there are groups.
        let number = text.strip_prefix("server-").and_then(|rest| rest.rsplit('-').next()).unwrap_or(text);
        let numbered = number.parse().ok().and_then(|number: u8| ServerId::new(number.checked_add(1)?));
        let numbered = numbered.filter(|id| !self.names.contains_key(id));
        numbered.or_else(|| self.names.iter().find(|(_, name)| *name == text).map(|(known, _)| *known))
    }
}

/// Returns the text that names a server, with an integer in its shortest form.
fn server_name<'a>(name: &'a Json<'_>) -> Option<Cow<'a, str>> {
    name.as_i64().map(|number| Cow::Owned(number.to_string())).or_else(|| name.as_str().map(Cow::Borrowed))
}

/// The form of a server name, used to detect incompatible naming schemes: a number up to 63, or a name
/// reduced to its punctuation. A hyphen before a letter, as in `us-east`, is part of a word.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum NameStyle {
    Number,
    Name(String),
}

impl NameStyle {
    pub(crate) fn of(server: &Json<'_>) -> Option<NameStyle> {
        let punctuation = |text: &str| {
            let joins_words = |offset: usize| {
                text[offset..].starts_with(['-', '_']) && text[offset + 1..].starts_with(char::is_alphabetic)
            };
            let marks =
                text.char_indices().filter(|(offset, mark)| !mark.is_alphanumeric() && !joins_words(*offset));
            marks.map(|(_, mark)| mark).collect()
        };
        Some(match server.as_i64() {
            Some(0..=63) => NameStyle::Number,
            Some(_) => NameStyle::Name(String::new()),
            None => NameStyle::Name(punctuation(server.as_str()?)),
        })
    }
}
