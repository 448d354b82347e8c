// Paths that `d56feac` added: of what the page is made of, and of practice, exams, traces, runs and searches.
mod t0 { use raftglass::text::challenges::{ABOUT, address_of, ALL_CHALLENGES, BACK_TO_ATTEMPT, BEGINS_OTHERWISE, ChallengeCard, CHALLENGES, forbidden, GO_BACK, GOALS, heartbeats_are_rare, hindrance, hint, name_at, next_challenge, solved_with, standing, START_AGAIN, timers_are_long, TITLE, WATCH_SOLUTION}; }
mod t1 { use raftglass::text::cli::{EMPTY, endless, FOLDER, FORBIDDEN, FOREIGN, goals_reached, HELP, MISSING, NO_CODE, no_command, NO_MARK, no_option, NO_PAGE, no_port, NO_SCRIPT, NO_TRACE, NO_UNIT, NOT_A_SCRIPT, NOT_CHECKED, not_served, not_written, ONE_TRACE, opened, OTHER_SCRIPT, output_lost, packed, refused, REVIEWED, served, solved_with, summary, too_long, too_much, UNREPORTED, UNSAVED, verdict}; }
mod t2 { use raftglass::text::exams::{ALL, KEY, key_of, NAME, newer_seed, NO_FILE, no_kind, NO_SEED, NUMBER, ONE, out_of_range, points, points_of, RULES, seed, TITLE, unwanted, version, written}; }
mod t3 { use raftglass::text::finding::{ASK_WHY, KEY_EVENT, lesson, no_majority, SETTINGS, split_vote, STEP_ON, two_leaders}; }
mod t4 { use raftglass::text::first_minute::{AGAIN, INTRODUCTION, Moment, PITCH, SKIP}; }
mod t5 { use raftglass::text::lessons::{address_of, ALL_LESSONS, BACK, continue_at, done_of, END, guessed, LEARN, LEARN_ABOUT, LEAVE, Lesson, LESSONS, LESSONS_TITLE, minutes, name_at, needed, next_lesson, Part, questions_right, RESULT_CODE, RESULT_CODE_ABOUT, RETURN, STRAYED, TAKE_ALONG, TAKE_ALONG_ABOUT, why_wrong}; }
mod t6 { use raftglass::text::markup::{escaped}; }
mod t7 { use raftglass::text::other_words::{EMBED, for_line, FULL_SCREEN, KEYS, LEARN, LOGS, NEW_RUN, PAST, PRACTICE, SAFETY, SETTINGS, SHARE, SPEED, TOUR}; }
mod t8 { use raftglass::text::picture::{ABOUT, BACKWARDS, FROM, last, MAKE, MOVING, NO_SCRIPT, NO_SPEED, no_time, no_value, not_replayed, ONE_SCRIPT, PART, SAVE, size, title, TO, too_long, written}; }
mod t9 { use raftglass::text::practice::{asked, assumed, claim, kind, level, misconception, reason, reason_for, shown, story, terms}; }
mod t10 { use raftglass::text::practising::{ABOUT, ANSWER, lesson, NEXT, NOT_SAVED, NOT_YET, NUMBER, place, PRINT, PRINT_ABOUT, QUESTIONS, SAVE_KEY, SAVE_SHEET, so_far, START, TITLE, VERSIONS, WATCH, WATCH_ABOUT}; }
mod t11 { use raftglass::text::questions::{Question, QUESTIONS, SHORT_ANSWERS}; }
mod t12 { use raftglass::text::rules::{ABOUT, ALL_ON, answered, answered_before, ASK, asked, asked_of, breach, chart, example, EXAMPLES, EXAMPLES_ASK, found_after, in_vain, in_words, introduced, names_no_rule, NO_ANSWERS, no_number, NO_QUESTION, no_rule, NO_RUNS, QUESTION, QUESTIONS, QUESTIONS_ABOUT, Rule, RULES, SAVE_CHART, SAVE_CSV, SEARCH, searched, STOP, TIMEOUTS_FROM, TIMEOUTS_TO, TIMES, TITLE, WATCH, watch}; }
mod t13 { use raftglass::text::solving::{answer, EXPLANATION, IMPOSSIBLE_MESSAGE, impossible_state, long_log, majority, NO, no_argument, no_field, NO_FILE, no_kind_told, no_log, NO_QUESTION, NO_STATE, NONE, not_json, NOT_TEXT, other_answer, question, reached, reason, same_name, SENDER, too_many_questions, too_many_servers, unanswered, unknown_log, unreachable, unread_log, unread_option, unread_question, wrong, YES}; }
mod t14 { use raftglass::text::traces::{ALIKE, ALSO_WRONG, BACK, BACK_TO_TRACE, CANNOT_TELL, CORRECT_FIRST, differs_in_commit, differs_in_entry, differs_in_term, differs_in_vote, EARLIER, event, fault, fault_here, FIGURE_2_SAYS, FIRST_DIFFERENCE, FIRST_WRONG, found, LACKS_COMMANDS, LATER, LAY_UNDER, line_of, may_have_more, MESSAGES, missing, NEXT_WRONG, no_messages, NOT_JUDGED, not_judged, NOT_KNOWN, not_read, not_written_yet, NOT_WRONG, notes_in_sight, nothing_wrong, ONLY_CHANCE, OTHER_REASONS, PACKED, READING, RECORD_MESSAGES, result, retried, said_by, servers_before, summary, TESTER, tester_notes, TESTS, TO_FIRST_WRONG, torn, TRY_RIGHT, TRY_RIGHT_EXPLAINED, unnamed, unreadable, unsure, WHAT_HAPPENED, WHOLE_TEST, WRONG, wrong_here}; }
mod t15 { use raftglass::practice::{AfterStory, Answer, Answers, Applied, Arrives, Asked, Because, Change, Choice, Claim, Committed, Copies, Elected, Existence, Flaw, Forgotten, Happens, Kind, Learner, Level, Making, Misconception, Name, Next, Outcome, Possible, Question, Refusals, Scene, Seed, Seen, Series, Skill, Stated, Statement, Timing, Unreadable, Unwanted, Wanted}; }
mod t16 { use raftglass::exam::{escaped, Exam, gift, json, key, moodle, points, sheet, solve, Solved, state, Table}; }
mod t17 { use raftglass::trace::{Call, Condition, Event, Fault, File, Judgement, LARGEST, MOST_LINES, Note, Notes, Outcome, Pause, Reply, Request, ServerState, Shown, Source, Test, Trace, Unread, Unreadable, Verdict, What}; }
mod t18 { use raftglass::run::{Alone, Arrival, delete, FoundCells, Header, HeaderError, HeaderLine, How, Keeping, last, Lease, OpenError, Opening, Pace, Permit, Progress, read_cells, RecordText, Refused, remember, Reserve, Rewritten, RunId, Saved, Session, stored_runs, StoredRun, Travel, Unreadable, WhyMemory}; }
mod t19 { use raftglass::search::{Answer, Breach, csv, Found, Goal, News, Order, Question, Sample, Search, Shrinker, Trial, Work}; }
mod t20 { use raftglass::typed::{closing, decode, half_width, is_invisible, is_space, NotText, plain_ends, uncoloured}; }
// Constructors of structs that have gained fields since a release.
fn constructors() {
    is::<fn(u64, trace::Request, trace::Outcome) -> trace::Call>(trace::Call::new);
    is::<fn(usize, u64, raft::ServerId, trace::Waiting) -> trace::Hang>(trace::Hang::new);
    is::<fn(usize, sim::Place, script::WhyFailed) -> script::Failure>(script::Failure::new);
    is::<fn(usize, bool, script::Condition) -> script::JudgedAnswer>(script::JudgedAnswer::new);
    let _ = sim::MessageSummary::new;
}
fn try_propose<H: node::Transport + node::Disk + node::Clock, S: node::Service>(node: &mut node::Node<H, S, u8>) {
    is::<Result<Option<raft::EntryId>, (node::TooLarge, u8)>>(node.try_propose(*b"x", 0));
}
// The steps of the lab's traces.
mod steps { use raftglass::{lab::{Exchange, StepLog}, trace::Step}; }
fn take_exchange<S: lab::Servers>(servers: &mut S) { is::<Option<lab::Exchange>>(servers.take_exchange()); }
// Limits and malformed replies in the lab.
mod lab_limits { use raftglass::lab::{maelstrom::MalformedReply, schedules::MAX_TRAFFIC}; }
// Verdicts, leads and stalls in the lab.
mod lab_verdicts { use raftglass::lab::{Assessment, Gap, Policy, Severity, Status}; }
mod guessed_fields { use raftglass::trace::GuessedField; }
mod lab_search { use raftglass::lab::schedules::{MAX_SERVERS, Recorded, Search, Stall, Wait, explore_with_size, pursue}; }
mod coverage { use raftglass::trace::{Check, Coverage, DependentStep, SavedState, SkipReason, Unchecked}; }
// Replies with an outdated term in a test that did not pass.
fn suspect_replies() { let _ = (trace::Test::suspect_reply, trace::Test::is_harmless, trace::Hint::stale_line); }
mod skipped_lines { use raftglass::trace::Skipped; }
// Usual names, beside the released ones.
mod notifications { use raftglass::sim::{Notification, NotificationKind}; }
fn renamed_methods<H: raftglass::cli::Host, S: node::tcp::TextService>() {
    use raftglass::{cli::Outcome::{self, Mistaken}, text::Label};
    let _ = (H::print, H::say, H::print_error, H::complain, S::parse_request, S::asked, S::format_reply, S::told);
    let _ = (sim::World::notification_count, sim::World::happening_count, Label::as_str, Label::say, Outcome::INVALID_INPUT, Mistaken);
    let _ = (sim::History::snapshot_before_notification, sim::History::snapshot_before_happening);
}

