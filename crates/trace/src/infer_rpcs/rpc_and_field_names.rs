//! Guesses the meaning of field and RPC names, since implementations abbreviate, combine and misspell those
//! of Figure 2.

use crate::model::FieldMeaning;

/// The kind of an RPC.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum RpcKind {
    Vote,
    Append,
    Snapshot,
    /// An RPC that leaves the state of Figure 2 unchanged: a pre-vote.
    Stateless,
}

/// Returns the ASCII letters and digits of `name`, in lowercase.
fn normalized(name: &str) -> impl Iterator<Item = u8> {
    name.bytes().filter(u8::is_ascii_alphanumeric).map(|byte| byte.to_ascii_lowercase())
}

/// Returns whether `name` equals the Figure 2 name `wanted`, ignoring case and punctuation. `wanted` must be
/// alphanumeric.
pub(crate) fn name_matches(name: &str, wanted: &str) -> bool {
    normalized(name).eq(wanted.bytes().map(|byte| byte.to_ascii_lowercase()))
}

fn contains_any(name: &str, words: &[&str]) -> bool {
    words.iter().any(|word| name.contains(word))
}

/// Returns whether `name` contains one of the lowercase `words`, ignoring case.
pub(crate) fn mentions(name: &str, words: &[&str]) -> bool {
    let contains = |word: &&str| {
        name.as_bytes().windows(word.len()).any(|part| part.eq_ignore_ascii_case(word.as_bytes()))
    };
    words.iter().any(contains)
}

/// Returns whether a field's name has a keyword of Figure 2, but describes another value, as `nextIndex` and
/// `commitTerm` do.
pub(crate) fn names_other_value(name: &str) -> bool {
    mentions(name, &["next", "first", "start", "match", "appli", "hint"])
        || mentions(name, &["term"])
            && (mentions(name, &["commit", "conflict"]) || name_matches(name, "xterm"))
}

/// Returns whether an RPC is named like a reply that travels as a request of its own.
pub(crate) fn is_response_rpc(name: &str) -> bool {
    mentions(name, &["reply", "resp", "result"]) || name.ends_with("Ack") || name.ends_with("_ack")
}

/// Guesses the meaning of a field from keywords in its name.
pub(crate) fn field_meaning(name: &str) -> Option<FieldMeaning> {
    let name: String = normalized(name).map(char::from).collect();
    let refers_to_log = contains_any(&name, &["last", "lst", "prev", "prior", "prefix", "log", "entr"]);
    let is_server = contains_any(
        &name,
        &["candidate", "cand", "leader", "sender", "server", "node", "peer", "from", "source", "src"],
    );
    let is_position = contains_any(&name, &["prev", "last"]) && name.ends_with("entry");
    Some(if name.contains("commit") {
        FieldMeaning::Commit
    } else if contains_any(&name, &["term", "trm", "epoch"]) {
        if refers_to_log { FieldMeaning::EntryTerm } else { FieldMeaning::Term }
    } else if is_position
        || contains_any(&name, &["index", "idx", "indx", "offset", "length"])
        || name.ends_with("len")
    {
        if is_server && !refers_to_log { FieldMeaning::Server } else { FieldMeaning::Index }
    } else if contains_any(&name, &["grant", "success", "succeed", "accept", "agree"])
        || is_negated_result(&name)
    {
        FieldMeaning::Agreed
    } else if contains_any(&name, &["command", "cmd", "content", "payload"]) {
        FieldMeaning::Command
    } else if contains_any(&name, &["entr", "suffix"]) {
        FieldMeaning::Entries
    } else if is_server || name.ends_with("id") {
        FieldMeaning::Server
    } else {
        return None;
    })
}

/// Returns whether a field of this name is true for a refusal, as `reject` is.
pub(crate) fn is_negated_result(name: &str) -> bool {
    let name: String = normalized(name).map(char::from).collect();
    contains_any(&name, &["reject", "refuse", "denied", "declined"])
        || ["conflict", "isconflict", "hasconflict"].contains(&name.as_str())
}

/// Returns whether a field of this name marks a RequestVote as a pre-vote.
pub(crate) fn is_pre_vote_flag(name: &str) -> bool {
    let name: String = normalized(name).map(char::from).collect();
    contains_any(&name, &["prevote", "preelect", "precandidate"]) || ["pre", "ispre"].contains(&name.as_str())
}

