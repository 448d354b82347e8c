// The public paths of `becd950` with the default features.
mod m0 { use raftglass::{browser, cli, embed, exam, kv, lab, node, practice, raft, run, script, search, sim, store, text, trace, typed, ui, wire}; }
mod m1 { use raftglass::browser::{Alone, Arrival, FoundCells, Header, HeaderError, HeaderLine, How, Keeping, Lease, OpenError, OpenResult, Opening, Pace,
    Permit, Progress, RecordText, Refused, Reserve, Rewritten, RunId, Saved, Session, StoredRun, Travel, Unreadable, WhyMemory, delete, last, read_cells,
    remember, result, share, stored_runs, travel}; }
mod m2 { use raftglass::cli::{Host, LONGEST_SCRIPT, Outcome, Unread, file_of, headers, main, ports, run, trace_fragment, trace_headers}; }
mod m3 { use raftglass::embed::{Because, Call, Dock, Hidden, LATEST, LONGEST_TEXT, Layout, MAX_AT, MAX_SEED, MAX_SERVERS, Method, Mistake, NotALayout, NotParts,
    Options, PRACTICE, Panel, Parameter, Part, Persist, Problem, SCRIPT_END, ScriptSource, Speed, Theme, VERSION, Value, WhyNot, parse, read_call}; }
mod m4 { use raftglass::exam::{Exam, Solved, Table, escaped, gift, json, key, moodle, points, sheet, sheets, solve, state, study_key, study_sheet, traced_key,
    traced_sheet}; }
mod m5 { use raftglass::kv::{Answer, Argument, BadTag, ClientId, Command, KvStore, OutOfOrder, ParseError, Proposal, RequestTag, Tag, TagPart, Verb, as_meant};
    }
mod m6 { use raftglass::lab::{ALL, Actions, Applied, Call, Counted, ELECTION_TIMEOUT, Event, Failure, Figures, Handle, Kind, Lab, Lines, MOST_MESSAGES, Mistake,
    Part, ProgramFailure, ProgramFault, Programs, Report, Servers, Setup, Silence, Test, Verdict, linearizability, maelstrom}; }
mod m7 { use raftglass::lab::linearizability::{Evidence, Operation, check, register}; }
mod m8 { use raftglass::lab::linearizability::register::{Value, changed_nothing, done}; }
mod m9 { use raftglass::lab::maelstrom::{END, Maelstrom, NodeFailure, Outcome, name}; }
mod m10 { use raftglass::node::{BadTag, ClientId, Clock, Disk, FollowerRead, FollowerReadBody, Leadership, MAX_UNCOMMITTED_BYTES, ManualHost, NoAnswer, Node,
    Outcome, Packet, REGISTER, ReadIndex, ReadIndexBody, Replicated, Replies, Reply, RequestTag, Service, SessionTable, Sessions, Stale, StateMachine, TagPart,
    TooLarge, Transport, Written, tcp}; }
mod m11 { use raftglass::node::tcp::{Asked, AsyncClient, Client, ClientRequest, Duplex, Failure, Journal, Lines, NoAnswer, NodeEvent, Seen, Server,
    Settings, Stopper, TextService, Wrapper, now, random_number}; }
mod m12 { use raftglass::practice::{AfterStory, Answer, Answers, Applied, Arrives, Asked, Because, Change, Choice, Claim, Committed, Copies, Demonstration,
    Elected, Existence, FilterError, Flaw, Forgotten, Happens, Kind, Learner, Level, Making, Misconception, Name, Next, NextQuestion, Outcome, Possible, Prompt,
    Question, QuestionFilter, Refusals, Scene, Seed, Seen, Series, ServerInScene, Skill, Stated, Statement, Study, Timing, Traced, Unreadable, Unwanted, Wanted,
    Weak}; }
mod m13 { use raftglass::raft::{AppendReply, Apply, Backtracking, Body, Candidate, CheckPrevLog, Command, Decision, Durable, DurableId, Entries, Entry, EntryId,
    Follower, Gate, Gated, Ignored, Index, Kind, Leader, Log, Matched, Message, Options, Output, Passage, Payload, Progress, Raft, ReadId, ReadOutcome, Refusal,
    Replication, Role, Rules, ServerId, ServerSet, Term, Timer, TimerChange, TimerReason, UpToDate, VoteRefusal, Why, Write, WriteName}; }
mod m14 { use raftglass::run::{Alone, Arrival, FoundCells, Header, HeaderError, HeaderLine, How, Keeping, Lease, OpenError, OpenResult, Opening, Pace, Permit,
    Progress, RecordText, Refused, Reserve, Rewritten, RunId, Saved, Session, StoredRun, Travel, Unreadable, WhyMemory, delete, last, lessons, read_cells,
    remember, result, run_names, share, stored_runs, travel}; }
mod m15 { use raftglass::run::lessons::{check, has}; }
mod m16 { use raftglass::run::result::{Reached, Uncheckable, check, check_named, code_of_answers, code_of_lesson, code_of_run, code_of_series, goes_on, is_code,
    name_of_file, series}; }
mod m17 { use raftglass::run::share::{Agreement, FromFile, Gathering, LONGEST_FILE, LONGEST_LINK, MOST_BRANCHES, MOST_EVENTS, Performing, Reopened,
    ReopenedBranch, Reopening, SHIPPED, Selected, ShareError, SharedBranch, SharedRun, Shipped, Unwrapping, View, from_file, from_fragment, from_saved,
    is_foreign, names_run, script_in_file, script_in_fragment, speaks, standing_at, to_file, to_fragment, to_fragment_with, with_script}; }
