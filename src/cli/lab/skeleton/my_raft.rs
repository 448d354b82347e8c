//! A Raft server for `raftglass lab`. Figure 2 of the paper says what to write.
//!
//!     rustc -O --edition 2021 my_raft.rs && raftglass lab elections -- ./my_raft
//!
//! Each handler reads an event and fills in the answer:
//!
//!     event["args"]["term"].int()      also float(), bool(), text(), list() and is_null()
//!     answer.set("timer", 150)         calls timer() in 150 ms; replaces the running timer
//!     answer["save"].set("term", 1)    writes a value to the disk
//!     answer.set("index", 1)           tells the client where its command is in the log
//!     answer.set("reply", object! { "term": 1, "voteGranted": true })
//!     answer["send"].push(object! { "to": 2, "rpc": "RequestVote", "args": object! { "term": 1 } })
//!     answer["apply"].push(object! { "index": 1, "command": "x" })
//!
//! main() adds "term" and "leader" to every answer.
//!
//! docs/reference/lab-protocol.md of Raftglass has all events and answers. Print with eprintln!, not with println!.
//! A HashMap or HashSet iterates in a random order, so runs would not repeat: use a BTreeMap.

// Remove this line when the handlers are written.
#![allow(dead_code, unused_variables)]

use json::{object, Json};

#[derive(Default)]
struct Server {
    /// This server's number: 1, 2, 3, ...
    id: usize,
    /// The other servers.
    peers: Vec<usize>,
    /// Reported with every answer.
    current_term: usize,
    /// Reported with every answer.
    is_leader: bool,
}

impl Server {
    /// Called first, also after a crash. `event["disk"]["term"]` is a saved value, or null.
    fn start(&mut self, event: &Json, answer: &mut Json) {
        self.id = event["id"].int();
        self.peers = event["peers"].list().iter().map(Json::int).collect();
        // Each event has a new random number from 0 to 1.
        answer.set("timer", 250.0 + 250.0 * event["random"].float());
    }

    /// Called when it is time for an election, or for a leader's next heartbeat.
    fn timer(&mut self, event: &Json, answer: &mut Json) {}

    /// The server `event["from"]` has sent `event["rpc"]` with `event["args"]`.
    fn request(&mut self, event: &Json, answer: &mut Json) {
        answer.set("reply", object! {});
    }

    /// The server `event["from"]` has replied `event["reply"]` to this server's `event["rpc"]`
    /// with `event["args"]`.
    fn reply(&mut self, event: &Json, answer: &mut Json) {}

    /// Called on a leader to append `event["command"]` to its log. Set "index" to its index.
    fn command(&mut self, event: &Json, answer: &mut Json) {}
}

fn main() {
    let mut server = Server::default();
    for line in std::io::BufRead::lines(std::io::stdin().lock()) {
        let event = Json::parse(&line.expect("a line of input"));
        let mut answer = object! {};
        match event["event"].text() {
            "start" => server.start(&event, &mut answer),
            "timer" => server.timer(&event, &mut answer),
            "request" => server.request(&event, &mut answer),
            "reply" => server.reply(&event, &mut answer),
            "command" => server.command(&event, &mut answer),
            _ => {}
        }
        answer.set("term", server.current_term);
        answer.set("leader", server.is_leader);
        println!("{answer}");
    }
}

/// A small JSON reader and writer. Nothing below this line needs to change.
mod json {
    use std::collections::BTreeMap;
    use std::fmt::{self, Display, Write};
    use std::ops::{Index, IndexMut};

    #[derive(Clone, PartialEq, Debug)]
    pub enum Json {
        Null,
        Bool(bool),
        Number(f64),
        Text(String),
        List(Vec<Json>),
        Object(BTreeMap<String, Json>),
    }

    /// Builds an object. A value is a number, bool, string, Json, Vec<Json>, or an Option of those.
    macro_rules! object {
        ($($name:literal: $value:expr),* $(,)?) => {
            Json::Object([$(($name.to_string(), Json::from($value))),*].into())
        };
    }
    pub(crate) use object;

    /// Defines methods that return the content of a variant, and panic for the other variants.
    macro_rules! accessors {
        ($($name:ident -> $type:ty: $pattern:pat $(if $guard:expr)? => $content:expr;)*) => {$(
            #[track_caller]
            pub fn $name(&self) -> $type {
                match self {
                    $pattern $(if $guard)? => $content,
                    _ => panic!("{}() was called on {self}", stringify!($name)),
                }
            }
        )*};
    }

    impl Json {
        accessors! {
            int -> usize: Json::Number(number) if (0.0..=f64::MAX).contains(number) => *number as usize;
            float -> f64: Json::Number(number) => *number;
            bool -> bool: Json::Bool(flag) => *flag;
            text -> &str: Json::Text(text) => text;
            list -> &[Json]: Json::List(items) => items;
        }

        pub fn is_null(&self) -> bool {
            *self == Json::Null
        }

        /// Sets a field of an object. Null becomes an object first.
        #[track_caller]
        pub fn set(&mut self, name: &str, value: impl Into<Json>) {
            self[name] = value.into();
        }

