//! The clauses that the solver understands, in the syntax of [`pattern`](super::pattern).
//!
//! A pattern captures everything in it that could change an answer. [`Conditions`] then ensures that each
//! capture is used.

use super::conditions::Conditions;
use super::pattern::Grammar;
use super::text_parser::ServerNames;
use raftglass_practice::QuestionKind;
use raftglass_text::learn::exam_solver as messages;
use std::sync::LazyLock;

/// The thing that a question asks for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Ask {
    Winners,
    Voters,
    Majority,
    ToleratedFailures,
    CommitIndex,
    Committed,
    Committable,
    Lost,
    /// The entries that can no longer be lost.
    Safe,
    Possible,
    Reply,
    Refusals,
    NextIndex,
    ElectionTime,
    Statements,
    /// Whether a claim holds.
    Whether(Claim),
}

/// The subject of a statement or of a yes/no question.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Claim {
    Votes,
    Wins,
    Committed,
    Committable,
    Lost,
}

impl Ask {
    /// Returns whether a question of `kind` can ask for this.
    pub(super) fn fits(self, kind: QuestionKind) -> bool {
        match self {
            Ask::Winners => matches!(kind, QuestionKind::Elected | QuestionKind::Timing),
            Ask::Voters => kind == QuestionKind::Elected,
            Ask::Majority | Ask::ToleratedFailures => {
                matches!(kind, QuestionKind::Elected | QuestionKind::Committed)
            }
            Ask::CommitIndex | Ask::Committed | Ask::Committable | Ask::Lost | Ask::Safe => {
                kind == QuestionKind::Committed
            }
            Ask::Possible => kind == QuestionKind::Possible,
            Ask::Reply | Ask::Refusals | Ask::NextIndex => kind == QuestionKind::Message,
            Ask::ElectionTime => kind == QuestionKind::Timing,
            Ask::Statements => kind == QuestionKind::Statements,
            Ask::Whether(Claim::Votes | Claim::Wins) => {
                matches!(kind, QuestionKind::Elected | QuestionKind::Statements)
            }
            Ask::Whether(_) => matches!(kind, QuestionKind::Committed | QuestionKind::Statements),
        }
    }
}

const PHRASES: &[(&str, &str)] = &[
    ("can", "can|could|may|might"),
    ("cannot", "(cannot|can t|<can> (not|never|no longer)) !not"),
    ("servers", "servers|server|nodes|node|peers"),
    (
        "among",
        "of ([the] [<servers>] (@@among|@range (to|through|–) @range)|(the|these) <servers>|these|them)",
    ),
    ("who", "who|which <servers>|which [one] <among>"),
    ("zhWho", "谁|哪些服务器|哪台服务器"),
    ("leader", "[the|a] [next|new] leader"),
    (
        "win",
        "win [(the|an) [next] election]|lead [next]|(be|become) <leader>|(be|get) elected [[as] <leader>]",
    ),
    ("zhCan", "能|能够|可以|可能"),
    ("zhWin", "当选 [领导者]|成为 [下一个|新] 领导者"),
    ("vote", "vote for|(grant|give) (its|their|a) (vote|votes) to"),
    ("log", "its !its log|@owner s log|the log of @owner|the leader s !leaderLog log"),
    ("entries", "(which|what) [of (the|these)] [log] entries [(of|in) <log>]"),
    ("zhEntries", "[(它 !its|@owner) 的日志中] 哪些 [日志] 条目"),
    (
        "entry",
        "[the] [log] (entry [at|with] [index]|index) #index [[and|from|of|with] term #entryTerm] \
         [(of|in|on) @owner [s log]] | (条目|索引) #index [[来自] 任期 #entryTerm]",
    ),
    ("committed", "committed|safe to (apply|execute)"),
    ("lost", "be (lost|overwritten|erased|replaced)|disappear"),
    ("zhLost", "丢失|被覆盖"),
    ("durable", "safe|durable|guaranteed to survive"),
    ("later", "(still|ever|eventually) be committed|[still] be committed (in the future|eventually)"),
    ("commitIndex", "commitindex|commit index"),
    ("exist", "exist|occur|happen|arise"),
    ("logs", "which [of (these|the [following])] logs"),
    ("holder", "(a|another) (server|follower)|a fourth !shown=3 one"),
    ("rpc", "(appendentries|append entries|heartbeat) !append=1|(requestvote|request vote) !append=0"),
    ("receiver", "it|@to"),
    ("refuse", "refuse|reject"),
    ("nextIndex", "[its|the|@leader s|the leader s]"),
    ("crashes", "[has|have] [just] (crashed|failed|stopped)|crash|crashes|fail|fails|stop|stops|dies"),
];