mod m18 { use raftglass::run::travel::{BoardError, Boarding, BranchSwitch, Contrast, Difference, Differs, Passed, StepResult, Stride, Title, Travel, Turn,
    contrast}; }
mod m19 { use raftglass::script::{Asked, Asker, Attempt, Being, Cause, Challenge, Comparison, Condition, DiskState, Event, Expected, Fact, Failure, Fate, Found,
    FoundText, Goal, Header, Hindrance, Judged, JudgedAnswer, Judgement, Line, LineError, LogEntry, MessageName, MessageVerb, Next, NextStep, Number, Obstacle,
    Offer, Operator, Pattern, PeerNumber, Performance, PerformanceState, QuizQuestion, Runner, Script, ScriptError, ServerSelector, Sort, Stage, Standing, Step,
    Surroundings, USUAL_WAIT, Wait, Who, WhyFailed, command, complete, equip, parse, parse_line, parse_setup, print, print_action, print_line, print_setup, run,
    time, trace, unitless}; }
mod m20 { use raftglass::search::{Answer, Breach, BrokenRun, Found, Goal, News, Order, Question, Sample, Search, SearchProgress, Shrinker, Trial, Work, csv}; }
mod m21 { use raftglass::sim::{Action, ActionError, Actions, Armed, Branch, BranchId, Call, Client, ClientMessage, ClientRead, ClientSettings, ClientStep,
    Cluster, Compared, Comparison, Dial, DialValue, Dials, Digest, Disk, DiskChange, Doom, ENGINE, Fate, Generator, Gist, Happening, HappeningKind, History,
    InFlight, Invariant, Journal, Journey, JourneyEnd, Leg, LossReason, MessageId, Micros, Milestone, Outcome, PendingWrite, Place, Placed, Progress,
    ReadResult, Record, Replay, ReplayEnd, ReplayError, Request, RequestId, RequestOutcome, Running, Says, Server, Setup, SetupError, Source, Span, State,
    StopReason, Trip, Until, Violation, Weight, What, WhyGaveUp, WhyLost, WhyUnknown, World, chaos, equip, refuses_vote, vote_refused, weight}; }
mod m22 { use raftglass::sim::chaos::{Chaos, Dose, Fault, Unrest, heal, healing, run_until, setup}; }
mod m23 { use raftglass::store::{BLOCK, Cells, Change, Checksum, Corruption, Directory, Expected, FileStore, Folder, Found, FoundContent, KeyValues, LogFile,
    OpenError, OsDirectory, Repair, Storage, StorageError, Sum, VERSION, apply, changes, image, recover, repair, wipe}; }
