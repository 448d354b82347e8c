// The auto traits of the types in the stable modules. Each type keeps all that it had in any release.

use std::panic::{RefUnwindSafe, UnwindSafe};

/// Asserts at compile time that each type, listed by module, implements the traits in brackets.
macro_rules! all_have {
    ($traits:tt $($($module:ident)::+ { $($type:ty),+ })+) => {$(
        const _: () = {
            use raftglass::$($module)::+::*;
            $(all_have!(@one $type, $traits);)+
        };
    )+};
    (@one $type:ty, [$($traits:tt)+]) => { has!($type: $($traits)+) };
}

/// A type argument that has all auto traits, as has its answer.
struct Machine;

impl raftglass::node::StateMachine for Machine {
    type Answer = String;
    fn run(&mut self, _: &[u8]) -> String { loop {} }
}

type MachineService = raftglass::node::Replicated<Machine>;

all_have! { [Send + Sync + Unpin + UnwindSafe + RefUnwindSafe]
    cli { Outcome, ReadError }
    embed { Call, CallError, Dock, Hidden, InvalidCall, Layout, Method, NotALayout, NotParts, Options, Panel, Parameter, Part,
        Persist, Problem, ScriptSource, Speed, Theme, Value, ValueError }
    embed::event { Event, EventKind, EventMessage, Fact, Watch }
    embed::view { AppendReplyView, BodyView, DurableView, EntryView, LinkView, LogView, MessageLoss, MessageView, ProgressView,
        RoleName, ServerView, State, TimerView, View, ViolationView, WhyStopped, Window }
    exam { Exam, Solved, Table }
    kv { Answer, Argument, BadTag, ClientId, Command, KvStore, OutOfOrder, ParseError, Proposal, RequestTag, TagPart, Verb }
    lab { AnswerError, Applied, Counted, Failure, Figures, NoAnswer, Part, ProgramFailure, ProgramFault, Programs<u8>, Report,
        Setup, Test, ValueKind }
    lab::linearizability { Evidence, Operation }
    lab::maelstrom { Maelstrom, NodeFailure, Outcome }
    node { FollowerRead, FollowerReadBody, Leadership, ManualHost<u8>, NoAnswer, Node<u8, MachineService, u8>, Outcome<u8>, Packet,
        Replicated<Machine>, Reply<u8>, SessionTable<u8>, Sessions<MachineService>, Stale, TooLarge, Written }
    node::tcp { AsyncClient, Client, ClientRequest, LineClient, NodeEvent<'static>, Stopper }
    node::tcp::said { Greeting, Reply }
    practice { AfterStory, Answer, Answers, Applied, Change, Choice, Claim, Committed, Copies, Demonstration, Elected,
        EvaluatedStatement, Evidence, Existence, FilterError, Flaw, Forgotten, IncomingMessage, Kind, Learner, Level, Misconception,
        Name, NextQuestion, Outcome, ParseSeriesError, Possible, Prompt, Question, QuestionFilter, QuestionGenerator, Refusals,
        Scene, Seed, Series, ServerInScene, Skill, Statement, StoryEvent, Study, Timing, Traced, WeakKind }
    raft { AppendReply, Apply, Backtracking, Body, Candidate, CheckPrevLog, Command, Decision, Durable, DurableId, Entries, Entry,
        EntryId, Follower, Gate, Gated, Ignored, Index, Kind, Leader, Log, Matched, Message, Options, Output, Passage, Payload,
        Progress, Raft, ReadId, ReadOutcome, Refusal, Replication, Role, Rules, ServerId, ServerSet, Term, Timer, TimerChange,
        TimerReason, UpToDate, VoteRefusal, Write }
    run { AlwaysPermit, Header, HeaderError, HeaderLine, ImportMetadata, Lease, MemoryOnlyReason, OpenError, OpenResult, Pace,
        Persistence, Refused, Reserve, Rewritten, RunId, Saved, StoredRun, Travel, Unreadable }
    run::share { Agreement, Export, FromFile, Import, Reopened, ReopenedBranch, Reopening, ScriptExecution, Selected, ShareError,
        SharedBranch, SharedRun, Shipped, View }
    run::student_result { Reached, Uncheckable }
    run::travel { BranchSwitch, Contrast, Difference, HistoryRebuild, RebuildError, RoleKind, StepResult, Stride }
    script { Asker, Attempt, Blocker, Cause, Challenge, ClientOutcome, Comparison, CompletionContext, Condition, DiskState, Event,
        Expected, Fact, Failure, FoundText, Goal, Header, JudgedAnswer, Judgement, Line, LineError, LogEntry, MessageName,
        MessageVerb, NextStep, Number, Obstacle, Offer, OfferKind, Operator, Pattern, PeerNumber, PlayerState, QuizQuestion, Runner,
        Script, ScriptError, ScriptPlayer, ServerSelector, ServerStatus, Step, Wait, WhyFailed }
    search { Answer, Breach, BrokenRun, Goal, Question, Sample, Search, SearchProgress, SearchRequest, SearchTask, Shrinker, Trial }
    sim { Action, ActionError, Actions, Armed, Branch, BranchId, Call, Client, ClientMessage, ClientMessageBody, ClientRead,
        ClientSettings, ClientStep, Compared, Comparison, Dial, DialValue, Dials, Digest, Disk, DiskChange, Generator, Gist,
        Happening, HappeningKind, History, InFlight, Invariant, Journal, Journey, JourneyEnd, Leg, LegOutcome, LossReason,
        MessageId, MessageSummary, Micros, Milestone, Outcome, PendingWrite, Place, Placed, Progress, ReadResult, Record, Replay,
        ReplayEnd, ReplayError, Request, RequestId, RequestOutcome, Running, ScheduledLoss, Server, Setup, SetupError,
        Source<'static>, Span, State, StopReason, Violation, Weight, WhyGaveUp, WhyLost, WhyUnknown, World }
    sim::chaos { Chaos, Dose, Fault, FaultInjector }
    store { Change, Checksum, Corruption, Expected, FileStore, FoundContent, KeyValues, LogFile, OsDirectory, Repair, StorageError }
    trace { Ambiguity, Call, Condition, Event, EventKind, Fault, FaultPlace, File, Hang, Judgement, Misplaced, Note, Notes, OldVote,
        Outcome, Pace, Reply, Request, ServerState, Source, Test, Trace, Unread, Unreadable, Verdict, Waiting }
    typed { NotText }
    wire { Expected, FoundBytes, WireError }
}

all_have! { [Unpin + UnwindSafe + RefUnwindSafe]
    lab { Actions, Call, Event<'static> }
}

all_have! { [Send + Sync + Unpin]
    node::tcp { Failure, Journal, Settings, Wrapper }
    store { OpenError }
}

#[cfg(feature = "json")]
all_have! { [Send + Sync + Unpin + UnwindSafe + RefUnwindSafe] node::tcp { Json<u8>, TypedClient<u8> } }

#[cfg(feature = "json")]
all_have! { [Send + Sync + Unpin] node::tcp { TypedError } }

all_have! { [Send + Unpin]
    node::tcp { Server<MachineService> }
}

all_have! { [Unpin]
    lab { Handle<u8>, Lab }
    run { Opening<u8>, Progress<u8>, RecordText, Session<u8> }
    sim { Cluster<Machine> }
}
