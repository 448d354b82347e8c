//! Tokenizes the English or Chinese text of a question, and extracts servers, entries, logs and numbers from
//! it.

use raftglass_practice::{Scene, ServerInScene};
use raftglass_raft::{EntryId, Index, ServerId, ServerSet, Term};
use raftglass_text::exam_solver as messages;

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

/// Returns the last sentence that ends in a question mark, or else the last sentence.
pub(super) fn question_sentence(text: &str) -> &str {
    let sentences = || {
        text.split_inclusive(['.', '?', '!', '。', '？', '！']).filter(|sentence| !sentence.trim().is_empty())
    };
    let asks = sentences().rfind(|sentence| sentence.ends_with(['?', '？']));
    asks.or_else(|| sentences().next_back()).unwrap_or(text)
}

/// Returns whether `text` is a yes/no question: “Can S2 win?”, “If S1 crashes, could S2 win?”, “True or
/// false: …”.
pub(super) fn is_yes_no_question(text: &str) -> bool {
    const AUXILIARIES: [&str; 19] = [
        "can", "could", "is", "are", "was", "will", "would", "does", "do", "did", "has", "have", "may",
        "might", "should", "must", "能否", "是否", "可否",
    ];
    const QUESTION_WORDS: [&str; 8] = ["which", "who", "what", "how", "when", "list", "哪", "多少"];
    if contains_any(text, &["true or false", "yes or no", "对还是错"]) {
        return true;
    }
    let asked = question_sentence(text);
    let first = |clause: &str| match tokenize(clause).into_iter().next() {
        Some(Token::Word(word)) => word,
        _ => String::new(),
    };
    let clauses: Vec<String> = asked.split([',', '，', ':', '：']).map(first).collect();
    let begins = |words: &[&str]| clauses.iter().any(|word| words.contains(&&**word));
    (begins(&AUXILIARIES) || contains_any(asked, &["吗", "是否", "能否"]))
        && !begins(&QUESTION_WORDS)
        && !contains_any(asked, &["哪", "多少"])
}

/// Returns whether `text` asks for a number of servers.
pub(super) fn asks_for_server_count(text: &str) -> bool {
    contains_any(text, &["how many servers", "number of servers", "多少台服务器"])
}

/// Returns whether `text` asks what can be committed: “Which entries can be committed?”, “Could entry 3 be
/// committed?”.
pub(super) fn asks_for_possible_commit(text: &str) -> bool {
    let asked = question_sentence(text);
    contains_any(asked, &["be committed"])
        && contains_any(asked, &["can ", "can't ", "cannot ", "could ", "may ", "might "])
        || contains_any(asked, &["可以提交", "能提交", "可以被提交", "能被提交"])
}

/// Returns all numbers in `text`, in order.
pub(super) fn all_numbers(text: &str) -> Vec<u64> {
    numbers(&tokenize(text))
}

fn numbers(tokens: &[Token]) -> Vec<u64> {
    let number = |token: &Token| if let Token::Number(number) = token { Some(*number) } else { None };
    tokens.iter().filter_map(number).collect()
}

/// Returns the number in `text` if there is exactly one.
pub(super) fn single_number(text: &str) -> Option<u64> {
    if let [number] = numbers(&tokenize(text))[..] { Some(number) } else { None }
}

/// Returns the first number after one of `words`, as in `prevLogIndex: 2` or `term=3`.
pub(super) fn number_after(text: &str, words: &[&str]) -> Option<u64> {
    numbers_after(text, words)?.first().copied()
}

