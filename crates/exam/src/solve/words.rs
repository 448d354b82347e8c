//! The tokenizer for a question's text: finds servers, entries, logs and numbers, in their order.

use raftglass_practice::{Scene, ServerInScene};
use raftglass_raft::{EntryId, Index, ServerId, ServerSet, Term};
use raftglass_text::solving as messages;

/// The servers under the names that their author has given them.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Names {
    all: Vec<String>,
    /// So many are shown; the others are only spoken of.
    shown: usize,
}

#[derive(Clone, PartialEq, Eq, Debug)]
enum Token {
    /// Letters of one script, in lower case, perhaps with digits behind them.
    Word(String),
    Number(u64),
    Sign(char),
}

fn tokens(text: &str) -> Vec<Token> {
    let mut tokens: Vec<Token> = Vec::new();
    let mut last = ' ';
    for letter in text.chars().flat_map(char::to_lowercase) {
        let joins = last.is_alphanumeric() && last.is_ascii() == letter.is_ascii();
        match (letter.to_digit(10), tokens.last_mut()) {
            (Some(digit), Some(Token::Number(number))) if joins => {
                *number = number.saturating_mul(10).saturating_add(digit.into());
            }
            (_, Some(Token::Word(word))) if joins && letter.is_alphanumeric() => word.push(letter),
            (Some(digit), _) => tokens.push(Token::Number(digit.into())),
            _ if letter.is_alphanumeric() => tokens.push(Token::Word(letter.into())),
            _ if letter.is_whitespace() => {}
            _ => tokens.push(Token::Sign(letter)),
        }
        last = letter;
    }
    tokens
}

/// Whether a text has one of these words or beginnings of words.
pub(super) fn says(text: &str, words: &[&str]) -> bool {
    let text = text.to_lowercase();
    words.iter().any(|word| text.contains(word))
}

/// What a text says by its first word: yes or no.
pub(super) fn yes_or_no(text: &str) -> Option<bool> {
    const YES: [&str; 8] = ["yes", "true", "possible", "correct", "是", "能", "可能", "正确"];
    const NO: [&str; 9] = ["no", "false", "impossible", "wrong", "incorrect", "否", "不能", "不可能", "错误"];
    match tokens(text).into_iter().find(|token| !matches!(token, Token::Sign(_)))? {
        Token::Word(word) if YES.contains(&&*word) => Some(true),
        Token::Word(word) if NO.contains(&&*word) => Some(false),
        _ => None,
    }
}

/// The sentence that asks: the last one with a question mark, else the last one.
pub(super) fn asked(text: &str) -> &str {
    let sentences =
        || text.split_inclusive(['.', '?', '!', '。', '？', '！']).filter(|it| !it.trim().is_empty());
    let asks = sentences().rfind(|sentence| sentence.ends_with(['?', '？']));
    asks.or_else(|| sentences().next_back()).unwrap_or(text)
}

/// Whether a text asks for yes or no: “Can S2 win?”, “If S1 crashes, could S2 win?”, “True or false: …”.
pub(super) fn asks_for_truth(text: &str) -> bool {
    const FIRST: [&str; 19] = [
        "can", "could", "is", "are", "was", "will", "would", "does", "do", "did", "has", "have", "may",
        "might", "should", "must", "能否", "是否", "可否",
    ];
    const OTHERS: [&str; 8] = ["which", "who", "what", "how", "when", "list", "哪", "多少"];
    if says(text, &["true or false", "yes or no", "对还是错"]) {
        return true;
    }
    let asked = asked(text);
    let first = |clause: &str| match tokens(clause).into_iter().next() {
        Some(Token::Word(word)) => word,
        _ => String::new(),
    };
    let clauses: Vec<String> = asked.split([',', '，', ':', '：']).map(first).collect();
    let begins = |words: &[&str]| clauses.iter().any(|word| words.contains(&&**word));
    (begins(&FIRST) || says(asked, &["吗", "是否", "能否"]))
        && !begins(&OTHERS)
        && !says(asked, &["哪", "多少"])
}

/// Whether a text asks for a number of servers.
pub(super) fn counts_servers(text: &str) -> bool {
    says(text, &["how many servers", "number of servers", "多少台服务器"])
}

