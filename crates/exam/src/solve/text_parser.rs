//! Tokenizes the English or Chinese text of a question, and extracts servers, logs and numbers from it.

use raftglass_raft::{ServerId, ServerSet, Term};
use raftglass_text::learn::exam_solver as messages;

/// Mapping between server IDs and the names that the question's author uses.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct ServerNames {
    all: Vec<String>,
    /// Number of servers whose state is given. The remaining ones are only mentioned.
    shown: usize,
}

#[derive(Clone, PartialEq, Eq, Debug)]
enum Token {
    /// A lowercase run of alphanumeric characters that starts with a letter and is either all ASCII or all
    /// non-ASCII.
    Word(String),
    Number(u64),
    Symbol(char),
}

fn tokenize(text: &str) -> Vec<Token> {
    let mut tokens: Vec<Token> = Vec::new();
    let mut last = ' ';
    for c in text.chars().flat_map(char::to_lowercase) {
        let joins = last.is_alphanumeric() && last.is_ascii() == c.is_ascii();
        match (c.to_digit(10), tokens.last_mut()) {
            (Some(digit), Some(Token::Number(number))) if joins => {
                *number = number.saturating_mul(10).saturating_add(digit.into());
            }
            (_, Some(Token::Word(word))) if joins && c.is_alphanumeric() => word.push(c),
            (Some(digit), _) => tokens.push(Token::Number(digit.into())),
            _ if c.is_alphanumeric() => tokens.push(Token::Word(c.into())),
            _ if c.is_whitespace() => {}
            _ => tokens.push(Token::Symbol(c)),
        }
        last = c;
    }
    tokens
}

/// Returns whether `text` contains any of `words` as a substring, ignoring the case of `text`. `words` must
/// be lowercase.
pub(super) fn contains_any(text: &str, words: &[&str]) -> bool {
    let text = text.to_lowercase();
    words.iter().any(|word| text.contains(word))
}

/// Interprets the first word of `text` as yes (`true`) or no (`false`), in English or Chinese. Returns `None`
/// for any other word.
pub(super) fn yes_or_no(text: &str) -> Option<bool> {
    const YES: [&str; 8] = ["yes", "true", "possible", "correct", "是", "能", "可能", "正确"];
    const NO: [&str; 9] = ["no", "false", "impossible", "wrong", "incorrect", "否", "不能", "不可能", "错误"];
    match tokenize(text).into_iter().find(|token| !matches!(token, Token::Symbol(_)))? {
        Token::Word(word) if YES.contains(&&*word) => Some(true),
        Token::Word(word) if NO.contains(&&*word) => Some(false),
        _ => None,
    }
}

/// Returns whether `text` is a single word, apart from punctuation.
pub(super) fn is_one_word(text: &str) -> bool {
    tokenize(text).iter().filter(|token| !matches!(token, Token::Symbol(_))).count() == 1
}

/// Returns whether every word of `text` is one of `words`, which must be lowercase.
pub(super) fn has_only(text: &str, words: &[&str]) -> bool {
    tokenize(text).iter().all(|token| !matches!(token, Token::Word(word) if !words.contains(&&**word)))
}

/// Returns whether `text` asks what can be committed: “Which entries can be committed?”, “Could entry 3 be
/// committed?”.
pub(super) fn asks_for_possible_commit(text: &str) -> bool {
    contains_any(text, &["be committed"])
        && !contains_any(text, &["still", "future", "ever", "eventually"])
        && contains_any(text, &["can ", "can't ", "cannot ", "could ", "may ", "might "])
        || contains_any(text, &["可以提交", "能提交", "可以被提交", "能被提交"])
}

/// Returns all numbers in `text`, in order.
pub(super) fn all_numbers(text: &str) -> Vec<u64> {
    let number = |token| if let Token::Number(number) = token { Some(number) } else { None };
    tokenize(text).into_iter().filter_map(number).collect()
}

/// Parses a text that consists only of a log's terms, such as `1 1 2` or `[1, 1, 2]`, or returns `None`. A
/// missing entry, written as a dash, becomes term 0.
pub(super) fn parse_log_text(text: &str) -> Option<Vec<Term>> {
    let mut log = Vec::new();
    for token in tokenize(text) {
        match token {
            Token::Number(term) => log.push(Term(term)),
            Token::Symbol('-' | '_' | '–' | '—' | '·') => log.push(Term(0)),
            Token::Symbol(_) => {}
            // An empty log, written as a word.
            Token::Word(word) if ["empty", "none", "无", "空"].contains(&&*word) => {
                return (all_numbers(text).is_empty() && has_only(text, &[&word, "log"])).then_some(log);
            }
            Token::Word(_) => return None,
        }
    }
    (!log.is_empty()).then_some(log)
}

