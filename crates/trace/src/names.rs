//! What the name of a field or of an RPC says, as programs abbreviate, join and misspell the words of Figure 2.

/// What a field can be.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Sense {
    /// The term of who speaks.
    Term,
    /// The term of an entry.
    EntryTerm,
    /// A place in the log.
    Index,
    /// Who speaks.
    Server,
    /// What is committed.
    Commit,
    Entries,
    Command,
    /// voteGranted or success.
    Agreed,
}

/// What an RPC does.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Kind {
    Vote,
    Append,
    Snapshot,
    /// It changes nothing that Figure 2 knows of.
    Beside,
}

fn letters(name: &str) -> impl Iterator<Item = u8> {
    name.bytes().filter(u8::is_ascii_alphanumeric).map(|byte| byte.to_ascii_lowercase())
}

/// Whether a field is called as in Figure 2, whatever its capitals and underscores.
pub(super) fn same(name: &str, wanted: &str) -> bool {
    letters(name).eq(wanted.bytes())
}

fn has(name: &str, words: &[&str]) -> bool {
    words.iter().any(|word| name.contains(word))
}

/// What a field's name says that it is, if it says anything.
pub(super) fn sense(name: &str) -> Option<Sense> {
    let name: String = letters(name).map(char::from).collect();
    let is_of_log = has(&name, &["last", "lst", "prev", "prior", "prefix", "log", "entr"]);
    let is_server = has(
        &name,
        &["candidate", "cand", "leader", "sender", "server", "node", "peer", "from", "source", "src"],
    );
    let is_place = has(&name, &["prev", "last"]) && name.ends_with("entry");
    Some(if name.contains("commit") {
        Sense::Commit
    } else if has(&name, &["term", "trm", "epoch"]) {
        if is_of_log { Sense::EntryTerm } else { Sense::Term }
    } else if is_place || has(&name, &["index", "idx", "indx", "offset", "length"]) || name.ends_with("len") {
        if is_server && !is_of_log { Sense::Server } else { Sense::Index }
    } else if has(&name, &["grant", "success", "succeed", "accept", "agree"]) || says_refused(&name) {
        Sense::Agreed
    } else if has(&name, &["command", "cmd", "content", "payload"]) {
        Sense::Command
    } else if has(&name, &["entr", "suffix"]) {
        Sense::Entries
    } else if is_server || name.ends_with("id") {
        Sense::Server
    } else {
        return None;
    })
}

/// Whether a field says yes where the answer is no.
pub(super) fn says_refused(name: &str) -> bool {
    let name: String = letters(name).map(char::from).collect();
    has(&name, &["reject", "refuse", "denied", "declined"])
        || ["conflict", "isconflict", "hasconflict"].contains(&name.as_str())
}

/// Whether a field tells that a request for votes is one for pre-votes.
pub(super) fn says_pre_vote(name: &str) -> bool {
    let name: String = letters(name).map(char::from).collect();
    has(&name, &["prevote", "preelect", "precandidate"]) || ["pre", "ispre"].contains(&name.as_str())
}

/// What an RPC of this name does; its fields tell if its name does not.
pub(super) fn kind<'a>(name: &'a str, fields: impl Iterator<Item = &'a str>) -> Option<Kind> {
    let kind = |name: &str| {
        let name = name.to_ascii_lowercase();
        Some(if name.contains("vote") || name.contains("elect") {
            if name.contains("pre") { Kind::Beside } else { Kind::Vote }
        } else if name.contains("snapshot") {
            Kind::Snapshot
        } else if has(&name, &["append", "entr", "heart", "replicat"]) {
            Kind::Append
        } else {
            return None;
        })
    };
    let is_log = || name.to_ascii_lowercase().contains("log").then_some(Kind::Append);
    kind(name).or_else(is_log).or_else(|| fields.filter_map(kind).next())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_say_what_their_fields_are() {
        for (names, expected) in [
            (&["term", "CandidateTerm", "ElectionTerm", "epoch", "cTerm"][..], Some(Sense::Term)),
            (&["LastLogTerm", "prev_log_term", "prefixTerm", "cLogTerm"], Some(Sense::EntryTerm)),
            (&["LastLogIndex", "PrevIdx", "prefixLen", "cLogLength", "PrevLogEntry"], Some(Sense::Index)),
            (&["CandidateId", "leaderID", "from", "LeaderIndex", "cId"], Some(Sense::Server)),
            (&["LeaderCommit", "leaderCommitIndex", "commitLength"], Some(Sense::Commit)),
            (&["VoteGranted", "Success", "granted", "reject", "VoteDenied"], Some(Sense::Agreed)),
            (&["Entries", "LogEntries", "suffix"], Some(Sense::Entries)),
            (&["Team", "x", ""], None),
        ] {
            for name in names {
                assert_eq!(sense(name), expected, "{name}");
            }
        }
    }

    #[test]
    fn rpcs_are_told_apart_by_name_or_by_fields() {
        let of = |name, fields: &[&'static str]| kind(name, fields.iter().copied());
        assert_eq!(of("RequestVote", &[]), Some(Kind::Vote));
        assert_eq!(of("RequestPreVote", &[]), Some(Kind::Beside));
        assert_eq!(of("LogRequest", &[]), Some(Kind::Append));
        assert_eq!(of("HeartBeat", &[]), Some(Kind::Append));
        assert_eq!(of("Handle", &["Term", "Entries"]), Some(Kind::Append));
        assert_eq!(of("Handle", &["Term"]), None);
    }
}