mod m24 { use raftglass::text::{ABOUT_APPLIED, ABOUT_COMMIT, ABOUT_MATCH, ABOUT_NEXT, ANOTHER_SEED, ANSWER_WAITS, ARRIVED, ARRIVING, ARRIVING_FILE, AS_IT_BEGAN,
    BEGIN, CANCEL, CANDIDATE, CHAOS, CHAOS_ABOUT, CHAOS_SEED, CLOSE, CLUSTER, COMMAND, COMMAND_HINT, COMMAND_TARGET, COMMITTED, CONFLICTS, CONTROLS, COPIED,
    COPIED_LINK, COPY_BY_HAND, COPY_FILE, COPY_LINK, CUT, CUT_OFF, Catalogue, CommandState, DATA, DELETE, DELETE_BRANCHES, DELETE_SELECTED, DIALS, DISCONNECTED,
    DISK, DISK_FAULTS, DISK_LIES, DISMISS, DOCK_BOTTOM, DOCK_HEIGHT, DOCK_SIDE, DOCK_SIZE_ABOUT, DOCK_WIDTH, DONE, DRAW, DRAW_NOW, DROP_HERE, ELSEWHERE,
    ELSEWHERE_TITLE, EMPTY, ENTRY_BEFORE, ENTRY_HOLDERS, FEED, FETCHING, FIELDS, FIGURE_2, FILE, FILE_ABOUT, FILE_IS_COPIED, FIRST_COMMITTED, FITS_ID,
    FITS_LANGUAGE, FITS_PERSIST, FITS_SCRIPT, FITS_SPEED, FITS_SWITCH, FOLLOW, FOLLOWER, FOLLOWERS, FOLLOWERS_HEAD, FORGOTTEN, FROM_DISKS, FROZEN, GATHERING,
    GROUPS, HAND_OVER_TO, HAS_ANOTHER, HAS_NOTHING, HEAL_ALL, HEAL_EVERYTHING, HEAL_EVERYTHING_ABOUT, HEAL_SHORT, HINT_NOTHING_ARRIVES, IF_IT_ARRIVED,
    IMPOSSIBLE_TITLE, INSPECTOR, IN_GROUP, IN_LOG, IN_MEMORY, ISOLATE, IS_OPEN, JUMP, JUMP_HINT, KEEP, KEEP_ABOUT, KEYS, KEYS_ON, KEYS_TITLE, KEY_BACK,
    KEY_COMMAND, KEY_CRASH, KEY_DECISION, KEY_DESELECT, KEY_DROP, KEY_DUPLICATE, KEY_FASTER, KEY_HELP, KEY_HOLD, KEY_LEADER, KEY_MARK, KEY_MESSAGE, KEY_NEW_RUN,
    KEY_PLAY, KEY_REDO, KEY_RELOAD, KEY_SERVER, KEY_SLOWER, KEY_STEP, KEY_STRIP, KEY_TIME_OUT, KEY_UNDO, KEY_VALUES, KNOWS_COMMITTED, LANGUAGE_NOT_FETCHED,
    LAST_ENTRY, LATER_NOT_FETCHED, LEADER, LEGEND, LEGEND_APPEND, LEGEND_APPENDED, LEGEND_APPEND_REFUSED, LEGEND_APPLIED, LEGEND_COMMIT, LEGEND_COMMITTED,
    LEGEND_CONFLICTS, LEGEND_HEARTBEAT, LEGEND_IN_MEMORY, LEGEND_LOG, LEGEND_MATCH, LEGEND_MESSAGES, LEGEND_NEXT, LEGEND_ON_DISK, LEGEND_SERVERS, LEGEND_TERM,
    LEGEND_TIMER, LEGEND_VOTE_GRANTED, LEGEND_VOTE_REFUSED, LEGEND_VOTE_REQUEST, LINK, LINKS, LINKS_ABOUT, LINK_IS_COPIED, LOGS, LOGS_SCROLL, LOST, Label,
    Language, MARKS, MEMORY, MESSAGES, MORE, MS, NAME, NARRATION, NEW_RUN, NEW_RUN_ABOUT, NEXT_ENTRY, NONE, NOOP, NOTHING_CHOSEN, NOTHING_LATELY, NOTHING_NEW,
    NOTHING_YET, NOT_COMMITTED, NOT_DELETED, NOT_FETCHED, NOT_FETCHED_TITLE, NOT_PROPOSED, NOT_RAFT, NOT_STORED, NO_ANSWER, NO_LEADER, ONE_NETWORK, ON_DISK,
    OPEN, OPENING, OPEN_COPY, OPEN_DISKS, OPEN_FILE, OPEN_FULL, OPEN_VIEW, OUTDATED, PANELS, PANELS_ABOUT, PANELS_RESET, PANEL_CLIENTS, PANEL_CLIENTS_ABOUT,
    PANEL_DETAILS, PANEL_DETAILS_ABOUT, PANEL_DIAGRAM, PANEL_DIAGRAM_ABOUT, PANEL_EVENTS, PANEL_EVENTS_ABOUT, PANEL_LOGS, PANEL_LOGS_ABOUT, PANEL_NETWORK,
    PANEL_NETWORK_ABOUT, PANEL_PROMISES, PANEL_PROMISES_ABOUT, PANEL_RULES, PANEL_RULES_ABOUT, PANEL_SCRIPT, PANEL_SCRIPT_ABOUT, PARTITION, PARTITION_ABOUT,
    PAUSE, PAUSED, PLACE_BOTTOM, PLACE_HIDDEN, PLACE_SIDE, PLAY, PROPOSE, PROPOSED, READ_KEY, RELOAD, RESET_SETTINGS, RESUMED, RUNS, RUNS_OUT_IN, Rule,
    SAVED_RUN, SAVED_RUNS, SAVE_FILE, SEED, SELECT_ALL, SERVERS, SHARE, SHARE_TITLE, SIZE, SOME_TROUBLE, SPEED, SPLIT, STATE, STEP, STEP_SHORT, STILL_FULL,
    STOP, STOPPED, STORAGE_BLOCKED, STORAGE_FULL, Sentence, Standing, TAGLINE, TAKEN_OVER, TAP, THE_LEADER, TIME, TIMELINE, TIMER, TIME_CONTROLS, TRY_AGAIN,
    Told, UNKNOWN, UNREADABLE, UNREADABLE_TITLE, UNSAVED_RUN, VIEW, WAITING, WHOLE, WRITES, about, actions, arrived, at_moment, bad_parameter, bad_value,
    beside_parameter, bytes, cells, challenges, changed_value, chaos_level_faults, chinese, cli, clients, command, command_in_short, corruption, debugging,
    decision, deed_explained, deed_to, deed_to_link, deed_to_message, deed_to_run, deed_to_way, deeds, diagram, dose, dose_explained, election, embedding,
    entry_heading, entry_id, entry_of, entry_title, equip, events, exams, fields, figure2, file_name, finding, first_minute, fits_at, fits_hide, fits_panels,
    fits_seed, fits_servers, from_to, group_letter, grouped, groups_explained, groups_in_short, hand, happening, heard_before, hint_elections_repeat,
    hint_heartbeats_lost, hint_leaders_deposed, hint_no_election, hint_no_leader_lasts, hint_votes_split, impossible, inspect, invariant_name, journey,
    knob_field, knobs, lab, language, last_entry, leader_notes, leads, lessons, letters, link_button, link_direction_button, link_direction_state, link_length,
    link_name, link_title, log_summary, mark_at, markup, message_button, message_kind, message_name, message_title, milliseconds, more_pairs, needs_id,
    no_command, no_leader, no_leader_in, not_a_number, not_kept, not_taken, on_the_way, one_file, other_words, out_of_range, pairs_in_short, palette,
    palette_synonyms, parted, percentage, picture, picture_not_saved, practice, practising, promises, propose_to, questions, quorum, quorum_in_short,
    read_field, read_so_far, refused, refused_disks, repeated_parameter, replication, request, result_error, resumed_changed, role_and, role_in_term, rules,
    run_button, run_name, run_used, scripts, seconds, server_list, server_name, server_name_and, settings_are_good, share_agreement, share_error, shares,
    slow_direction, slow_way, solving, speak, speed, speed_number, spoken, stop_reason, storage_failed, stored, stored_run, study, term_badge, term_in_short,
    text_not_saved, theme, thousandths, time_since_heard, timeline, timer, timer_field, took, tour, traces, transfer_field, two_numbers, unknown_parameter,
    unreadable, unreadable_run, usual_decision, violation, vote, voted, votes_of, waiting_message, was_and_is, way, way_is, ways, why_ends, why_indexes,
    why_majority, why_name, why_no_vote, why_rule, why_servers, why_sides, why_sides_of_a_count, why_term, why_term_at, why_vote, write_raft, write_under_way};
    }
