//! Splits a text into the word stems that the search compares.

/// Minimum number of characters at which a typed prefix matches a word, and ranks page commands before script
/// completions.
pub(crate) const MIN_PREFIX: usize = 3;

/// Words that may surround the name of a command, as in “how do I share”.
const FILLERS: [&str; 10] = ["a", "can", "do", "how", "i", "my", "the", "to", "怎么", "如何"];

/// Words that give a question its form rather than its topic.
const STOP_WORDS: &str = "a about actually an and any are as at be but by can could did do does explain for from get \
    happen has have how i if in is it its just may me mean must my need of on or point really should so some still than \
    that the their them then there they thing this to use was we what when where which who why will with work would you \
    为 什 么 怎 样 办 如 何 啥 哪 些 可 以 需 要 的 了 吗 呢 是 有 会 能 和 在 个 我 咋 啊 吧";

/// Groups of interchangeable words that occur in questions on every topic. The first word stands for its group.
/// To improve the results for one answer, add questions to `www/questions/` instead.
const SYNONYMS: &str = "server node replica peer 服务器 节点, leader master 领导者 领导人 领导, follower 跟随者 追随者, \
    candidate 候选人 候选者, term 任期, crash die died dead fail failure kill 崩溃 宕机 挂, restart reboot, \
    message msg rpc packet, reply response respond answer ack, lost lose loss, \
    old older previous earlier stale outdated, higher bigger larger greater, save persist store, \
    delete remove erase discard overwrite overwritten, refuse reject deny, timeout timer, \
    two 2, three 3, four 4, five 5, not cannot cant dont doesnt didnt isnt wont";

thread_local! {
    static STOP_STEMS: Vec<String> = stems(STOP_WORDS);
    /// The stem of each word in [`SYNONYMS`], with the stem that stands for its group.
    static REPLACEMENTS: Vec<(String, String)> = SYNONYMS
        .split(',')
        .map(stems)
        .flat_map(|group| (1..group.len()).map(move |at| (group[at].clone(), group[0].clone())))
        .collect();
}

pub(super) fn is_stop_word(stem: &str) -> bool {
    STOP_STEMS.with(|stems| stems.iter().any(|known| known == stem))
}

/// Splits a text into stems. A sequence of Chinese characters counts as one.
pub(super) fn stems(text: &str) -> Vec<String> {
    let letters: Vec<char> = text.to_lowercase().chars().filter(|letter| !"_'’".contains(*letter)).collect();
    let class = |letter: &char| (letter.is_ascii(), letter.is_ascii_digit());
    letters
        .split(|letter| !letter.is_alphanumeric())
        .flat_map(|word| word.chunk_by(|one, next| class(one) == class(next)))
        .map(|word| stem(word.iter().collect()))
        .collect()
}

/// Returns the stems of a query that a name must contain.
pub(super) fn keywords(query: &str) -> Vec<String> {
    let mut keywords = stems(query);
    for keyword in &mut keywords {
        for filler in FILLERS {
            if keyword == filler || !filler.is_ascii() {
                *keyword = keyword.replace(filler, "");
            }
        }
    }
    keywords.retain(|keyword| !keyword.is_empty());
    keywords
}

/// Returns whether there are keywords, and each begins one of `stems`. Chinese matches anywhere in a stem.
pub(super) fn contains_all(stems: &[String], keywords: &[String]) -> bool {
    let matches = |stem: &str, keyword: &str| match keyword.is_ascii() {
        true => stem == keyword || keyword.len() >= MIN_PREFIX && stem.starts_with(keyword),
        false => stem.contains(keyword),
    };
    !keywords.is_empty() && keywords.iter().all(|keyword| stems.iter().any(|stem| matches(stem, keyword)))
}

/// Splits a text into stems and single Chinese characters, and replaces synonyms.
pub(super) fn tokenize(text: &str) -> Vec<String> {
    let mut words = Vec::new();
    REPLACEMENTS.with(|replacements| {
        for stem in stems(text) {
            let (mut rest, is_ascii) = (&*stem, stem.is_ascii());
            while let Some(first) = rest.chars().next() {
                let word = if is_ascii { rest } else { &rest[..first.len_utf8()] };
                let synonym =
                    replacements.iter().find(|(from, _)| from == word || !is_ascii && rest.starts_with(from));
                let (from, to) = synonym.map_or((word, word), |(from, to)| (from, to));
                words.push(to.to_owned());
                rest = &rest[from.len()..];
            }
        }
    });
    words
}

/// The steps of [`stem`]. Each replaces the first of its endings that the word has.
#[rustfmt::skip]
const ENDINGS: [&[(&str, &str)]; 4] = [
    &[("ies", "y"), ("ied", "y"), ("ss", "ss"), ("us", "us"), ("s", "")],
    &[("ability", ""), ("able", ""), ("ency", ""), ("ence", ""), ("ment", ""), ("ent", ""), ("ance", ""),
      ("ness", ""), ("ing", ""), ("ed", ""), ("ion", "")],
    &[("ion", ""), ("e", "")],
    &[("izat", ""), ("isat", ""), ("iz", ""), ("is", ""), ("eat", "eat"), ("at", "")],
];

/// Strips a word's ending, so that “replicates”, “replicated” and “replication” have the same stem.
fn stem(mut word: String) -> String {
    for step in ENDINGS {
        let rule = step.iter().find(|(ending, _)| word.len() >= ending.len() + 3 && word.ends_with(ending));
        if let Some((ending, replacement)) = rule {
            word.truncate(word.len() - ending.len());
            word.push_str(replacement);
        }
    }
    // Drop a doubled last letter, so that “committed” and “commit” have the same stem.
    if matches!(word.as_bytes(), [_, _, .., one, other] if one == other && one.is_ascii_alphabetic()) {
        word.pop();
    }
    word
}
