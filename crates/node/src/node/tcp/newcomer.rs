//! A server without a disk: whether it is new. One that has run before has promised votes and kept entries that the cluster
//! relies on, so it does not begin with nothing as if it had not.
//!
//! It asks all others, in a line, and each answers with one:
//!
//! ```text
//! raftglass newcomer S2 to S1 of S1 S2 S3 in a new cluster
//! term 7 met S3 | S1 to S2 of S1 S2 S3 in cluster 52b0c6a1f3d94e77
//! ```
//!
//! A server that has counted a vote or an acknowledgement has noted before that it has met the sender, and so has one that has
//! stored what it got from a leader. A newcomer that nobody has met is new, if those that are newcomers, too, were not met either:
//! they would not know any more. Where most servers have met nobody, nothing was committed yet, and a new cluster begins without the
//! rest. Versions that do not know the question close the connection, and the newcomer waits.

use super::failure::Failure;
use super::frames::{invalid, read_line};
use super::identity::{Greeting, Identity, LONGEST_GREETING};
use super::journal::Level;
use super::member::list;
use super::reply::server;
use super::settings::Settings;
use super::stream::{Stream, Wrapper};
use super::time::moment;
use raftglass_raft::{ServerId, ServerSet, Term};
use std::collections::BTreeMap;
use std::fmt;
use std::io::{self, BufReader};
use std::str::FromStr;
use std::sync::Weak;
use std::thread;
use std::time::Duration;

/// The start of a newcomer's first line.
pub(super) const NEWCOMER: &str = "raftglass newcomer ";

/// How long a peer may take to connect, and to answer.
const PATIENCE: Duration = Duration::from_secs(1);

/// Between two rounds of questions.
const PAUSE: Duration = Duration::from_millis(50);

/// How long it may take before the journal says what is waited for.
const SILENCE: Duration = Duration::from_secs(3);

/// What a server says of itself to a newcomer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum MembershipReply {
    /// It is a newcomer, too.
    Newcomer,
    /// It takes part, in this term, and has met these.
    Member { term: Term, met: ServerSet },
}

/// What comes of the answers.
#[derive(Clone, PartialEq, Eq, Debug)]
enum Verdict {
    /// It begins; with a replaced disk it abstains until this term.
    Begins(Option<Term>),
    /// This server has met it: its disk is missing.
    Lost(ServerId),
    /// Why it cannot be said yet.
    Unclear(String),
}

/// Judges what the others have said of `me`. With `replaces`, its disk is lost for good.
///
/// A replaced disk has no entries, and has forgotten in which terms it has voted. Whoever asked for its vote is in that term or a
/// later one, so it goes on behind the latest. Every leader from then on is elected without it, by a majority of all: one of those
/// voters has each entry that was committed with its help. So it may vote again once it has an entry of such a leader, and all
/// before that.
fn judge(
    me: ServerId,
    peers: ServerSet,
    answers: &BTreeMap<ServerId, MembershipReply>,
    replaces: bool,
) -> Verdict {
    let met_by = |lost: ServerId| {
        let has_met = |known: &MembershipReply| matches!(known, MembershipReply::Member { met, .. } if met.contains(lost));
        answers.iter().find(|(_, known)| has_met(known)).map(|(peer, _)| *peer)
    };
    let terms: Vec<Term> = answers.values().filter_map(|known| known.term()).collect();
    let silent: ServerSet = peers.iter().filter(|peer| !answers.contains_key(peer)).collect();
    let lost = |peer: &ServerId| answers[peer] == MembershipReply::Newcomer && met_by(*peer).is_some();
    let lost: ServerSet = answers.keys().copied().filter(lost).collect();
    let fresh = 1 + answers.values().filter(|known| known.has_met_nobody()).count();
    let is_first_start = lost.is_empty() && fresh > peers.len().div_ceil(2);
    match met_by(me) {
        Some(peer) if !replaces => Verdict::Lost(peer),
        None if !replaces && is_first_start => Verdict::Begins(None),
        _ if !silent.is_empty() => {
            Verdict::Unclear(format!("is waiting for {} to confirm that it is new", list(silent)))
        }
        None if lost.is_empty() => Verdict::Begins(None),
        None if !replaces => Verdict::Unclear(format!("is waiting for {}, whose data is lost", list(lost))),
        // Of two servers, each has all that is committed, and is elected by nobody who has more.
        _ if peers.len() > 1 && terms.len() <= peers.len().div_ceil(2) => Verdict::Unclear(
            "cannot be replaced: a majority of the servers must still have their data".into(),
        ),
        _ => Verdict::Begins(terms.into_iter().max().map(Term::next)),
    }
}