mod m25 { use raftglass::text::actions::{ActionText, CONNECT, CRASH, DISCONNECT, DROP, DUPLICATE, FAIL_DISK, FILL_DISK, FREEZE, FREE_DISK, HOLD, LIE, PAUSE,
    PROPOSE, QUICK_DISK, READ, RELEASE, RELOAD, REPAIR, RESTART, RESUME, SET_TIMER, SLOW_DISK, SYNC, THAW, TIME_OUT, TRANSFER, WIPE, done}; }
mod m26 { use raftglass::text::challenges::{ABOUT, ALL_CHALLENGES, BACK_TO_ATTEMPT, BEGINS_OTHERWISE, CHALLENGES, ChallengeCard, GOALS, GO_BACK, SOLUTION,
    START_AGAIN, TITLE, WATCH_SOLUTION, address_of, forbidden, heartbeats_are_rare, hindrance, hint, name_at, names, next_challenge, solved_with, standing,
    timers_are_long}; }
mod m27 { use raftglass::text::chinese::{catalogue}; }
mod m28 { use raftglass::text::cli::{DAMAGED_CODE, EMPTY, FOLDER, FORBIDDEN, FOREIGN, HELP, LEGACY_TABLE, MISSING, NEITHER_CODE_NOR_FILE, NEWER_CODE,
    NOT_A_SCRIPT, NOT_CHECKED, NO_CODE, NO_CODES, NO_MARK, NO_PAGE, NO_SCRIPT, NO_SUCH_NAME, NO_TABLE, NO_TRACE, NO_UNIT, OF, ONE_TRACE, OTHER_SCRIPT, POINTS,
    REMARK, REVIEWED, UNREPORTED, UNSAVED, WITHOUT_CODE, endless, goals_reached, marks_written, no_command, no_option, no_port, not_served, not_written, opened,
    other_lesson, output_lost, packed, refused, served, solved_with, summary, too_long, too_much, verdict}; }
mod m29 { use raftglass::text::clients::{APPLIED, ASKED_AGAIN, ASKED_FIRST, CALLERS, COPY_AGAIN, COPY_DONE, COPY_GONE, COPY_SUPPRESSED, COPY_WAITS, DIFFERS,
    DIFFERS_FOR_GOOD, DUPLICATES, DUPLICATES_WHY, IGNORED, KEY, NOT_HEARD, NOT_REACHED, NO_PAIRS, NO_REQUESTS, ON_THE_WAY, REQUESTS, SENT_ON, SIGNS,
    STATE_MACHINES, WAITS, WAY, answer, answered, answers, asked_before, asks, gave_up, redirects, repeated, sent_elsewhere}; }
mod m30 { use raftglass::text::debugging::{DEBUG, DEBUG_ABOUT, DEBUG_IN_SHORT, OPEN_EXAMPLE, OPEN_TRACE, RECORD, RECORD_ABOUT, THEN_OPEN}; }
mod m31 { use raftglass::text::diagram::{CONTROLS, DIAGRAM, Ended, FAR_HINT, FIT, FOLD, FOLD_ABOUT, FOLLOW, FOLLOW_ABOUT, GATHERING, HINT, KEYS, Key, LATEST,
    NOT_SAVED, SAVE_PNG, SAVE_SVG, ZOOM_IN, ZOOM_OUT, broken, key, lane, mark, message, origin, summary, summary_from_afar, term, tick, title}; }
mod m32 { use raftglass::text::embedding::{ABOUT, AUTO, BEGINS, CLUSTER, COLOURS, COMMAND, COPIED, COPY, COPY_AS, COPY_BY_HAND, DARK, DISKS, ELEMENT,
    ELEMENT_ABOUT, EMBED, FORGOTTEN, FRAME, FRAME_ABOUT, HEAD, HEIGHT, ID, LANGUAGE, LIGHT, LINK, LINKS, LINK_ABOUT, NARRATION, NO_PREVIEW, OF_THE_BROWSER,
    OF_THE_TAB, PARTS, PAUSED, PLAYING, PREVIEW, RUN, SCRIPT, SIZE, TITLE, WHAT, WIDTH, length}; }
mod m33 { use raftglass::text::events::{ALL_SERVERS, BEGINNING, CLEAR, COMPARED, DECIDED, DECISION_BEFORE, KINDS, Kind, LIST, NEWEST_FIRST, NEXT_DECISION,
    NO_DECISION, OLDEST_FIRST, SEARCH, SEARCH_HINT, SERVER, TO_PRESENT, WHY, decisions_of, go_there, kind, kinds_in_short, kinds_listed, nothing, reading}; }
mod m34 { use raftglass::text::exams::{ALL, JUST_BEFORE, KEY, MARKING, NAME, NO_FILE, NO_MOMENT, NO_SEED, NO_TRACE, NUMBER, ONE, RULES, TITLE, at_line,
    each_version, few_moments, key_of, newer_seed, no_kind, not_together, number, out_of_range, points, points_of, saved, seed, seed_of_trace, unwanted,
    version, written, written_quiz}; }