const ASKS: &[(Ask, &str)] = &[
    (
        Ask::Winners,
        "<who> ((<can>|will|should) [still] <win>|wins [the election]|(becomes|is elected) <leader>)",
    ),
    (
        Ask::Winners,
        "<who> becomes the leader of term #electionTerm | <zhWho> 成为任期 #electionTerm 的领导者",
    ),
    (Ask::Winners, "<zhWho> [<zhCan>|会] <zhWin>"),
    (Ask::Voters, "<who> ([<can>|will|would] <vote>|votes for) (@candidate|it)"),
    (
        Ask::Voters,
        "(whose|how many !count) votes (does|<can>|will|would) (@candidate|it) (get|receive) [its own included]",
    ),
    (Ask::Voters, "<zhWho> [<zhCan>|会] 投票给 @candidate [包括它自己]"),
    (Ask::Voters, "@candidate [<zhCan>|会] (得到|获得|得) (多少|几) 票 !count"),
    (Ask::Majority, "how many votes (are needed|does a (candidate|server) need) [to <win>]"),
    (Ask::Majority, "how many servers must (have|store) an entry before it (can be|is) committed"),
    (Ask::ToleratedFailures, "how many servers <can> (fail|crash) [while entries can still be committed]"),
    (
        Ask::Committed,
        "(<entries>|what) (are|is|have been) [already] <committed> [now] | <zhEntries> 已 [经] [被] 提交 [了]",
    ),
    (
        Ask::Committed,
        "what is the (highest|last) (committed (index|entry)|(index|entry) that is committed) !count",
    ),
    (
        Ask::Committed,
        "(up to (which|what) index are entries|how many entries are|how far is the log) committed !count",
    ),
    (Ask::Committed, "已提交的最大索引是多少 !count"),
    (
        Ask::CommitIndex,
        "[what is] [its !its|the|@subject s|the leader s] <commitIndex> [of (@subject|the leader)] [now]",
    ),
    (Ask::CommitIndex, "(它 !its|@subject|领导者) [现在] 的 commitindex 是多少"),
    (Ask::Committable, "(<entries>|what) <can> <later> | <zhEntries> (仍能|将来 <zhCan>) [被] 提交"),
    (Ask::Lost, "(<entries>|what) <can> [still] <lost> | <zhEntries> [仍] <zhCan> <zhLost>"),
    (Ask::Safe, "<entries> ((cannot|can t|can (not|never|no longer)) <lost>|are <durable>)"),
    (Ask::Safe, "<zhEntries> (不会|不可能) <zhLost>"),
    (Ask::Possible, "<logs> (<can> (<exist>|belong to <holder>)|are possible) !each"),
    (Ask::Possible, "(<logs>|which of the following) <can> <holder> have [at the same moment] !each"),
    (Ask::Possible, "which of the followers have logs that can exist !each"),
    (
        Ask::Possible,
        "<can> (this (log|scenario|state)|these logs) <exist> | (is this (log|scenario|state)|are these logs) possible",
    ),
    (Ask::Possible, "<can> these be the logs of #size servers | (这个|这些) 日志 <zhCan> (存在|出现) 吗"),
    (Ask::Possible, "[同一时刻] (一台|另一台|第四台 !shown=3) 服务器可能有下列哪些日志 !each"),
    (Ask::Possible, "[下列] 哪些日志 <zhCan> (存在|出现) !each"),
    (
        Ask::Reply,
        "what happens | (what|how) does <receiver> (do|reply|respond|answer|return) | (它|@to) 会怎么做",
    ),
    (
        Ask::Reply,
        "(does|will) <receiver> (grant (its|the) vote !append=0|accept [it|them|the entries] !append=1)",
    ),
    (
        Ask::Refusals,
        "how (many ([of its] appendentries|times)|often) (does|will) @follower <refuse> [before it accepts [one]]",
    ),
    (Ask::Refusals, "how many appendentries to @follower (fail|are (refused|rejected))"),
    (Ask::Refusals, "@follower [在接受之前] [会] 拒绝 ([它的] 多少个 appendentries|(几|多少) 次)"),
    (
        Ask::NextIndex,
        "what is <nextIndex> (final nextindex for @follower|nextindex for @follower (when (@follower|it) accepts|in the end))",
    ),
    (Ask::ElectionTime, "when is there <leader> | when is <leader> elected"),
    (
        Ask::ElectionTime,
        "how many milliseconds after the crash (does term #electionTerm have|is there) <leader>",
    ),
    (Ask::ElectionTime, "崩溃后多少毫秒 任期 #electionTerm 有了领导者"),
    (
        Ask::Statements,
        "which [of (these|the [following])] [statements|statement] (are|is) (true|correct) | [下列] 哪些说法 [是] 正确 [的]",
    ),
    (
        Ask::Whether(Claim::Wins),
        "(<can> @subject|@subject (<can>|<cannot>)) [still] <win> [without @down !if]",
    ),
    (
        Ask::Whether(Claim::Wins),
        "is it possible (that @subject (becomes <leader>|wins|leads|is elected)|for @subject to <win>)",
    ),
    (
        Ask::Whether(Claim::Wins),
        "@subject (<zhCan> <zhWin> [吗]|(能否|是否 <zhCan>|(不能|不可能) !not) <zhWin>)",
    ),
    (
        Ask::Whether(Claim::Votes),
        "((<can>|does|will|would) @subject|@subject (<can>|<cannot>|(does|will|would) [not !not])) <vote> (@candidate|it)",
    ),
    (
        Ask::Whether(Claim::Votes),
        "@subject votes for (@candidate|it) | @subject ([是否] 会|不会 !not) 投票给 (@candidate|它) [吗]",
    ),
    (
        Ask::Whether(Claim::Committed),
        "(is <entry>|<entry> is [not !not [yet]]) [already] <committed> | <entry> [是否] 已 [经] 提交 [了] [吗]",
    ),
    (Ask::Whether(Claim::Committed), "<can> <entry> already (be|have been) (applied|executed)"),
    (
        Ask::Whether(Claim::Committable),
        "(<can> <entry>|<entry> (<can>|<cannot>)) <later> | <entry> 仍能提交 [吗]",
    ),
    (
        Ask::Whether(Claim::Lost),
        "(<can> <entry>|<entry> (<can>|<cannot>)) [still] <lost> | (is <entry>|<entry> is) <durable> !not",
    ),
    (Ask::Whether(Claim::Lost), "<entry> ([仍] <zhCan> <zhLost> [吗]|(不会|不可能) <zhLost> !not)"),
];