/// Whether a text asks what can be committed: “Which entries can be committed?”, “Could entry 3 be committed?”.
pub(super) fn asks_for_possible_commit(text: &str) -> bool {
    let asked = asked(text);
    says(asked, &["be committed"]) && says(asked, &["can ", "can't ", "cannot ", "could ", "may ", "might "])
        || says(asked, &["可以提交", "能提交", "可以被提交", "能被提交"])
}

/// All numbers in a text, in their order.
pub(super) fn all_numbers(text: &str) -> Vec<u64> {
    numbers(&tokens(text))
}

fn numbers(tokens: &[Token]) -> Vec<u64> {
    let number = |token: &Token| if let Token::Number(number) = token { Some(*number) } else { None };
    tokens.iter().filter_map(number).collect()
}

/// The only number in a text.
pub(super) fn number(text: &str) -> Option<u64> {
    if let [number] = numbers(&tokens(text))[..] { Some(number) } else { None }
}

/// The number behind one of these words, as in `prevLogIndex: 2` or `term=3`.
pub(super) fn after(text: &str, words: &[&str]) -> Option<u64> {
    numbers_after(text, words)?.first().copied()
}

/// The numbers behind one of these words, up to the next word.
pub(super) fn numbers_after(text: &str, words: &[&str]) -> Option<Vec<u64>> {
    let tokens = tokens(text);
    // Between Chinese words there are no spaces.
    let is_one = |word: &str| words.iter().any(|one| word == *one || !one.is_ascii() && word.ends_with(one));
    let is = |token: &Token| matches!(token, Token::Word(word) if is_one(word));
    let behind = |place: usize| {
        let rest = tokens.get(place + 1..).unwrap_or_default();
        let length = rest.iter().take_while(|token| !matches!(token, Token::Word(_))).count();
        Some(numbers(&rest[..length])).filter(|numbers| !numbers.is_empty())
    };
    (0..tokens.len()).filter(|place| tokens.get(*place).is_some_and(is)).find_map(behind)
}

/// A log, where nothing else is written: `1 1 2`, `[1, 1, 2]`. A gap is an entry of term 0.
pub(super) fn log(text: &str) -> Option<Vec<Term>> {
    let mut log = Vec::new();
    for token in tokens(text) {
        match token {
            Token::Number(term) => log.push(Term(term)),
            Token::Sign('-' | '_' | '–' | '—' | '·') => log.push(Term(0)),
            Token::Sign(_) => {}
            // An empty log, which others would write as nothing.
            Token::Word(word) if ["empty", "none", "无", "空"].contains(&&*word) => {
                return log.is_empty().then_some(log);
            }
            Token::Word(_) => return None,
        }
    }
    (!log.is_empty()).then_some(log)
}

impl Names {
    /// Adds the next server; `false` if another one has this name.
    pub(super) fn add(&mut self, name: &str) -> bool {
        let is_new = self.all.iter().all(|known| key(known) != key(name));
        self.all.push(name.to_owned());
        self.shown = self.all.len();
        is_new
    }

    /// Adds the servers that a text speaks of and that are not shown: those that are called S1, S2 and so on.
    pub(super) fn meet(&mut self, text: &str) {
        for token in tokens(text) {
            let Token::Word(word) = token else { continue };
            let is_server = word.strip_prefix('s').is_some_and(|number| number.parse::<u8>().is_ok());
            if is_server && self.called(&word).is_none() {
                self.all.push(word.to_uppercase());
            }
        }
    }

    /// Adds a server that is not shown, whatever it is called.
    pub(super) fn know(&mut self, name: &str) {
        if !name.trim().is_empty() && self.called(name).is_none() {
            self.all.push(name.trim().to_owned());
        }
    }

    /// All servers that have a name.
    pub(super) fn all(&self) -> impl Iterator<Item = ServerId> {
        (1..).zip(&self.all).filter_map(|(number, _)| ServerId::new(number))
    }

    /// The name of a server.
    pub(super) fn of(&self, server: ServerId) -> &str {
        self.all.get(server.position()).map_or("", String::as_str)
    }