fn client_history(world: &raftglass::sim::World, client: raftglass::kv::ClientId) {
    use raftglass::script::{Condition, HistoryStatus};
    use raftglass::sim::{self, Exchange, HistoryVerdict, Origin, Reply, WhyUnchecked, WrongAnswer, linearizability};
    let HistoryVerdict { wrong, unchecked, .. } = world.check_client_history();
    let _: (&[WrongAnswer], Option<WhyUnchecked>, usize) = (wrong, unchecked, HistoryVerdict::MAX_REQUESTS);
    let _ = (Exchange::revealed_value, Origin::Client, Condition::History(HistoryStatus::NotChecked));
    let _ = (sim::Action::AskRead { client, key: String::new() }, world.setup().clients.local_reads, sim::LegOutcome::Confirming);
    let _: fn(&[raftglass::lab::linearizability::Operation]) -> _ = linearizability::check;
}

fn chapter_quizzes(question: &raftglass::practice::Question, applied: &raftglass::practice::Applied) {
    use raftglass::practice::{QuestionFilter, Quiz, Seed};
    let _ = (Quiz::LENGTH, Quiz::of_chapter, Quiz::chapter, Quiz::at, Quiz::suits, Quiz::allows, Quiz::is_begun_in);
    let _ = (QuestionFilter::default().quiz, Seed::newest(0), question.retry(), question.is_vote_without_logs(), applied.is_repeated());
}