/// Guesses the kind of an RPC from its name or, failing that, from its field names.
pub(crate) fn rpc_kind<'a>(name: &'a str, fields: impl Iterator<Item = &'a str>) -> Option<RpcKind> {
    kind_by_name(name).or_else(|| {
        let fields: Vec<&str> = fields.collect();
        kind_by_args(&fields).or_else(|| fields.into_iter().find_map(kind_by_keyword))
    })
}

/// Guesses the kind of an RPC from its name alone.
pub(crate) fn kind_by_name(name: &str) -> Option<RpcKind> {
    kind_by_keyword(name).or_else(|| mentions(name, &["log"]).then_some(RpcKind::Append))
}

/// Guesses the kind of an RPC from a keyword in `name`, which is its own name or that of a field.
pub(crate) fn kind_by_keyword(name: &str) -> Option<RpcKind> {
    let name = name.to_ascii_lowercase();
    Some(if name.contains("vote") || name.contains("elect") {
        if contains_any(&name, &["append", "heart"]) {
            // The name has the keywords of two RPCs, so only the arguments can decide.
            return None;
        }
        if name.contains("pre") { RpcKind::Stateless } else { RpcKind::Vote }
    } else if name.contains("snapshot") {
        RpcKind::Snapshot
    } else if contains_any(&name, &["append", "entr", "heart", "replicat"]) {
        RpcKind::Append
    } else {
        return None;
    })
}

/// Returns the RPC of the paper whose characteristic arguments are among `names`, if there is only one.
pub(crate) fn kind_by_args(names: &[&str]) -> Option<RpcKind> {
    let has = |words: &[&str]| names.iter().any(|name| mentions(name, words));
    let has_position = |words: &[&str]| {
        [&["index", "idx", "len"][..], &["term"]]
            .iter()
            .all(|part| names.iter().any(|name| mentions(name, words) && mentions(name, part)))
    };
    let has_last = has_position(&["last", "includ", "snap"]);
    if has_position(&["pre"]) {
        (has(&["commit"]) && !has_last).then_some(RpcKind::Append)
    } else if !has_last {
        None
    } else if has(&["cand"]) {
        Some(RpcKind::Vote)
    } else if has(&["includ", "snap", "data"]) && !has(&["commit", "entries"]) {
        Some(RpcKind::Snapshot)
    } else {
        (!has(&["leader", "commit", "entries", "success"])).then_some(RpcKind::Vote)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn guesses_field_meaning_from_name() {
        for (names, expected) in [
            (&["term", "CandidateTerm", "ElectionTerm", "epoch", "cTerm"][..], Some(FieldMeaning::Term)),
            (&["LastLogTerm", "prev_log_term", "prefixTerm", "cLogTerm"], Some(FieldMeaning::EntryTerm)),
            (
                &["LastLogIndex", "PrevIdx", "prefixLen", "cLogLength", "PrevLogEntry"],
                Some(FieldMeaning::Index),
            ),
            (&["CandidateId", "leaderID", "from", "LeaderIndex", "cId"], Some(FieldMeaning::Server)),
            (&["LeaderCommit", "leaderCommitIndex", "commitLength"], Some(FieldMeaning::Commit)),
            (&["VoteGranted", "Success", "granted", "reject", "VoteDenied"], Some(FieldMeaning::Agreed)),
            (&["Entries", "LogEntries", "suffix"], Some(FieldMeaning::Entries)),
            (&["Team", "x", ""], None),
        ] {
            for name in names {
                assert_eq!(field_meaning(name), expected, "{name}");
            }
        }
    }

    #[test]
    fn rpcs_are_told_apart_by_name_or_by_fields() {
        let of = |name, fields: &[&'static str]| rpc_kind(name, fields.iter().copied());
        assert_eq!(of("RequestVote", &[]), Some(RpcKind::Vote));
        assert_eq!(of("RequestPreVote", &[]), Some(RpcKind::Stateless));
        assert_eq!(of("LogRequest", &[]), Some(RpcKind::Append));
        assert_eq!(of("HeartBeat", &[]), Some(RpcKind::Append));
        assert_eq!(of("Handle", &["Term", "Entries"]), Some(RpcKind::Append));
        assert_eq!(of("Handle", &["Term"]), None);
    }
}