/// Clauses that describe the situation. Those without a capture state what the solver assumes anyway.
const FACTS: &[&str] = &[
    // Leaders and candidates
    "@leader (leads|is [the] [current|new !new] leader|has just been elected !new) [[of|for|in] term #leaderTerm]",
    "@leader (是 [任期 #leaderTerm 的] 领导者|刚刚当选 !new)",
    "this is its log | 这是它的日志",
    "@candidate (stands for election|starts an election) [in a (new term|term that is new to all servers)]",
    "@candidate [在 (新任期|一个对所有服务器都是新的任期中)] 发起选举",
    "a server may start as many elections as it needs | 每台服务器可以根据需要多次发起选举",
    "a new leader appends nothing by itself no no - op | 新领导者不会自行追加条目 没有空操作",
    // The cluster
    "[there are] #size servers | 共有 #size 台服务器",
    "(all logs are empty|所有日志都是空的) !noLogs",
    "these are the logs of #shown servers | 这是三台服务器的日志 !shown=3",
    "each number in a log is the term of an entry from index 1 on | 日志中的每个数字是一个条目的任期 从索引 1 开始",
    "the log may come from any run of a cluster of any size with any faults that raft survives",
    "日志可以来自任何规模的集群的任何运行 包括 raft 能承受的任何故障",
    // Crashes
    "[the leader] @@down (<crashes>|(is|are) [both|all] (down|unavailable|unreachable) [and (stays|stay) down])",
    "[领导者] @@down [都] [已|刚刚] (崩溃|停止) [了|后] [并且不再恢复]",
    "the leader [of figure #_] <crashes> !leaderDown",
    "all <servers> (are running|reboot|restart|have just restarted) [and can reach each other] !running",
    "所有服务器 (都在运行|刚刚重启) 并且互相连通 !running",
    "the others have just restarted and can reach each other | 其他服务器刚刚重启 并且互相连通",
    "(servers may crash restart and start elections at any time|服务器随时可能崩溃 重启和发起选举) !running",
    "disks keep what was written | 磁盘会保留已写入的内容",
    // Replication
    "until the next election no more entries are replicated | 在下一次选举之前 不再复制任何条目",
    "[no message is in flight] [@leader] has [received] all replies | 没有消息在传输中 @leader 已收到所有回复",
    "@@confirmed (has|have) confirmed entry #confirmed",
    "(@leader could not reach @@_ for a while|@leader 有一段时间无法连通 @@_) !cutOff",
    "(now it can|现在可以了) !reconnected",
    "[when it was elected] its commitindex was #commitIndexBefore",
    "它当选时 commitindex 为 #commitIndexBefore",
    "its nextindex for @follower is #nextIndex | 它对 @follower 的 nextindex 为 #nextIndex",
    "all messages arrive | 所有消息都能到达",
    "(after each refusal @leader lowers nextindex by one and tries again|每次被拒绝后 @leader 把 nextindex 减一并重试) !byTerm=0",
    "a refusal names the term of the conflicting entry and the first index with that term or the end of the log if it is too short",
    "拒绝的回复会说明冲突条目的任期和该任期的第一个索引 如果日志太短 则说明它的末尾",
    "(@leader skips this part at once end of § 5 . 3|@leader 一次跳过这一部分 § 5 . 3 末尾) !byTerm=1",
    "(it|@leader) skips (a whole|one) term [at a time] !byTerm=1",
    // One message
    "[@to receives] [a|an|this] <rpc> [from @from] [to @to] [with] | @to 从 @from 收到这个 <rpc>",
    "term #term | (candidateid|leaderid) %from | leadercommit #leaderCommit",
    "prevlogindex #prevLogIndex | prevlogterm #prevLogTerm | lastlogindex #lastLogIndex | lastlogterm #lastLogTerm",
    "([terms of the] entries|各条目的任期) (##entries|[none|无] !noEntries)",
    "a late message arrives !late",
    "(it is a copy that was delayed in the network @to received the original earlier|这是在网络中延迟的副本 @to 先前已收到原消息) !late",
    "@to is in the state shown when the message arrives | 消息到达时 @to 处于所示状态",
    // Timing
    "all logs are equal disks take no time and no other election timer is near its end !timed",
    "所有日志都相同 写磁盘不需要时间 其他选举定时器都还远未到期 !timed",
    "@timer s election timer is set to run out after #timer ms unless something resets it",
    "@timer 的选举定时器设为 #timer ms 后到期 除非被重置",
    "every message takes #everyDelay ms | 每条消息需要 #everyDelay ms",
    "(the table shows how many milliseconds a message takes between two servers|表中是消息在两台服务器之间所需的毫秒数) !timed",
    // Instructions
    "true or false | yes or no | 对还是错",
];