/// Asks all others until it is clear whether this server begins, and in which way. `None` if nobody waits for that any more.
pub(super) fn ask(
    me: &Identity,
    settings: &Settings,
    waits: &Weak<()>,
) -> Option<Result<Option<Term>, Failure>> {
    let (peers, began) = (settings.peers.keys().copied().collect(), moment());
    let (mut before, mut noted) = (None, String::new());
    while waits.strong_count() > 0 {
        let mut whys = Vec::new();
        let mut answers = BTreeMap::new();
        for (peer, address) in &settings.peers {
            match ask_one(me, *peer, address, settings.wrapper.as_ref()) {
                Ok(known) => _ = answers.insert(*peer, known),
                Err(why) => whys.push(format!("{peer} at {address}: {why}")),
            }
        }
        let why = match judge(settings.id, peers, &answers, settings.replace) {
            Verdict::Lost(peer) => return Some(Err(Failure::Lost(settings.data.clone(), peer))),
            // Whom a member has met after it was asked is said in the next round.
            Verdict::Begins(term) if before == Some(term) => return Some(Ok(term)),
            Verdict::Begins(term) => {
                before = Some(term);
                continue;
            }
            Verdict::Unclear(why) => why,
        };
        before = None;
        let (id, data) = (settings.id, settings.data.display());
        let line = format!("{data} contains no Raft state, and {id} {why}. {}", whys.join("; "));
        if moment() > began + SILENCE && noted != line {
            settings.journal.log(Level::Warn, id, line.trim_end());
            noted = line;
        }
        thread::park_timeout(PAUSE);
    }
    None
}

fn ask_one(
    me: &Identity,
    peer: ServerId,
    address: &str,
    wrapper: Option<&Wrapper>,
) -> io::Result<MembershipReply> {
    let mut stream = Stream::connect(address, PATIENCE, wrapper)?;
    stream.say(format_args!("{NEWCOMER}{}", me.greeting(peer).text()))?;
    let answer = read_line(&mut BufReader::new(stream), LONGEST_GREETING * 2)?
        .ok_or_else(|| invalid("connection closed without a reply; the peer may run an older version"))?;
    let answered = answer
        .split_once(BETWEEN)
        .and_then(|(known, greeting)| Some((known.parse().ok()?, Greeting::parse(greeting)?)));
    let (known, greeting) = answered.ok_or_else(|| invalid(answer))?;
    me.check(&greeting).map_err(invalid)?;
    Ok(known)
}

/// What stands between the two parts of an answer.
const BETWEEN: &str = " | ";

/// The line that answers a newcomer.
pub(super) fn answer(known: MembershipReply, me: &Greeting) -> String {
    format!("{known}{BETWEEN}{}", me.text())
}

impl MembershipReply {
    fn has_met_nobody(self) -> bool {
        match self {
            MembershipReply::Newcomer => true,
            MembershipReply::Member { met, .. } => met.is_empty(),
        }
    }

    fn term(self) -> Option<Term> {
        match self {
            MembershipReply::Newcomer => None,
            MembershipReply::Member { term, .. } => Some(term),
        }
    }
}

impl fmt::Display for MembershipReply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            MembershipReply::Newcomer => f.write_str("newcomer"),
            MembershipReply::Member { term, met } => write!(f, "term {term} met {}", list(*met)),
        }
    }
}

impl FromStr for MembershipReply {
    type Err = ();