impl ServerNames {
    /// Adds the name of a server whose state the question gives. Returns `false` if the name is already in
    /// use.
    pub(super) fn add(&mut self, name: &str) -> bool {
        let is_new = self.all.iter().all(|known| normalize_name(known) != normalize_name(name));
        self.all.push(name.to_owned());
        self.shown = self.all.len();
        is_new
    }

    /// Adds the unknown servers that `text` mentions by names of the form S1, S2 and so on, or as in
    /// `candidateId 3`.
    pub(super) fn add_mentioned(&mut self, text: &str) {
        let mut follows_id = false;
        for token in tokenize(text) {
            let word = match token {
                Token::Word(word) => word,
                Token::Number(number) if follows_id => format!("s{number}"),
                _ => continue,
            };
            follows_id = ["candidateid", "leaderid"].contains(&&*word);
            let is_server = word.strip_prefix('s').is_some_and(|number| number.parse::<u8>().is_ok());
            if is_server && self.lookup(&word).is_none() {
                self.all.push(word.to_uppercase());
            }
        }
    }

    /// Adds the name of a server whose state the question does not give, unless the name is blank or already
    /// known.
    pub(super) fn add_if_unknown(&mut self, name: &str) {
        if !name.trim().is_empty() && self.lookup(name).is_none() {
            self.all.push(name.trim().to_owned());
        }
    }

    /// Returns the IDs of all named servers.
    pub(super) fn all(&self) -> impl Iterator<Item = ServerId> {
        (1..).zip(&self.all).filter_map(|(number, _)| ServerId::new(number))
    }

    /// Returns the author's name for a server, or an empty string if it has none.
    pub(super) fn name_of(&self, server: ServerId) -> &str {
        self.all.get(server.position()).map_or("", String::as_str)
    }

    /// Replaces the server names S1, S2 and so on in generated text with the author's names.
    pub(super) fn substitute(&self, text: &str) -> String {
        let mut output = String::new();
        let mut rest = text;
        let last = ServerId::new(ServerId::MAX);
        while let Some(at) = rest.find('S') {
            let (before, from) = rest.split_at(at);
            output.push_str(before);
            let digits = from.bytes().skip(1).take_while(u8::is_ascii_digit).count();
            let (word, tail) = from.split_at(1 + digits);
            let server = word.get(1..).and_then(|number| number.parse().ok()).and_then(ServerId::new);
            let is_word = !before.ends_with(|c: char| c.is_ascii_alphanumeric());
            // The highest ID stands for the unnamed sender of a message.
            let named =
                |server| if Some(server) == last { messages::SENDER.as_str() } else { self.name_of(server) };
            output.push_str(
                server.filter(|_| is_word).map(named).filter(|name| !name.is_empty()).unwrap_or(word),
            );
            rest = tail;
        }
        output + rest
    }

    /// Returns the servers named in `text`, in order of occurrence.
    pub(super) fn find(&self, text: &str) -> Vec<ServerId> {
        let tokens = tokenize(text);
        let mut found = Vec::new();
        let mut position = 0;
        while let Some(token) = tokens.get(position) {
            let next = match tokens.get(position + 1) {
                Some(Token::Number(number)) => number.to_string(),
                _ => String::new(),
            };
            let server = match token {
                // “a” is a name only where it cannot be the article.
                Token::Word(word) if word == "a" && !is_label(&tokens, position) => None,
                Token::Word(word) => self
                    .lookup(word)
                    .or_else(|| self.lookup(&format!("{word}{next}")).filter(|_| !next.is_empty())),
                _ => None,
            };
            found.extend(server);
            position += 1;
        }
        found
    }

    /// Returns the server with this name, in any of the spellings of [`normalize_name`].
    pub(super) fn lookup(&self, name: &str) -> Option<ServerId> {
        let position = self.all.iter().position(|known| normalize_name(known) == normalize_name(name))?;
        ServerId::new(u8::try_from(position + 1).ok()?)
    }