mod m35 { use raftglass::text::figure2::{COMMIT_INDEX, CURRENT_TERM, LAST_APPLIED, LOG, VOTED_FOR}; }
mod m36 { use raftglass::text::finding::{ASK_WHY, KEY_EVENT, SETTINGS, STEP_ON, challenge, lesson, no_majority, split_vote, two_leaders}; }
mod m37 { use raftglass::text::first_minute::{AGAIN, BACK, CLIENT, INTRODUCTION, LOST, Moment, NEXT, NOT_LOST, PITCH, RIGHT, SKIP, WRONG, client, progress}; }
mod m38 { use raftglass::text::knobs::{ABOUT_DISK, ABOUT_DISK_RANGE, ABOUT_DUPLICATION, ABOUT_ELECTION_RANGE, ABOUT_ELECTION_TIMEOUT, ABOUT_HEARTBEAT,
    ABOUT_JITTER, ABOUT_LATENCY, ABOUT_LOSS, DISK, DISK_RANGE, DUPLICATION, ELECTION_RANGE, ELECTION_TIMEOUT, HEARTBEAT, JITTER, LATENCY, LOSS}; }
mod m39 { use raftglass::text::lab::{NOTHING_WRONG, NO_LANGUAGE, NO_MESSAGES, NO_PROCESSES, NO_PROGRAM, PRINTED, about, answer, answered, begun, evidence,
    exists, failed_runs, failure, given, left_out, next_wrong_step, no_test, node_run, not_started, note, passed, progress, questions_about, repeat, runs,
    seconds_of, seed_and_time, took, wrong_step}; }
mod m40 { use raftglass::text::lessons::{ALL_LESSONS, BACK, END, EXAM_QUESTIONS, LEARN, LEARN_ABOUT, LEAVE, LESSONS, LESSONS_TITLE, LINK_IS_CUT, Lesson, Part,
    RESULT_CODE, RESULT_CODE_ABOUT, RETURN, STRAYED, TAKE_ALONG, TAKE_ALONG_ABOUT, address_of, continue_at, done_of, guessed, is_packed, minutes, name_at,
    names, needed, next_lesson, packed, questions_right, why_wrong}; }
mod m41 { use raftglass::text::markup::{escaped}; }
mod m42 { use raftglass::text::palette::{ALL_TRIED, A_SERVER, CRASH_THE_LEADER, CUT_THE_NETWORK, FIRST_THINGS, FITS_THEME, FOR_EXAMPLE, FULL_SCREEN, KEY_MENU,
    KEY_PALETTE, KEY_PRESENT, KEY_PRESENTER, LEAVE_PRESENTER, LINE_HOLDS, LINE_SAYS_NOTHING, LOOK_INTO, NOTHING_TO_TELL, ON_ITS_WAY, PALETTE, PALETTE_ABOUT,
    PALETTE_EMPTY, PALETTE_HINT, PALETTE_KEYS, PALETTE_LINE, PALETTE_LIST, PALETTE_MORE, PALETTE_WHOLE, PRESENTER, PRESENT_BACK, PRESENT_NEXT, PRESENT_STOP,
    PROPOSE_AGAIN, SEND_A_COMMAND, TRIED, WATCH_COMMAND, WATCH_CRASH, WATCH_CUT, command_explained, entry_of, in_column, in_role, line_failed, message,
    nothing_found, page_commands, seed, setting_explained, show_panel, speak_in, word_explained}; }
mod m43 { use raftglass::text::palette::page_commands::{AUTO, BACK, BRANCHES, CHINESE, COMMAND_LINE, DARK, ENGLISH, FASTER, HEAL, KEYS, LEADER, LIGHT,
    MARK_BEFORE, NEW_RUN, NEXT_MARK, NOW, PANELS, PARTITION, PAUSE, PLAY, REDO, SHARE, SLOWER, STEP, UNDO}; }
mod m44 { use raftglass::text::palette_synonyms::{DEBUG, EMBED, FULL_SCREEN, INTRODUCTION, KEYS, LEARN, LOGS, NEW_RUN, PAST, PRACTICE, SAFETY, SETTINGS, SHARE,
    SPEED, TOUR, WRITE_RAFT, for_line}; }
mod m45 { use raftglass::text::picture::{ABOUT, BACKWARDS, FROM, MAKE, MOVING, NO_SCRIPT, NO_SPEED, ONE_SCRIPT, PART, SAVE, TO, last, no_time, no_value,
    not_replayed, size, title, too_long, written}; }
mod m46 { use raftglass::text::practice::{asked, assumed, claim, kind, level, misconception, reason, reason_for, reasons, shown, story, terms}; }
mod m47 { use raftglass::text::practising::{ABOUT, AGAIN, ALL_RIGHT, ANSWER, MISSED, MORE, NEXT, NOT_SAVED, NOT_YET, NUMBER, PRINT, PRINT_ABOUT, QUESTIONS,
    RESULT, RIGHT, RIGHTLY_LEFT, SAVE_KEY, SAVE_SHEET, START, TITLE, TO_RESULT, VERSIONS, WATCH, WATCHED, WATCH_ABOUT, WEAK, WRONG, lesson, more_of, place,
    right_of, so_far, stands_at}; }
mod m48 { use raftglass::text::promises::{BROKEN, FAMILIES, Family, GO_ON_ANYWAY, HOLDS, PROMISES_ABOUT, PROMISES_TITLE, SHARE_IT, STOPPED, TO_THE_EVENT,
    TO_THE_RULES, UNCHECKED, WHY, broken_at, not_raft, promise, promises_hold, properties_hold, rules_off, stopped_by}; }