/// Clauses of an answer to a question about one message.
const OUTCOME: &[&str] = &[
    "[it] (accepts|accepted|accept|success [true]|true|yes) !success=1 | [它] 接受 !success=1",
    "([it] (grants|granted|grant) [(its|the) vote]|vote granted|votegranted true|[它] 投票) !granted=1",
    "[it] (refuses|refused|refuse|rejects|rejected|reject|fails|failure|denied|[success] false|no) !success=0",
    "([it] does not grant (its|the) vote|votegranted false) !granted=0 | [它] 拒绝 !success=0",
    "(log|日志) (##log|(none|empty|无) !emptyLog) | (commitindex|commit) #commit | (currentterm|term) #term",
    "votedfor (%vote|(none|null|无) !vote=0)",
];

const NUMBER: &str = "[index|entry|commitindex|nextindex|after|at] #number \
    [ms|milliseconds|times|time|votes|vote|servers|server|entries|entry|refusals|refusal|次|票|台|个|毫秒]";

static QUESTIONS: LazyLock<Grammar<Option<Ask>>> = LazyLock::new(|| {
    let asks = ASKS.iter().map(|(ask, pattern)| (Some(*ask), "[then]", *pattern));
    let connective = "[and] [(if|when|after|suppose|assume|如果|假设) [that] !if]";
    Grammar::new(asks.chain(FACTS.iter().map(|pattern| (None, connective, *pattern))), PHRASES)
});
static OUTCOMES: LazyLock<Grammar<()>> = LazyLock::new(|| answer_grammar(OUTCOME));
static NUMBERS: LazyLock<Grammar<()>> = LazyLock::new(|| answer_grammar(&[NUMBER]));
static ENTRIES: LazyLock<Grammar<()>> =
    LazyLock::new(|| answer_grammar(&["<entry> | #index [term #entryTerm] | [entry] #index #pair"]));