    fn from_str(text: &str) -> Result<MembershipReply, ()> {
        if text == "newcomer" {
            return Ok(MembershipReply::Newcomer);
        }
        let (term, met) = text.strip_prefix("term ").and_then(|rest| rest.split_once(" met ")).ok_or(())?;
        let met = met.split(' ').filter(|name| !name.is_empty()).map(|name| server(name).ok_or(()));
        Ok(MembershipReply::Member {
            term: Term(term.parse().map_err(|_| ())?),
            met: met.collect::<Result<_, _>>()?,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn id(number: u8) -> ServerId {
        ServerId::new(number).unwrap()
    }

    fn set(numbers: &[u8]) -> ServerSet {
        numbers.iter().copied().map(id).collect()
    }

    /// What S1 is told, by S2 first.
    fn judged(answers: &[Option<MembershipReply>], replaces: bool) -> Verdict {
        let peers: Vec<ServerId> = (2..).map(id).take(answers.len()).collect();
        let answers = peers.iter().zip(answers).filter_map(|(peer, known)| Some((*peer, (*known)?)));
        judge(id(1), peers.iter().copied().collect(), &answers.collect(), replaces)
    }

    fn member(term: u64, met: &[u8]) -> Option<MembershipReply> {
        Some(MembershipReply::Member { term: Term(term), met: set(met) })
    }

    const NEW: Option<MembershipReply> = Some(MembershipReply::Newcomer);

    #[test]
    fn an_answer_reads_back() {
        for known in [NEW, member(0, &[]), member(7, &[1, 63])].into_iter().flatten() {
            assert_eq!(known.to_string().parse(), Ok(known));
        }
    }

    #[test]
    fn a_server_is_new_if_all_others_say_so() {
        for answers in [&[NEW, NEW][..], &[member(4, &[3]), member(4, &[2])], &[member(0, &[]), NEW], &[]] {
            for replaces in [false, true] {
                assert_eq!(judged(answers, replaces), Verdict::Begins(None), "{answers:?}");
            }
        }
        for unclear in [&[member(4, &[3]), None][..], &[None, None]] {
            assert!(matches!(judged(unclear, false), Verdict::Unclear(_)), "{unclear:?}");
        }
    }

    #[test]
    fn a_new_cluster_begins_with_most_of_its_servers() {
        for most in [&[NEW, None][..], &[member(4, &[]), None], &[NEW, None, member(4, &[]), None]] {
            assert_eq!(judged(most, false), Verdict::Begins(None), "{most:?}");
            assert!(matches!(judged(most, true), Verdict::Unclear(_)), "{most:?}");
        }
        for few in [&[NEW, None, None][..], &[NEW, None, None, None], &[NEW, None, member(4, &[4]), None]] {
            assert!(matches!(judged(few, false), Verdict::Unclear(_)), "{few:?}");
        }
    }

    #[test]
    fn one_that_was_met_has_lost_its_disk() {
        for answers in [[None, member(4, &[1])], [NEW, member(4, &[1, 2])]] {
            assert_eq!(judged(&answers, false), Verdict::Lost(id(3)));
        }
    }

    /// S2 was the leader that has counted what S1 had, and does not know that any more.
    #[test]
    fn what_a_server_without_its_disk_has_not_met_says_nothing() {
        let answers = [NEW, member(4, &[2]), member(3, &[]), member(3, &[])];
        assert!(matches!(judged(&answers, false), Verdict::Unclear(_)));
        assert_eq!(judged(&answers, true), Verdict::Begins(Some(Term(5))));
    }

    #[test]
    fn a_disk_is_replaced_behind_every_term_in_which_it_may_have_voted() {
        assert_eq!(judged(&[member(4, &[1]), member(9, &[1, 2])], true), Verdict::Begins(Some(Term(10))));
        assert_eq!(judged(&[member(4, &[1])], true), Verdict::Begins(Some(Term(5))), "one of two");
        for unclear in [[member(4, &[1]), None], [member(4, &[1]), NEW]] {
            assert!(matches!(judged(&unclear, true), Verdict::Unclear(_)), "{unclear:?}");
        }
    }
}