mod m49 { use raftglass::text::questions::{QUESTIONS, Question, SHORT_ANSWERS}; }
mod m50 { use raftglass::text::rules::{ABOUT, ALL_ON, ASK, CAUSE, CLEAR, EXAMPLES, EXAMPLES_ASK, FILL, GAP, NO_ANSWERS, NO_QUESTION, NO_RUNS, POSSIBLE_CAUSE,
    QUESTION, QUESTIONS, QUESTIONS_ABOUT, RULES, Rule, SAVE_CHART, SAVE_CSV, SEARCH, STOP, TIMEOUTS_FROM, TIMEOUTS_TO, TIMES, TITLE, WATCH, WRITE, WRITE_ABOUT,
    WrongLine, answered, answered_before, asked, asked_of, breach, changed, chart, example, found_after, gaps_left, in_vain, in_words, introduced,
    names_no_rule, no_number, no_rule, searched, watch}; }
mod m51 { use raftglass::text::scripts::{ALL_THAT_FITS, ANSWERS, COUNTED_TWICE, DISRUPTION, EDIT, EDIT_EXPLAINED, EDIT_RECORD, EDIT_RECORD_EXPLAINED, EXAMPLES,
    FIGURE_7, FIGURE_8, FIGURE_8_BROKEN, FIRST_ELECTION, FORGOTTEN_VOTE, FROM_THE_BEGINNING, GO_ON, JOINED, LANGUAGE, LESSON, LOG_COMPARISON, LYING_DISK,
    MADE_BY_A_SCRIPT, MINORITY, MISTAKES, NEXT_LINE, OLD_READ, PROGRESS, RECORD, RECORD_ABOUT, RECORD_LINES, RIGHT, RUN, RUN_BEFORE, RUN_BEFORE_EXPLAINED,
    RUN_EXPLAINED, SCRIPT, SCRIPT_BROKEN, SCRIPT_LEFT, SCRIPT_LINES, SCRIPT_TEXT, SCRIPT_VIEWS, SPLIT_VOTE, STOP, STOP_EXPLAINED, TEXT_BEFORE, TOO_LONG_TO_EDIT,
    UNITS, UNSCRIPTED, WATCH, WATCH_EXPLAINED, WRONG, all_that_fits, failed_at, failure, lines, met, mistake, mistake_at, mistake_in_short, mistakes,
    right_answer, script_done, script_elsewhere, script_not_fetched, script_progress, script_too_long, unitless}; }
mod m52 { use raftglass::text::solving::{EXPLANATION, IMPOSSIBLE_MESSAGE, NO, NONE, NOT_TEXT, NO_FILE, NO_QUESTION, NO_STATE, POSSIBLE_COMMIT, SENDER, YES,
    answer, assumed_commit, commit_without_entry, impossible_state, long_log, majority, no_argument, no_field, no_kind_told, no_log, not_json, other_answer,
    question, reached, reason, same_name, too_many_questions, too_many_servers, unanswered, uncommitted, unknown_log, unreachable, unread_log, unread_option,
    unread_question, wrong}; }
mod m53 { use raftglass::text::spoken::{candidacies, committed, connected, cut, elections, started, stopped}; }
mod m54 { use raftglass::text::study::{ABOUT, CREDIT, EXPLAIN, PRINTED_CREDIT, SO_DID_YOU, TITLE, answer, asked, marking, reason, results, study_results}; }
mod m55 { use raftglass::text::timeline::{ACTIVE, ACTIVE_UNSAVED, AT_DIFFERENCE, BACK_GROUP, BACK_TO_NOW, BRANCHES, BRANCHES_ABOUT, BRANCHES_NOT_SAVED,
    BRANCHES_TITLE, BRANCH_LEAVES, BRANCH_NAME, BRANCH_TREE, COMPARE, COMPARING, DELETE, GO_BACK, IN_MEMORY_BRANCH, JUMP, KEEP, Kind, LATER, LIVE, LIVE_HINT,
    LOOKING_AT_THE_PAST, MAKING_PAST, MARK_AFTER, MARK_BEFORE, NOW, NO_DIFFERENCE, ONE_SIDE, OPEN_BRANCH, OTHER_SIDE, PAST_ENDS, PLACE, REDO, REDO_IT, RENAME,
    SAVED_BRANCH, SAVE_NAME, SERVER, SERVERS_ALIKE, SHOWN_PART, STEP_BACK, UNDO, UNDO_IT, WITHDRAW, ZOOM_ALL, ZOOM_IN, ZOOM_OUT, before_its_end, before_now,
    branch_begins, branch_button, branch_deed, branch_name, branch_opened, branches_button, broken, commit, committed_up_to, delete_branch, differs,
    disk_differs, elected, entry, go_to, is_and_is, later_by, leaves, log_differs, mark, mark_kind, mark_kinds, no_more, one_and_other, past_begins, place,
    redone, restarted, role_differs, runs_on_one_side, same_until, scale, service_differs, standing_differs, stopped, term, then_in, undo_what, undone,
    value_differs}; }