fn answer_grammar(patterns: &[&'static str]) -> Grammar<()> {
    Grammar::new(patterns.iter().map(|pattern| ((), "[and]", *pattern)), PHRASES)
}

/// Reads a question, a statement or assumptions, adds its conditions to `conditions`, and returns what it asks
/// for, if anything. The error names the words that are not understood, or a second question.
pub(super) fn read_question(
    text: &str,
    names: &ServerNames,
    conditions: &mut Conditions,
) -> Result<Option<Ask>, String> {
    let clauses = QUESTIONS.read(text, names).map_err(|unknown| messages::unknown_words(&unknown))?;
    let mut ask = None;
    for clause in clauses {
        if ask.is_some() && clause.meaning.is_some() {
            return Err(messages::unused_condition(&clause.text));
        }
        ask = ask.or(clause.meaning);
        conditions.add_captures(&clause.captures, &clause.text);
    }
    Ok(ask)
}

/// Returns the question that resembles `text` most. Used only to choose the example in a refusal.
pub(super) fn closest_ask(text: &str, kind: Option<QuestionKind>) -> Option<Ask> {
    QUESTIONS.closest(text, |ask| ask.is_some_and(|ask| kind.is_none_or(|kind| ask.fits(kind))))?
}

/// Reads an answer that describes a server's reaction to a message.
pub(super) fn read_outcome(text: &str, names: &ServerNames) -> Option<Conditions> {
    read_answer(&OUTCOMES, text, names)
}

/// Reads an answer that names one log entry.
pub(super) fn read_entry(text: &str, names: &ServerNames) -> Option<Conditions> {
    read_answer(&ENTRIES, text, names)
}

/// Reads an answer that is one number, with or without a unit.
pub(super) fn read_number(text: &str) -> Option<u64> {
    let stated = read_answer(&NUMBERS, text, &ServerNames::default())?;
    stated.number("number").filter(|_| stated.all_used().is_ok())
}

fn read_answer(grammar: &Grammar<()>, text: &str, names: &ServerNames) -> Option<Conditions> {
    let clauses = grammar.read(text, names).ok().filter(|clauses| !clauses.is_empty())?;
    let mut conditions = Conditions::default();
    for clause in clauses {
        conditions.add_captures(&clause.captures, &clause.text);
    }
    Some(conditions)
}