        /// Appends to a list. Null becomes a list first.
        #[track_caller]
        pub fn push(&mut self, value: impl Into<Json>) {
            match self {
                Json::Null => *self = Json::List(vec![value.into()]),
                Json::List(items) => items.push(value.into()),
                _ => panic!("push() was called on {self}"),
            }
        }

        /// Parses valid JSON, such as a line from the lab.
        pub fn parse(text: &str) -> Json {
            Reader(text).value()
        }
    }

    /// Returns a field of an object, or null if it is missing.
    impl Index<&str> for Json {
        type Output = Json;

        fn index(&self, name: &str) -> &Json {
            match self {
                Json::Object(fields) => fields.get(name).unwrap_or(&Json::Null),
                _ => &Json::Null,
            }
        }
    }

    impl IndexMut<&str> for Json {
        fn index_mut(&mut self, name: &str) -> &mut Json {
            if self.is_null() {
                *self = object! {};
            }
            match self {
                Json::Object(fields) => fields.entry(name.to_string()).or_insert(Json::Null),
                _ => panic!("{self} is not an object"),
            }
        }
    }

    macro_rules! conversions {
        ($($($type:ty),+ => |$value:ident| $json:expr;)*) => {$($(
            impl From<$type> for Json {
                fn from($value: $type) -> Json {
                    $json
                }
            }
        )+)*};
    }

    conversions! {
        bool => |flag| Json::Bool(flag);
        i32, i64, u32, u64, usize, f64 => |number| Json::Number(number as f64);
        &str => |text| Json::Text(text.to_string());
        String => |text| Json::Text(text);
        &[Json] => |items| Json::List(items.to_vec());
        Vec<Json> => |items| Json::List(items);
    }

    impl<T: Clone + Into<Json>> From<&T> for Json {
        fn from(value: &T) -> Json {
            value.clone().into()
        }
    }

    impl<T: Into<Json>> From<Option<T>> for Json {
        fn from(value: Option<T>) -> Json {
            value.map_or(Json::Null, T::into)
        }
    }

    impl Display for Json {
        fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
            let comma = |position| if position > 0 { "," } else { "" };
            match self {
                Json::Null => out.write_str("null"),
                Json::Bool(flag) => write!(out, "{flag}"),
                Json::Number(number) => write!(out, "{number}"),
                Json::Text(text) => {
                    out.write_char('"')?;
                    for letter in text.chars() {
                        match letter {
                            '"' | '\\' => write!(out, "\\{letter}")?,
                            '\0'..='\x1f' => write!(out, "\\u{:04x}", letter as u32)?,
                            _ => out.write_char(letter)?,
                        }
                    }
                    out.write_char('"')
                }
                Json::List(items) => {
                    out.write_char('[')?;
                    for (position, item) in items.iter().enumerate() {
                        write!(out, "{}{item}", comma(position))?;
                    }
                    out.write_char(']')
                }
                Json::Object(fields) => {
                    out.write_char('{')?;
                    for (position, (name, value)) in fields.iter().enumerate() {
                        write!(out, "{}{}:{value}", comma(position), Json::from(name))?;
                    }
                    out.write_char('}')
                }
            }
        }
    }

    /// The input that is not parsed yet.
    struct Reader<'a>(&'a str);

    impl<'a> Reader<'a> {
        fn take(&mut self, bytes: usize) -> &'a str {
            let (taken, rest) = self.0.split_at(bytes);
            self.0 = rest;
            taken
        }

        /// Skips white space and separators, and then `token` if it is next.
        fn accept(&mut self, token: &str) -> bool {
            self.0 = self.0.trim_start_matches([' ', '\t', '\r', ',', ':']);
            self.0
                .strip_prefix(token)
                .map(|rest| self.0 = rest)
                .is_some()
        }

        fn value(&mut self) -> Json {
            if self.accept("{") {
                let mut object = object! {};
                while !self.accept("}") {
                    object.set(self.value().text(), self.value());
                }
                object
            } else if self.accept("[") {
                let mut items = Vec::new();
                while !self.accept("]") {
                    items.push(self.value());
                }
                Json::List(items)
            } else if self.accept("\"") {
                Json::Text(self.text())
            } else {
                let end = self.0.find([',', ']', '}']).unwrap_or(self.0.len());
                match self.take(end).trim() {
                    "null" => Json::Null,
                    "true" => Json::Bool(true),
                    "false" => Json::Bool(false),
                    number => Json::Number(number.parse().expect("a JSON value")),
                }
            }
        }

        /// Reads the rest of a string. Its escapes are UTF-16 code units.
        fn text(&mut self) -> String {
            let mut units = Vec::new();
            loop {
                let end = self.0.find(['"', '\\']).expect("the end of a string");
                units.extend(self.take(end).encode_utf16());
                if self.take(1) == "\"" {
                    return String::from_utf16_lossy(&units);
                }
                units.push(match self.take(1).as_bytes()[0] {
                    b'u' => u16::from_str_radix(self.take(4), 16).expect("four hex digits"),
                    b'b' => 8,
                    b't' => 9,
                    b'n' => 10,
                    b'f' => 12,
                    b'r' => 13,
                    other => other.into(),
                });
            }
        }
    }
}