mod failure_details { use raftglass::trace::{EventDetails, FailureMessage, LabReport, SnapshotFault}; }
mod lab_harm { use raftglass::lab::{Harm, Milestone, MilestoneKind, TurningPoint}; }
fn ambiguities(test: trace::Test) -> trace::Ambiguity { let _ = (trace::Test::compares_clocks, raftglass::lab::schedules::Recorded::<()>::assess_replay); test.ambiguity }

fn max_queue_time(config: handle::Config, settings: node::tcp::Settings) {
    is::<[Option<std::time::Duration>; 2]>([config.max_queue_time, settings.max_queue_time]);
}

fn goals_in_any_order() {
    is::<script::Line>(script::Line::AnyOrder);
    is::<fn(&script::Challenge) -> bool>(script::Challenge::is_any_order);
    is::<fn(&script::Attempt) -> Vec<bool>>(script::Attempt::ticks);
    is::<fn(&script::ScriptPlayer) -> Vec<bool>>(script::ScriptPlayer::ticks);
    use raftglass::script::Cause::{GoalBeforeFirstPress, GoalBeforePrevious, NoSolution, SolutionEndsEarly};
}

fn ambiguous_traces(ambiguity: trace::Ambiguity, judgement: trace::Judgement) {
    is::<[Option<usize>; 2]>([ambiguity.inferred_start, ambiguity.possible_start]);
    is::<Option<trace::SkipReason>>(judgement.doubt_reason);
    use raftglass::trace::SkipReason::{ClockStep, EqualTimes, InferredStart, PossibleSnapshot, PossibleStart, SeveralClocks, TimeUnit};
}

struct StreamedDirectory;
impl store::Directory for StreamedDirectory {
    type Written = ();
    fn names(&self) -> std::io::Result<Vec<String>> { loop {} }
    fn read(&self, _: &str) -> std::io::Result<Vec<u8>> { loop {} }
    fn read_as_stream(&self, _: &str) -> std::io::Result<Box<dyn std::io::BufRead + '_>> { loop {} }
    fn write(&mut self, _: &str, _: &[u8]) -> std::io::Result<()> { loop {} }
    fn flush(&mut self, _: ()) -> std::io::Result<()> { loop {} }
    fn rename(&mut self, _: &str, _: &str) -> std::io::Result<()> { loop {} }
    fn remove(&mut self, _: &str) -> std::io::Result<()> { loop {} }
    fn flush_names(&mut self) -> std::io::Result<()> { loop {} }
}
fn read_as_stream<'d, D: store::Directory>(directory: &'d D, name: &str) -> std::io::Result<Box<dyn std::io::BufRead + 'd>> { directory.read_as_stream(name) }