/// Returns the numbers between one of the keywords `words` and the next word, as in `entries [3, 3]`, or
/// `None` if no keyword is followed by a number.
pub(super) fn numbers_after(text: &str, words: &[&str]) -> Option<Vec<u64>> {
    let tokens = tokenize(text);
    // Chinese has no spaces between words, so match by suffix.
    let is_keyword =
        |word: &str| words.iter().any(|one| word == *one || !one.is_ascii() && word.ends_with(one));
    let is_keyword_token = |token: &Token| matches!(token, Token::Word(word) if is_keyword(word));
    let numbers_following = |position: usize| {
        let rest = tokens.get(position + 1..).unwrap_or_default();
        let length = rest.iter().take_while(|token| !matches!(token, Token::Word(_))).count();
        Some(numbers(&rest[..length])).filter(|numbers| !numbers.is_empty())
    };
    (0..tokens.len())
        .filter(|position| tokens.get(*position).is_some_and(is_keyword_token))
        .find_map(numbers_following)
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
                return log.is_empty().then_some(log);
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

    /// Adds the unknown servers that `text` mentions by names of the form S1, S2 and so on.
    pub(super) fn add_mentioned(&mut self, text: &str) {
        for token in tokenize(text) {
            let Token::Word(word) = token else { continue };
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
                |server| if Some(server) == last { messages::SENDER.say() } else { self.name_of(server) };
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

    fn lookup(&self, name: &str) -> Option<ServerId> {
        let position = self.all.iter().position(|known| normalize_name(known) == normalize_name(name))?;
        ServerId::new(u8::try_from(position + 1).ok()?)
    }

    /// Parses a text that consists only of a set of servers, such as `S1 and S3`, `none` or `all`. Returns
    /// `None` for any other text.
    pub(super) fn parse_set(&self, text: &str) -> Option<ServerSet> {
        const FILLER_WORDS: [&str; 14] = [
            "and", "or", "only", "just", "both", "either", "server", "servers", "node", "nodes", "the", "和",
            "或", "与",
        ];
        const NONE_WORDS: [&str; 8] =
            ["none", "nobody", "no", "neither", "无", "没有", "都不能", "没有服务器"];
        const ALL: [&str; 6] = ["all", "any", "every", "everybody", "全部", "所有"];
        let mut servers = ServerSet::EMPTY;
        let mut named = false;
        for token in tokenize(text) {
            let name = match &token {
                Token::Symbol(_) => continue,
                Token::Number(number) => number.to_string(),
                Token::Word(word) => word.clone(),
            };
            if let Some(server) = self.lookup(&name) {
                servers.insert(server);
            } else if NONE_WORDS.contains(&&*name) {
                return Some(ServerSet::EMPTY);
            } else if ALL.contains(&&*name) {
                return Some(ServerSet::up_to(u8::try_from(self.shown).unwrap_or(u8::MAX)));
            } else if FILLER_WORDS.contains(&&*name) {
                continue;
            } else {
                return None;
            }
            named = true;
        }
        named.then_some(servers)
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

/// Returns the log entry that `text` names by index and term, or by index alone. Returns `None` if no server
/// has it or the reference is ambiguous.
pub(super) fn parse_entry(text: &str, scene: &Scene) -> Option<EntryId> {
    const INDEX: [&str; 6] = ["entry", "entries", "index", "条目", "索引", "日志"];
    // Use only the sentence with the index, because another may mention the leader's term.
    let sentence = |text: &&str| numbers_after(text, &INDEX).is_some();
    let text = text.split(['.', '。', '?', '？']).find(sentence).unwrap_or(text);
    let exists = |entry: &EntryId| scene.servers.iter().any(|server| server.has(*entry));
    let id = |index: u64, term: u64| EntryId { index: Index(index), term: Term(term) };
    let named = numbers_after(text, &INDEX).unwrap_or_else(|| numbers(&tokenize(text)));
    if let (&[index], Some(term)) = (&named[..], number_after(text, &["term", "任期"])) {
        return Some(id(index, term)).filter(exists);
    }
    match named.as_slice() {
        // Index and term in either order, possibly followed by a command.
        [one, other, ..] => {
            let both: Vec<EntryId> =
                [id(*one, *other), id(*other, *one)].into_iter().filter(exists).collect();
            both.first().copied().filter(|first| both.iter().all(|entry| entry == first))
        }
        [index] => entry_at(*index, scene),
        [] => None,
    }
}

/// Returns the leader's entry at `index`, or else the entry on which all logs that reach `index` agree.
/// Returns `None` if they differ or none is that long.
fn entry_at(index: u64, scene: &Scene) -> Option<EntryId> {
    let in_log = |server: &ServerInScene| server.entries().find(|entry| entry.index == Index(index));
    let leader = scene.servers.iter().filter(|server| server.leads).max_by_key(|server| server.term);
    if let Some(entry) = leader.and_then(in_log) {
        return Some(entry);
    }
    let mut entries = scene.servers.iter().filter_map(in_log);
    let first = entries.next()?;
    entries.all(|entry| entry == first).then_some(first)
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
    fn parses_numbers_logs_and_yes_no_questions() {
        let text = "S2 receives AppendEntries(term=3, prevLogIndex: 2, prevLogTerm 1, entries [3, 3], leaderCommit 2)";
        assert_eq!(number_after(text, &["term"]), Some(3));
        assert_eq!(numbers_after(text, &["entries"]), Some(vec![3, 3]));
        assert_eq!(number_after(text, &["leadercommit"]), Some(2));
        assert_eq!((single_number("2 times"), single_number("2 or 3")), (Some(2), None));
        assert_eq!(parse_log_text("[1, 1, 2]"), Some([1, 1, 2].map(Term).to_vec()));
        assert_eq!(
            (parse_log_text("1 - 2"), parse_log_text("S1")),
            (Some([1, 0, 2].map(Term).to_vec()), None)
        );
        for text in [
            "The leader crashed. Could (a) win?",
            "If S1 stops, can S2 lead?",
            "True or false: S1 leads.",
            "S2 能否当选？",
        ] {
            assert!(is_yes_no_question(text), "{text}");
        }
        for text in
            ["Which of them can win?", "Can it win? If yes, who votes for it?", "S1 can win.", "谁能当选？"]
        {
            assert!(!is_yes_no_question(text), "{text}");
        }
        assert_eq!(
            [yes_or_no("Yes, it can"), yes_or_no("不能"), yes_or_no("S1")],
            [Some(true), Some(false), None]
        );
    }
}