mod m56 { use raftglass::text::traces::{ALIKE, ALSO_WRONG, ASK_ABOUT, ASK_ABOUT_EXPLAINED, BACK, BACK_TO_QUESTIONS, BACK_TO_TRACE, CANNOT_TELL, CONNECTED_AGAIN,
    CORRECT_FIRST, EARLIER, FIGURE_2_SAYS, FIRST_DIFFERENCE, FIRST_WRONG, LACKS_COMMANDS, LATER, LAY_UNDER, MESSAGES, NEXT_WRONG, NOT_JUDGED, NOT_KNOWN,
    NOT_WRONG, OF_ANOTHER_RUN, ONLY_CHANCE, OTHER_REASONS, PACKED, READING, RECORD_MESSAGES, SHOW_LINE, SHOW_VOTE, STEPS_DOWN, STEP_MISSING, TESTER, TESTS,
    TO_FIRST_WRONG, TRY_RIGHT, TRY_RIGHT_EXPLAINED, WHAT_HAPPENED, WHOLE_TEST, WRONG, called, differs_in_commit, differs_in_entry, differs_in_term,
    differs_in_vote, event, fault, fault_here, found, hang, line_of, may_have_more, missing, no_messages, not_judged, not_read, not_written_yet, notes_in_sight,
    nothing_wrong, old_vote, place_in_code, result, retried, right_and_wrong, right_here, said_by, servers_before, summary, tester_notes, torn, unnamed,
    unreadable, unsure, why_failed, wrong_here}; }
mod m57 { use raftglass::text::ways::{BOTH, CUT, HEAL, SLOW}; }
mod m58 { use raftglass::text::why_name::{CONFLICT_TERM, DELETED, ENTRY_TERM, HEARD, LAST_NEW, NEW_ENTRIES, STORED_ON, VOTERS, VOTES}; }
mod m59 { use raftglass::text::write_raft::{ABOUT, AGAIN, AGREEMENT, BEGIN, ELECTIONS, ENDLESS, FAILED, IN_SHORT, KEPT, MEMORY_FULL, NOT_RUN, NOT_RUN_YET,
    NO_ANSWER, NO_WORKER, OPEN, OWN_RAFT, PASSED, PERSISTENCE, PREPARING, PRINTED, PROGRAM, RUN, RUNNING, SAVE, SHOW, START_OVER, START_OVER_ABOUT, STOP,
    WRITE_RAFT, editor_words, in_line}; }
mod m60 { use raftglass::trace::{Call, Condition, Event, EventKind, Fault, FaultPlace, File, Hang, Judgement, LARGEST, MOST_LINES, Misplaced, Note, Notes,
    OldVote, Outcome, Pace, Pause, Reply, Request, ServerState, Shown, Source, Test, Trace, Unread, Unreadable, Verdict, Waiting, What, old_vote, write}; }
mod m61 { use raftglass::trace::write::{arguments, command, reply}; }
mod m62 { use raftglass::typed::{NotText, closing, decode, half_width, is_invisible, is_space, plain_ends, uncoloured}; }
mod m63 { use raftglass::ui::{clients, diagram, dial, ear, editing, embedding, entry_walk, events, first_things, geometry, glyph, keys, kit, knobs, learn,
    listing, log_window, menu, narration, palette, panels, partition, picture, presenter, promises, quorum, shell, spoken, stage, timeline, timing, views, why};
    }
mod m64 { use raftglass::ui::kit::{actions, bookmark, embedding, first_things, geometry, glyph, keys, knobs, leadership, menu, names, paper, presenter_keys,
    quorum, rows, shape, views, why}; }
mod m65 { use raftglass::ui::kit::actions::{ActionButton, ButtonRow, Group, message_buttons, server_buttons}; }
mod m66 { use raftglass::ui::kit::bookmark::{Bookmark, numbers, read_numbers}; }
mod m67 { use raftglass::ui::kit::embedding::{EmbeddedContent, Embedding, Form, Site, Source, What}; }
mod m68 { use raftglass::ui::kit::first_things::{Checklist, FirstThing, Tried, partition, two_groups}; }
mod m69 { use raftglass::ui::kit::geometry::{Caption, HALO, Point, Ring, TIMER_GAP}; }
mod m70 { use raftglass::ui::kit::glyph::{Glyph}; }
mod m71 { use raftglass::ui::kit::keys::{Command, LIST, command, command_with_control, command_with_shift, meant, normalized_key}; }
mod m72 { use raftglass::ui::kit::knobs::{InvalidNumber, Knob, NotTaken, Unit, as_it_began, reset_dials}; }
mod m73 { use raftglass::ui::kit::leadership::{Leadership}; }
mod m74 { use raftglass::ui::kit::menu::{Area, GAP, MenuPlace, Place, place}; }
mod m75 { use raftglass::ui::kit::names::{Names, Rename}; }
mod m76 { use raftglass::ui::kit::paper::{references}; }
mod m77 { use raftglass::ui::kit::presenter_keys::{Press, press}; }
mod m78 { use raftglass::ui::kit::quorum::{EntryPresence, Holds, Quorum}; }
mod m79 { use raftglass::ui::kit::rows::{Rows, Sight, VisibleRows}; }
mod m80 { use raftglass::ui::kit::shape::{Shape, escaped, lines_of}; }
mod m81 { use raftglass::ui::kit::views::{Cell, Changes, EntryDetail, EntryState, Expected, FollowerLine, KvView, Line, LinkState, LinkView, LogView, Marks,
    MemoryAndDisk, MessageDetail, RoleView, SLOW, ServerDetail, ServerView, Standing, Way, common_prefix, cut_off, hears, is_split_vote, latest_term, leader,
    on_the_ring, term_colour}; }