    /// A text of this program, which calls the servers S1, S2 and so on, with their author's names.
    pub(super) fn tell(&self, text: &str) -> String {
        let mut told = String::new();
        let mut rest = text;
        let last = ServerId::new(ServerId::MAX);
        while let Some(at) = rest.find('S') {
            let (before, from) = rest.split_at(at);
            told.push_str(before);
            let digits = from.bytes().skip(1).take_while(u8::is_ascii_digit).count();
            let (word, behind) = from.split_at(1 + digits);
            let server = word.get(1..).and_then(|number| number.parse().ok()).and_then(ServerId::new);
            let is_word = !before.ends_with(|letter: char| letter.is_ascii_alphanumeric());
            // Whoever sent a message without saying who it is.
            let named = |server| if Some(server) == last { messages::SENDER.say() } else { self.of(server) };
            told.push_str(
                server.filter(|_| is_word).map(named).filter(|name| !name.is_empty()).unwrap_or(word),
            );
            rest = behind;
        }
        told + rest
    }

    /// The servers that are named in a text, in this order.
    pub(super) fn find(&self, text: &str) -> Vec<ServerId> {
        let tokens = tokens(text);
        let mut found = Vec::new();
        let mut place = 0;
        while let Some(token) = tokens.get(place) {
            let next = match tokens.get(place + 1) {
                Some(Token::Number(number)) => number.to_string(),
                _ => String::new(),
            };
            let server = match token {
                // A letter is a name only where it cannot be the article.
                Token::Word(word) if word == "a" && !is_marked(&tokens, place) => None,
                Token::Word(word) => self
                    .called(word)
                    .or_else(|| self.called(&format!("{word}{next}")).filter(|_| !next.is_empty())),
                _ => None,
            };
            found.extend(server);
            place += 1;
        }
        found
    }

    fn called(&self, name: &str) -> Option<ServerId> {
        let place = self.all.iter().position(|known| key(known) == key(name))?;
        ServerId::new(u8::try_from(place + 1).ok()?)
    }

    /// The servers, where a text names servers and nothing else: `S1 and S3`, `none`, `all`.
    pub(super) fn only(&self, text: &str) -> Option<ServerSet> {
        const BETWEEN: [&str; 14] = [
            "and", "or", "only", "just", "both", "either", "server", "servers", "node", "nodes", "the", "和",
            "或", "与",
        ];
        const NOBODY: [&str; 8] = ["none", "nobody", "no", "neither", "无", "没有", "都不能", "没有服务器"];
        const ALL: [&str; 6] = ["all", "any", "every", "everybody", "全部", "所有"];
        let mut servers = ServerSet::EMPTY;
        let mut named = false;
        for token in tokens(text) {
            let name = match &token {
                Token::Sign(_) => continue,
                Token::Number(number) => number.to_string(),
                Token::Word(word) => word.clone(),
            };
            if let Some(server) = self.called(&name) {
                servers.insert(server);
            } else if NOBODY.contains(&&*name) {
                return Some(ServerSet::EMPTY);
            } else if ALL.contains(&&*name) {
                return Some(ServerSet::up_to(u8::try_from(self.shown).unwrap_or(u8::MAX)));
            } else if BETWEEN.contains(&&*name) {
                continue;
            } else {
                return None;
            }
            named = true;
        }
        named.then_some(servers)
    }
}

fn is_marked(tokens: &[Token], place: usize) -> bool {
    tokens.len() == 1 || place.checked_sub(1).and_then(|before| tokens.get(before)) == Some(&Token::Sign('('))
}

/// What two names have in common that mean the same server: `S1`, `s1`, `server 1`, `1`.
fn key(name: &str) -> String {
    const WORDS: [&str; 7] = ["server", "node", "replica", "peer", "s", "n", "服务器"];
    let name: String =
        name.chars().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase).collect();
    let number = name.trim_start_matches(|letter: char| !letter.is_ascii_digit());
    let word = name.strip_suffix(number).unwrap_or_default();
    if !number.is_empty() && WORDS.contains(&word) { number.to_owned() } else { name }
}