    /// Parses a text that consists only of a set of servers, such as `S1 and S3`, `none` or `all`. Returns
    /// `None` for any other text.
    pub(super) fn parse_set(&self, text: &str) -> Option<ServerSet> {
        const FILLER_WORDS: [&str; 19] = [
            "of", "them", "these", "above", "one", "and", "or", "only", "just", "both", "either", "server",
            "servers", "node", "nodes", "the", "和", "或", "与",
        ];
        const NONE_WORDS: [&str; 8] =
            ["none", "nobody", "no", "neither", "无", "没有", "都不能", "没有服务器"];
        const ALL: [&str; 6] = ["all", "any", "every", "everybody", "全部", "所有"];
        let mut servers = ServerSet::EMPTY;
        let mut quantified = None;
        for token in tokenize(text) {
            let name = match &token {
                // A range, as in “S1-S3”.
                Token::Symbol('-' | '–' | '…' | '~') if !servers.is_empty() => return None,
                Token::Symbol(_) => continue,
                Token::Number(number) => number.to_string(),
                Token::Word(word) => word.clone(),
            };
            if let Some(server) = self.lookup(&name) {
                servers.insert(server);
            } else if NONE_WORDS.contains(&&*name) {
                quantified = Some(ServerSet::EMPTY);
            } else if ALL.contains(&&*name) && quantified.is_none() {
                quantified = Some(ServerSet::up_to(u8::try_from(self.shown).unwrap_or(u8::MAX)));
            } else if !FILLER_WORDS.contains(&&*name) {
                return None;
            }
        }
        // “One of S1 and S2” and “none of S1 and S2” are not sets.
        let has_of = tokenize(text).contains(&Token::Word("of".to_owned()));
        if servers.is_empty() { quantified } else { (quantified.is_none() && !has_of).then_some(servers) }
    }
}

/// Returns whether the token at `position` is the only one or follows an opening parenthesis, as in “(a)”.
fn is_label(tokens: &[Token], position: usize) -> bool {
    tokens.len() == 1
        || position.checked_sub(1).and_then(|before| tokens.get(before)) == Some(&Token::Symbol('('))
}

/// Normalizes a server name, so that `S1`, `s1`, `server 1` and `1` are equal.
fn normalize_name(name: &str) -> String {
    const PREFIXES: [&str; 7] = ["server", "node", "replica", "peer", "s", "n", "服务器"];
    let name: String = name.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).collect();
    let number = name.trim_start_matches(|c: char| !c.is_ascii_digit());
    let word = name.strip_suffix(number).unwrap_or_default();
    if !number.is_empty() && PREFIXES.contains(&word) { number.to_owned() } else { name }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(all: &[&str]) -> ServerNames {
        let mut names = ServerNames::default();
        assert!(all.iter().all(|name| names.add(name)));
        names
    }

    fn servers(numbers: &[u8]) -> ServerSet {
        numbers.iter().filter_map(|number| ServerId::new(*number)).collect()
    }

    #[test]
    fn recognizes_common_server_names() {
        let usual = names(&["S1", "S2", "S3"]);
        for text in
            ["S1 and S3", "s1, s3", "server 1 and server 3", "1, 3", "{S1, S3}", "S1 和 S3", "only S1 or S3"]
        {
            assert_eq!(usual.parse_set(text), Some(servers(&[1, 3])), "{text}");
        }
        assert_eq!(usual.parse_set("none of them"), Some(ServerSet::EMPTY));
        assert_eq!(usual.parse_set("S1, because it is longer"), None);
        assert_eq!(
            usual.find("If server 2 stops, can S3 lead?"),
            [2, 3].map(|number| ServerId::new(number).unwrap())
        );
        let letters = names(&["leader", "a", "b"]);
        assert_eq!(letters.parse_set("(a)"), Some(servers(&[2])));
        assert_eq!(letters.find("Can (a) get a majority?"), [ServerId::new(2).unwrap()]);
        assert_eq!(letters.substitute("S2 refuses; §5. S3's log. S99"), "a refuses; §5. b's log. S99");
    }

    #[test]
    fn parses_logs_and_yes_or_no() {
        assert_eq!(parse_log_text("[1, 1, 2]"), Some([1, 1, 2].map(Term).to_vec()));
        assert_eq!(
            (parse_log_text("1 - 2"), parse_log_text("S1")),
            (Some([1, 0, 2].map(Term).to_vec()), None)
        );
        assert_eq!(
            [yes_or_no("Yes, it can"), yes_or_no("不能"), yes_or_no("S1")],
            [Some(true), Some(false), None]
        );
    }
}