mod m82 { use raftglass::ui::kit::why::{Card, Compared}; }
mod m83 { use raftglass::ui::learn::{progress}; }
mod m84 { use raftglass::ui::learn::progress::{Progress, ProgressLink, TaskNote, link_fragment}; }
mod m85 { use raftglass::ui::panels::{clients, diagram, events, invariants, logs, network, rules, script}; }
mod m86 { use raftglass::ui::panels::clients::{Asked, ClientRequest, Clients, Column, CommandEntries, CommandEntry, CommandPath, Copies, Copy, Counted,
    Delivery, EntryFate, KeyRow, Pair, Path, Stop, Way, WhyAsked}; }
mod m87 { use raftglass::ui::panels::diagram::{Arrow, Chart, ChartBuilder, ChartCache, Column, DiagramItem, DiagramView, Drawing, DrawingArea, Drawn, End,
    Gatherer, HitTargets, Item, Key, Lane, LanePiece, Mark, MarkKind, MergedItem, Origin, Overview, OverviewMark, Piece, Place, Shown, Sight, Sign, Spot, State,
    Stretch, Targets, Thing, View, Viewport, VisibleItems, Weaver, all, beside, content, content_with, export, legend_rows, outline, summary, told, tooltip}; }
mod m88 { use raftglass::ui::panels::events::{EventLine, EventWindow, Filter, Kind, Kinds, Line, Occurrence, Page, Reader, Rows, Side, Sight, Told, VisibleRows,
    Window, about, classified, sorted, why}; }
mod m89 { use raftglass::ui::panels::invariants::{promises}; }
mod m90 { use raftglass::ui::panels::invariants::promises::{Broken, Highlight, Pointer, Promises, SafetyStatus, ViolatedProperty}; }
mod m91 { use raftglass::ui::panels::logs::{cell, walk, window}; }
mod m92 { use raftglass::ui::panels::logs::cell::{Cell, GAP, LETTER, class, letters, shapes}; }
mod m93 { use raftglass::ui::panels::logs::walk::{beside}; }
mod m94 { use raftglass::ui::panels::logs::window::{COLUMN, ColumnKeys, Elements, Extent, Window, column}; }
mod m95 { use raftglass::ui::panels::network::{partition, timing}; }
mod m96 { use raftglass::ui::panels::network::partition::{Groups, Stroke, boundaries, other_side}; }
mod m97 { use raftglass::ui::panels::network::timing::{Compared, Hint, TimeoutConflict, TimingWarning, between_heartbeats, hints, time_to_elect}; }
mod m98 { use raftglass::ui::panels::rules::{Bar, Progress, SIZE, WIDTH, bars, chart, export, figure, progress, svg}; }
mod m99 { use raftglass::ui::panels::rules::chart::{BAR_WIDTH, Bar, SIZE, bars, export, svg}; }
mod m100 { use raftglass::ui::panels::rules::figure::{Figure}; }
mod m101 { use raftglass::ui::panels::rules::progress::{Progress}; }
mod m102 { use raftglass::ui::panels::script::{editing, learn, listing}; }
mod m103 { use raftglass::ui::panels::script::editing::{ErrorMark, Marked, Size, error_marks, marked, selection}; }
mod m104 { use raftglass::ui::panels::script::listing::{LINE, Lines}; }
mod m105 { use raftglass::ui::picture::{Clip, Cut, LONGEST, Picture, Refusal, picture}; }
mod m106 { use raftglass::ui::shell::{dial, ear, embedding, event_follower, first_minute, first_things, palette, presenter, spoken, trace}; }
mod m107 { use raftglass::ui::shell::dial::{LAST, beside, position_of, speed_at}; }
mod m108 { use raftglass::ui::shell::event_follower::{Ear, EventFollower, FollowedEvent, Sound}; }
mod m109 { use raftglass::ui::shell::first_minute::{FOLLOWED_BY_EYE, FirstMinute, LEAD, Pace}; }
mod m110 { use raftglass::ui::shell::palette::{CommandName, Done, KeyResult, Named, Palette, Row, byte_at}; }
mod m111 { use raftglass::ui::shell::presenter::{Press, is_worth_telling, press}; }
mod m112 { use raftglass::ui::shell::spoken::{EVERY, EventSummary, Gathered, Speaker, Utterance}; }
mod m113 { use raftglass::ui::shell::trace::{Comparison, Course, Difference, Differs, Divergence, MessageDiagram, Messages, Moment, Parting, ReplayScript,
    Retry, TestTimeline, asked, comparisons, first_renamed, is_listed, is_wrong, lesson, members, message_fields, names_on_page}; }
mod m114 { use raftglass::ui::stage::{geometry, lines, moving, narration, server_shape}; }
mod m115 { use raftglass::ui::stage::lines::{following, links}; }
mod m116 { use raftglass::ui::stage::moving::{WHOLE, opacity, seen, share, timer, weight}; }
mod m117 { use raftglass::ui::stage::narration::{Diary, LATELY, Narrator, RecentEvents, Weight, is_worth_telling, weight, weightiest}; }
mod m118 { use raftglass::ui::stage::server_shape::{LIES, SHADES, ServerShape, UNPLUGGED}; }
mod m119 { use raftglass::ui::timeline::{About, Band, Beats, BranchNode, Column, Counts, Followed, Glyph, HeartbeatDetector, Kind, Lane, Line, Mark, MarkTarget,
    Marks, RoleHistory, Row, Scout, Sign, Span, Spans, Standings, State, Stretch, Track, Tracks, Traffic, TreeLine, Twig, Window, bands, beside, glyphs, lanes,
    rows, standing, ticks, tree, turned}; }
mod m120 { use raftglass::wire::{Expected, Found, FoundBytes, WireError, decode, encode, encode_into}; }