/// The entry that a text names: by index and term, or by its index where all logs that have one have the same.
pub(super) fn entry(text: &str, scene: &Scene) -> Option<EntryId> {
    const INDEX: [&str; 6] = ["entry", "entries", "index", "条目", "索引", "日志"];
    // The term of a leader may stand in another sentence.
    let sentence = |text: &&str| numbers_after(text, &INDEX).is_some();
    let text = text.split(['.', '。', '?', '？']).find(sentence).unwrap_or(text);
    let exists = |entry: &EntryId| scene.servers.iter().any(|server| server.has(*entry));
    let id = |index: u64, term: u64| EntryId { index: Index(index), term: Term(term) };
    let named = numbers_after(text, &INDEX).unwrap_or_else(|| numbers(&tokens(text)));
    if let (&[index], Some(term)) = (&named[..], after(text, &["term", "任期"])) {
        return Some(id(index, term)).filter(exists);
    }
    match named.as_slice() {
        // A pair, whichever comes first, and perhaps a command behind it.
        [one, other, ..] => {
            let both: Vec<EntryId> =
                [id(*one, *other), id(*other, *one)].into_iter().filter(exists).collect();
            both.first().copied().filter(|first| both.iter().all(|entry| entry == first))
        }
        [index] => at(*index, scene),
        [] => None,
    }
}

/// The entry with this index: the leader's, or the only one.
fn at(index: u64, scene: &Scene) -> Option<EntryId> {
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

    fn names(all: &[&str]) -> Names {
        let mut names = Names::default();
        assert!(all.iter().all(|name| names.add(name)));
        names
    }

    fn servers(numbers: &[u8]) -> ServerSet {
        numbers.iter().filter_map(|number| ServerId::new(*number)).collect()
    }

    #[test]
    fn servers_are_known_by_the_names_that_people_use() {
        let usual = names(&["S1", "S2", "S3"]);
        for text in
            ["S1 and S3", "s1, s3", "server 1 and server 3", "1, 3", "{S1, S3}", "S1 和 S3", "only S1 or S3"]
        {
            assert_eq!(usual.only(text), Some(servers(&[1, 3])), "{text}");
        }
        assert_eq!(usual.only("none of them"), Some(ServerSet::EMPTY));
        assert_eq!(usual.only("S1, because it is longer"), None);
        assert_eq!(
            usual.find("If server 2 stops, can S3 lead?"),
            [2, 3].map(|it| ServerId::new(it).unwrap())
        );
        let letters = names(&["leader", "a", "b"]);
        assert_eq!(letters.only("(a)"), Some(servers(&[2])));
        assert_eq!(letters.find("Can (a) get a majority?"), [ServerId::new(2).unwrap()]);
        assert_eq!(letters.tell("S2 refuses; §5. S3's log. S99"), "a refuses; §5. b's log. S99");
    }

    #[test]
    fn numbers_are_found_behind_their_words() {
        let text = "S2 receives AppendEntries(term=3, prevLogIndex: 2, prevLogTerm 1, entries [3, 3], leaderCommit 2)";
        assert_eq!(after(text, &["term"]), Some(3));
        assert_eq!(numbers_after(text, &["entries"]), Some(vec![3, 3]));
        assert_eq!(after(text, &["leadercommit"]), Some(2));
        assert_eq!((number("2 times"), number("2 or 3")), (Some(2), None));
        assert_eq!(log("[1, 1, 2]"), Some([1, 1, 2].map(Term).to_vec()));
        assert_eq!((log("1 - 2"), log("S1")), (Some([1, 0, 2].map(Term).to_vec()), None));
        for text in [
            "The leader crashed. Could (a) win?",
            "If S1 stops, can S2 lead?",
            "True or false: S1 leads.",
            "S2 能否当选？",
        ] {
            assert!(asks_for_truth(text), "{text}");
        }
        for text in
            ["Which of them can win?", "Can it win? If yes, who votes for it?", "S1 can win.", "谁能当选？"]
        {
            assert!(!asks_for_truth(text), "{text}");
        }
        assert_eq!(
            [yes_or_no("Yes, it can"), yes_or_no("不能"), yes_or_no("S1")],
            [Some(true), Some(false), None]
        );
    }
}
