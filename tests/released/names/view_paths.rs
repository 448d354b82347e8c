// The public paths of `text` and `ui` in `3784daf0`.
mod m0 { use raftglass::text::{ABOUT_APPLIED, ABOUT_COMMIT, ABOUT_MATCH, ABOUT_NEXT, ANOTHER_SEED, ANSWER_WAITS, ARRIVED, ARRIVING, ARRIVING_FILE, BEGIN,
    CANCEL, CANDIDATE, CHAOS, CHAOS_ABOUT, CHAOS_SEED, CLOSE, CLUSTER, COMMAND, COMMAND_HINT, COMMAND_TARGET, COMMITTED, CONFLICTS, CONTROLS, COPIED,
    COPIED_LINK, COPY_BY_HAND, COPY_FILE, COPY_LINK, CUT, CUT_OFF, Catalogue, CommandState, DATA, DELETE, DELETE_BRANCHES, DELETE_SELECTED, DIALS, DISCONNECTED,
    DISK, DISK_FAULTS, DISK_LIES, DISMISS, DOCK_BOTTOM, DOCK_HEIGHT, DOCK_SIDE, DOCK_SIZE_ABOUT, DOCK_WIDTH, DONE, DRAW, DRAW_NOW, DROP_HERE, ELSEWHERE,
    ELSEWHERE_TITLE, EMPTY, ENTRY_BEFORE, ENTRY_HOLDERS, FEED, FETCHING, FIELDS, FIGURE_2, FILE, FILE_ABOUT, FILE_IS_COPIED, FIRST_COMMITTED, FITS_ID,
    FITS_LANGUAGE, FITS_PERSIST, FITS_SCRIPT, FITS_SPEED, FITS_SWITCH, FOLLOW, FOLLOWER, FOLLOWERS, FOLLOWERS_HEAD, FORGOTTEN, FROM_DISKS, FROZEN, GATHERING,
    GROUPS, HAND_OVER_TO, HAS_ANOTHER, HAS_NOTHING, HEAL_ALL, HEAL_EVERYTHING, HEAL_EVERYTHING_ABOUT, HEAL_SHORT, HINT_NOTHING_ARRIVES, IF_IT_ARRIVED,
    IMPOSSIBLE_TITLE, INSPECTOR, IN_GROUP, IN_LOG, IN_MEMORY, ISOLATE, IS_OPEN, JUMP, JUMP_HINT, KEEP, KEEP_ABOUT, KEYS, KEYS_ON, KEYS_TITLE, KEY_BACK,
    KEY_CHOOSE, KEY_COMMAND, KEY_CONTINUE, KEY_CRASH, KEY_DECISION, KEY_DESELECT, KEY_DROP, KEY_DUPLICATE, KEY_FASTER, KEY_HELP, KEY_HOLD, KEY_LEADER, KEY_MARK,
    KEY_MESSAGE, KEY_NEW_RUN, KEY_PLAY, KEY_REDO, KEY_RELOAD, KEY_SERVER, KEY_SLOWER, KEY_STEP, KEY_STRIP, KEY_TIME_OUT, KEY_UNDO, KEY_VALUES, KNOWS_COMMITTED,
    LANGUAGE_NOT_FETCHED, LAST_ENTRY, LATER_NOT_FETCHED, LEADER, LEGEND, LEGEND_APPEND, LEGEND_APPENDED, LEGEND_APPEND_REFUSED, LEGEND_APPLIED, LEGEND_COMMIT,
    LEGEND_COMMITTED, LEGEND_CONFLICTS, LEGEND_HEARTBEAT, LEGEND_IN_MEMORY, LEGEND_LOG, LEGEND_MATCH, LEGEND_MESSAGES, LEGEND_NEXT, LEGEND_ON_DISK,
    LEGEND_SERVERS, LEGEND_TERM, LEGEND_TIMER, LEGEND_VOTE_GRANTED, LEGEND_VOTE_REFUSED, LEGEND_VOTE_REQUEST, LINK, LINKS, LINKS_ABOUT, LINK_IS_COPIED, LOGS,
    LOGS_SCROLL, LOST, Label, Language, MARKS, MEMORY, MESSAGES, MORE, MS, NAME, NARRATION, NEW_RUN, NEW_RUN_ABOUT, NEXT_ENTRY, NONE, NOOP, NOTHING_CHOSEN,
    NOTHING_LATELY, NOTHING_NEW, NOTHING_YET, NOT_COMMITTED, NOT_DELETED, NOT_FETCHED_TITLE, NOT_PROPOSED, NOT_RAFT, NOT_STORED, NO_ANSWER, NO_LEADER,
    Numbering, ONE_NETWORK, ON_DISK, OPEN, OPENING, OPEN_COPY, OPEN_DISKS, OPEN_FILE, OPEN_FULL, OPEN_VIEW, OUTDATED, PANELS, PANELS_ABOUT, PANELS_RESET,
    PANEL_CLIENTS, PANEL_CLIENTS_ABOUT, PANEL_DETAILS, PANEL_DETAILS_ABOUT, PANEL_DIAGRAM, PANEL_DIAGRAM_ABOUT, PANEL_EVENTS, PANEL_EVENTS_ABOUT, PANEL_LOGS,
    PANEL_LOGS_ABOUT, PANEL_NETWORK, PANEL_NETWORK_ABOUT, PANEL_PROMISES, PANEL_PROMISES_ABOUT, PANEL_RULES, PANEL_RULES_ABOUT, PANEL_SCRIPT,
    PANEL_SCRIPT_ABOUT, PARTITION, PARTITION_ABOUT, PAUSE, PAUSED, PLACE_BOTTOM, PLACE_HIDDEN, PLACE_SIDE, PLAY, PROPOSE, PROPOSED, READ_KEY, RELOAD,
    RESET_SETTINGS, RESUMED, RUNS, RUNS_OUT_IN, Rule, SAVED_RUN, SAVED_RUNS, SAVE_FILE, SEED, SELECT_ALL, SERVERS, SHARE, SHARE_TITLE, SIZE, SOME_TROUBLE,
    SPEED, SPLIT, STATE, STEP, STEP_SHORT, STILL_FULL, STOP, STOPPED, STORAGE_BLOCKED, STORAGE_FULL, Sentence, TAGLINE, TAKEN_OVER, TAP, THE_LEADER, TIME,
    TIMELINE, TIMER, TIME_CONTROLS, TRY_AGAIN, UNKNOWN, UNREADABLE, UNREADABLE_TITLE, UNSAVED_RUN, VIEW, WAITING, WHOLE, WRITES, about, arrived, at_moment,
    bad_parameter, bad_value, beside_parameter, bytes, cells, changed_value, chaos_level_faults, command, command_in_short, corruption, debugging, decision,
    display_width, dose, election, entry_heading, entry_id, entry_of, entry_title, fields, file_name, finding, fits_at, fits_hide, fits_panels, fits_seed,
    fits_servers, from_to, group_letter, grouped, groups_explained, groups_in_short, happening, hint_elections_repeat, hint_heartbeats_lost,
    hint_leaders_deposed, hint_no_election, hint_no_leader_lasts, hint_votes_split, impossible, inspect, invariant_name, journey, knob_field, language,
    last_entry, leader_notes, leads, letters, link_button, link_direction_button, link_direction_state, link_length, link_name, link_title, log_summary,
    mark_at, markup, message_button, message_kind, message_name, message_title, milliseconds, more_pairs, needs_id, no_command, no_leader, no_leader_in,
    not_a_number, not_kept, not_taken, on_the_way, one_file, out_of_range, pairs_in_short, parted, percentage, picture_not_saved, practising, promises,
    propose_to, questions, quorum, quorum_in_short, read_field, read_so_far, refused, refused_disks, repeated_parameter, replication, request, result_error,
    resumed_changed, role_and, role_in_term, run_button, run_name, run_used, seconds, server_list, server_name, server_name_and, set_language,
    settings_are_good, share_agreement, share_error, shares, slow_direction, solving, speak, speed, speed_number, spoken, stop_reason, storage_failed, stored,
    stored_run, study, term_badge, term_in_short, text_not_saved, theme, thousandths, time_since_heard, timer, timer_field, took, transfer_field, truncated,
    two_numbers, unknown_parameter, unreadable, unreadable_run, violation, vote, voted, votes_of, waiting_message, way, why_ends, why_ends_in, why_indexes,
    why_majority, why_no_vote, why_rule, why_servers, why_sides, why_sides_of_a_count, why_term, why_term_at, why_vote, write_under_way}; }
mod m1 { use raftglass::text::actions::{ActionText, CONNECT, CRASH, DISCONNECT, DROP, DUPLICATE, FAIL_DISK, FILL_DISK, FREEZE, FREE_DISK, HOLD, LIE, PAUSE,
    PROPOSE, QUICK_DISK, READ, RELEASE, RELOAD, REPAIR, RESTART, RESUME, SET_TIMER, SLOW_DISK, SYNC, THAW, TIME_OUT, TRANSFER, WIPE, done}; }
mod m2 { use raftglass::text::announcements::{candidacies, committed, connected, cut, elections, started, stopped}; }
mod m3 { use raftglass::text::challenges::{ABOUT, ALL_CHALLENGES, BACK_TO_ATTEMPT, BEGINS_OTHERWISE, CHALLENGES, ChallengeCard, GOALS, GO_BACK, SKIP, SOLUTION,
    START_AGAIN, TITLE, WATCH_SOLUTION, address_of, forbidden, heartbeats_are_rare, hindrance, hint, name_at, names, next_challenge, solved_with, standing,
    timers_are_long}; }
mod m4 { use raftglass::text::cli::{DAMAGED_CODE, EMPTY, FOLDER, FORBIDDEN, FOREIGN, HELP, LEGACY_TABLE, LESSON_UNCHECKED, MISSING, NEITHER_CODE_NOR_FILE,
    NEWER_CODE, NOT_A_SCRIPT, NOT_CHECKED, NO_CODE, NO_CODES, NO_MARK, NO_PAGE, NO_SCRIPT, NO_SHELL, NO_SUCH_NAME, NO_TABLE, NO_TRACE, NO_UNIT, OF, ONE_TRACE,
    OTHER_SCRIPT, OUTPUT_IS_CSV, POINTS, QUESTIONS_UNCHECKED, REMARK, REVIEWED, TWO_PORTS, UNREPORTED, UNSAVED, WITHOUT_CODE, endless, goals_reached,
    invalid_arguments, marks_written, misspelled_command, misspelled_option, no_command, no_option, no_port, not_served, not_written, one_file_at_a_time,
    opened, other_lesson, other_question, other_question_count, output_lost, packed, refused, served, solved_with, summary, takes_no_value, too_long, too_much,
    unexpected_argument, unknown_option, verdict}; }
mod m5 { use raftglass::text::cli::help::{ARGUMENTS, CHECK, CHECK_FILE, CHECK_OPEN, CHECK_STATUSES, CHECK_WATCH, COMMANDS, COMPLETIONS, COMPLETIONS_SHELL,
    COMPLETIONS_STATUSES, EXAM, EXAMPLES, EXAM_GIFT, EXAM_JSON, EXAM_KINDS, EXAM_LEVEL, EXAM_MOODLE, EXAM_OUTPUT, EXAM_QUESTIONS, EXAM_SEED, EXAM_SOLVE,
    EXAM_STATUSES, EXAM_STUDY, EXAM_TRACE, EXAM_VERSIONS, EXIT_STATUS, FIRST_SEED, HELP_COMMAND, HELP_OPTION, JSON, LAB, LAB_JOBS, LAB_LIST, LAB_MAELSTROM,
    LAB_NEW, LAB_NODES, LAB_OPEN, LAB_PROGRAM, LAB_REPLAY, LAB_RUNS, LAB_STATUSES, LAB_STRICT, LAB_TEST, NAME, OPTIONS, PICTURE, PICTURE_FILE, PICTURE_FROM,
    PICTURE_OUTPUT, PICTURE_SPEED, PICTURE_STATUSES, PICTURE_TITLE, PICTURE_TO, RESULT, RESULT_CODE, RESULT_FILE, RESULT_OUTPUT, RESULT_STATUSES, RUN, RUN_FILE,
    RUN_QUIET, RUN_STATUSES, SCORM, SCORM_FIRST_RESULT, SCORM_OUTPUT, SCORM_STATUSES, SEARCH, SEARCH_ASK, SEARCH_CSV, SEARCH_OFF, SEARCH_RUNS, SEARCH_SERVERS,
    SEARCH_SETTING, SEARCH_STATUSES, SERVE, SERVE_PORT, SERVE_PORT_OPTION, SERVE_STATUSES, USAGE, VERSION, documentation}; }
mod m6 { use raftglass::text::clients::{APPLIED, ASKED_AGAIN, ASKED_FIRST, CALLERS, COPY_AGAIN, COPY_DONE, COPY_GONE, COPY_SUPPRESSED, COPY_WAITS, DIFFERS,
    DIFFERS_FOR_GOOD, DUPLICATES, DUPLICATES_WHY, IGNORED, KEY, NOT_HEARD, NOT_REACHED, NO_PAIRS, NO_REQUESTS, ON_THE_WAY, REQUESTS, SENT_ON, SIGNS,
    STATE_MACHINES, WAITS, WAY, answer, answered, answers, asked_before, asks, gave_up, redirects, repeated, sent_elsewhere}; }
mod m7 { use raftglass::text::course::{CHALLENGE_CONTROLS, COMPLETE, CONTINUE, ELECTIONS, LOG_REPLICATION, OR_EXPLORE, PERSISTENCE_AND_CLIENTS, SAFETY,
    SEVERAL_HOURS, SKIP, START, TITLE, lessons_done, minutes, next, next_chapter, next_questions, optional, optional_topic, questions, time_left}; }
mod m8 { use raftglass::text::debug_dialog::{DEBUG, DEBUG_ABOUT, DEBUG_IN_SHORT, OPEN_EXAMPLE, OPEN_TRACE, RECORD, RECORD_ABOUT, THEN_OPEN}; }
mod m9 { use raftglass::text::diagram::{CONTROLS, DIAGRAM, Ended, FAR_HINT, FIT, FOLD, FOLD_ABOUT, FOLLOW, FOLLOW_ABOUT, GATHERING, HINT, KEYS, Key, LATEST,
    NOT_SAVED, SAVE_PNG, SAVE_SVG, ZOOM_IN, ZOOM_OUT, broken, key, lane, mark, message, origin, summary, summary_from_afar, term, tick, title}; }
mod m10 { use raftglass::text::embedding::{ABOUT, AUTO, BEGINS, CLUSTER, COLOURS, COMMAND, COPIED, COPY, COPY_AS, COPY_BY_HAND, DARK, DISKS, ELEMENT,
    ELEMENT_ABOUT, EMBED, EXITS, FORGOTTEN, FRAME, FRAME_ABOUT, HEAD, HEIGHT, ID, LANGUAGE, LIGHT, LINK, LINKS, LINK_ABOUT, NARRATION, NO_PREVIEW,
    OF_THE_BROWSER, OF_THE_TAB, PARTS, PAUSED, PLAYING, PREVIEW, RUN, SCRIPT, SIZE, TITLE, WHAT, WIDTH, length}; }
mod m11 { use raftglass::text::events::{ALL_SERVERS, BEGINNING, CLEAR, COMPARED, DECIDED, DECISION_BEFORE, KINDS, Kind, LIST, NEWEST_FIRST, NEXT_DECISION,
    NO_DECISION, OLDEST_FIRST, SEARCH, SEARCH_HINT, SERVER, TO_PRESENT, WHY, decisions_of, go_there, kind, kinds_in_short, kinds_listed, nothing, reading}; }
mod m12 { use raftglass::text::exam_solver::{EXPLANATION, IMPOSSIBLE_MESSAGE, NO, NONE, NOT_TEXT, NO_FILE, NO_QUESTION, NO_STATE, POSSIBLE_COMMIT, SENDER,
    UNEQUAL_SERVERS, YES, answer, answer_not_an_option, assumed_commit, commit_without_entry, impossible_state, long_log, majority, no_argument, no_field,
    no_kind_told, no_log, not_json, other_answer, other_size, question, reached, reason, same_name, structured_form, too_many_questions, too_many_servers,
    unanswered, uncommitted, unknown_field, unknown_log, unknown_words, unreachable, unread_log, unread_option, unread_question, unused_condition, wrong}; }
mod m13 { use raftglass::text::exam_solver::form::{COMMITTABLE, COMMITTED, COMMIT_INDEX, LOST, NEXT_INDEX, POSSIBLE, REFUSALS, REPLY, STATEMENTS, TIME, TIMING,
    VOTERS, WINNERS}; }
mod m14 { use raftglass::text::exams::{ALL, ANSWER_ROW, JUST_BEFORE, KEY, MARKING, NAME, NO_FILE, NO_MOMENT, NO_SEED, NO_TRACE, NUMBER, ONE, POINTS_ROW,
    QUESTION_ROW, REPEATS, RULES, TITLE, at_line, each_version, few_moments, key_of, newer_seed, no_kind, not_together, number, other_key, out_of_range, points,
    points_of, saved, seed, seed_of_trace, unreadable_key, unwanted, version, version_row, written, written_quiz}; }
mod m15 { use raftglass::text::faq::{QUESTIONS, Question, SHORT_ANSWERS}; }
mod m16 { use raftglass::text::figure2::{COMMIT_INDEX, CURRENT_TERM, LAST_APPLIED, LOG, VOTED_FOR}; }
mod m17 { use raftglass::text::first_minute::{AGAIN, BACK, CLIENT, INTRODUCTION, LOST, Moment, NEXT, NOT_LOST, PITCH, RIGHT, SKIP, WRONG, client, progress}; }
mod m18 { use raftglass::text::html_escaping::{escaped}; }
mod m19 { use raftglass::text::knobs::{ABOUT_DISK, ABOUT_DISK_RANGE, ABOUT_DUPLICATION, ABOUT_ELECTION_RANGE, ABOUT_ELECTION_TIMEOUT, ABOUT_HEARTBEAT,
    ABOUT_JITTER, ABOUT_LATENCY, ABOUT_LOSS, DISK, DISK_RANGE, DUPLICATION, ELECTION_RANGE, ELECTION_TIMEOUT, HEARTBEAT, JITTER, LATENCY, LOSS}; }
mod m20 { use raftglass::text::lab::{ABOUT_SAFETY, CHECKING_MESSAGES, COMMANDS_ENCODED, EARLIER_LINES_DROPPED, FaultyStep, Findings, NEEDS_DISK,
    NEEDS_DUPLICATE, NEW_PROCESS, NOTHING_WRONG, NOT_SHRUNK, NO_LANGUAGE, NO_LEADER_IN_SCHEDULES, NO_MESSAGES, NO_PROCESSES, NO_PROGRAM, NO_RESTARTS,
    NO_SCHEDULE, NO_SNAPSHOTS, NodeReport, OPTION_OF_OTHER_MODE, OUTPUT_OMITTED, PRINTED, PassedSchedules, RAISE_FILE_LIMIT, REMOVE_QUOTES, SAME_REASON,
    SHRINKING, STRICT_NOT_JUDGED, STRICT_WARNING, Status, UNSAFE_SCHEDULE, UNSAFE_STEP, about, answer, answered, begun, begun_in_two_steps, begun_with_compiler,
    cause, command_counts, describe_hint, evidence, exists, failed_runs, failure, given, hint, input_incomplete, input_is_in, invalid_node_count,
    invalid_schedule, keys_checked, last_printed_by, left_out, next_wrong_step, no_separator, no_skeleton, no_test, node_log, node_result, node_run, not_judged,
    not_positive, not_started, note, passed, passed_runs, progress, questions_about, repeat, runs, schedules_not_judged, schedules_run, seconds_of,
    seed_and_time, skeleton_not_in_npm, start_with, steps_run, steps_skipped, story, story_heading, summary, took, transcript_files, warning, wrong_step}; }
mod m21 { use raftglass::text::lessons::{ALL_LESSONS, BACK, END, EXAM_QUESTIONS, LEARN, LEARN_ABOUT, LEAVE, LESSONS, LESSONS_TITLE, LINK_IS_CUT, Lesson, Part,
    RESULT_CODE, RESULT_CODE_ABOUT, RETURN, STRAYED, TAKE_ALONG, TAKE_ALONG_ABOUT, address_of, continue_at, done_of, guessed, is_packed, minutes, name_at,
    names, next_lesson, packed, questions_right, why_wrong}; }
mod m22 { use raftglass::text::log_markup::{Segment, segments, spoken, with_marked_logs}; }
mod m23 { use raftglass::text::palette::{ALL_TRIED, A_SERVER, CRASH_THE_LEADER, CUT_THE_NETWORK, FIRST_THINGS, FITS_THEME, FOR_EXAMPLE, FULL_SCREEN, KEY_MENU,
    KEY_PALETTE, KEY_PRESENT, KEY_PRESENTER, LEAVE_PRESENTER, LINE_HOLDS, LINE_SAYS_NOTHING, LOOK_INTO, NOTHING_TO_TELL, ON_ITS_WAY, PALETTE, PALETTE_ABOUT,
    PALETTE_EMPTY, PALETTE_HINT, PALETTE_KEYS, PALETTE_LINE, PALETTE_LIST, PALETTE_MORE, PALETTE_WHOLE, PRESENTER, PRESENT_BACK, PRESENT_NEXT, PRESENT_STOP,
    PROPOSE_AGAIN, SEND_A_COMMAND, TRIED, WATCH_COMMAND, WATCH_CRASH, WATCH_CUT, command_explained, entry_of, in_column, in_role, line_failed, message,
    nothing_found, seed, setting_explained, show_panel, speak_in, word_explained}; }
mod m24 { use raftglass::text::palette::page_commands::{AUTO, BACK, BRANCHES, COMMAND_LINE, DARK, FASTER, HEAL, KEYS, LEADER, LIGHT, MARK_BEFORE, NEW_RUN,
    NEXT_MARK, NOW, PANELS, PARTITION, PAUSE, PLAY, REDO, SHARE, SLOWER, STEP, UNDO}; }
mod m25 { use raftglass::text::palette_synonyms::{DEBUG, EMBED, FULL_SCREEN, INTRODUCTION, KEYS, LEARN, LOGS, NEW_RUN, PAST, PRACTICE, SAFETY, SETTINGS, SHARE,
    SPEED, WRITE_RAFT, for_line}; }
mod m26 { use raftglass::text::picture::{ABOUT, BACKWARDS, FROM, MAKE, MOVING, NO_SCRIPT, NO_SPEED, ONE_SCRIPT, PART, SAVE, TO, last, no_time, no_value,
    not_replayed, size, title, too_long, written}; }
mod m27 { use raftglass::text::practice::{asked, assumed, claim, cluster_size, entry, kind, level, misconception, outcome, reason, reasons, sentences, shown,
    story, terms, why}; }
mod m28 { use raftglass::text::practice_ui::{ABOUT, AGAIN, ALL_RIGHT, ANSWER, MISSED, MORE, NEXT, NOT_SAVED, NOT_YET, NUMBER, PRINT, PRINT_ABOUT, QUESTIONS,
    REPEATS, RESULT, RIGHT, RIGHTLY_LEFT, SAVE_KEY, SAVE_SHEET, START, TITLE, TO_RESULT, VERSIONS, WATCH, WATCHED, WATCH_ABOUT, WEAK, WRONG, lesson, more_of,
    place, right_of, so_far, stands_at}; }
mod m29 { use raftglass::text::rules::{ABOUT, ALL_ON, ASK, BACK, CAUSE, CLEAR, EXAMPLES, EXAMPLES_ASK, FILL, GAP, NO_ANSWERS, NO_QUESTION, NO_RUNS,
    POSSIBLE_CAUSE, QUESTION, QUESTIONS, QUESTIONS_ABOUT, REVEAL, RULES, Rule, SAVE_CHART, SAVE_CSV, SEARCH, STOP, TIMEOUTS_FROM, TIMEOUTS_TO, TIMES, TITLE,
    WATCH, WRITE, WRITE_ABOUT, WrongLine, YOUR_SERVERS, answered, answered_before, asked, asked_of, breach, changed, chart, example, found_after, gaps_left,
    in_vain, in_words, introduced, names_no_rule, no_number, no_rule, searched, watch}; }
mod m30 { use raftglass::text::run_player::{ANSWER, BEGINS, EVENT, NO_ACTIVITY, NO_STEPS, PLAYER, PRINTS, applies, becomes_candidate, becomes_leader, ended,
    gets_command, gets_reply, message, moves_to_term, next_is_wrong, prints, sends, sends_heartbeats, sends_requests, sentence, starts, step_server, steps_down,
    timer_fires, with_outcome}; }
mod m31 { use raftglass::text::safety::{BROKEN, FAMILIES, Family, GO_ON_ANYWAY, HOLDS, PROMISES_ABOUT, PROMISES_TITLE, SHARE_IT, STOPPED, TO_THE_EVENT,
    TO_THE_RULES, UNCHECKED, WHY, broken_at, not_raft, promise, properties_hold, rules_off, stopped_by}; }
mod m32 { use raftglass::text::scorm::{FIRST_COUNTS, NO_FIRST_RESULT, RUN_IS_FIXED, SAVED}; }
mod m33 { use raftglass::text::scripts::{ALL_THAT_FITS, ANSWERS, COUNTED_TWICE, DISRUPTION, EDIT, EDIT_EXPLAINED, EDIT_RECORD, EDIT_RECORD_EXPLAINED, EXAMPLES,
    FIGURE_7, FIGURE_8, FIGURE_8_BROKEN, FIRST_ELECTION, FORGOTTEN_VOTE, FROM_THE_BEGINNING, GO_ON, JOINED, LANGUAGE, LESSON, LOG_COMPARISON, LYING_DISK,
    MADE_BY_A_SCRIPT, MINORITY, MISTAKES, NEXT_LINE, OLD_READ, PROGRESS, RECORD, RECORD_ABOUT, RECORD_LINES, RIGHT, RUN, RUN_BEFORE, RUN_BEFORE_EXPLAINED,
    RUN_EXPLAINED, SCRIPT, SCRIPT_BROKEN, SCRIPT_LEFT, SCRIPT_LINES, SCRIPT_TEXT, SCRIPT_VIEWS, SPLIT_VOTE, STOP, STOP_EXPLAINED, TEXT_BEFORE, TOO_LONG_TO_EDIT,
    UNITS, UNSCRIPTED, WATCH, WATCH_EXPLAINED, WRONG, all_that_fits, failed_at, failure, lines, met, mistake, mistake_at, mistake_in_short, mistakes,
    right_answer, script_done, script_elsewhere, script_not_fetched, script_progress, script_too_long, unitless}; }
mod m34 { use raftglass::text::status_and_search_labels::{ASK_WHY, KEY_EVENT, SETTINGS, STEP_ON, challenge, lesson, no_majority, split_vote, two_leaders}; }
mod m35 { use raftglass::text::timeline::{ACTIVE, ACTIVE_UNSAVED, AT_DIFFERENCE, BACK_GROUP, BACK_TO_NOW, BRANCHES, BRANCHES_ABOUT, BRANCHES_NOT_SAVED,
    BRANCHES_TITLE, BRANCH_LEAVES, BRANCH_NAME, BRANCH_TREE, COMPARE, COMPARING, DELETE, GO_BACK, IN_MEMORY_BRANCH, JUMP, KEEP, Kind, LATER, LIVE, LIVE_HINT,
    LOOKING_AT_THE_PAST, MAKING_PAST, MARK_AFTER, MARK_BEFORE, NOW, NO_DIFFERENCE, ONE_SIDE, OPEN_BRANCH, OTHER_SIDE, PAST_ENDS, PLACE, REDO, REDO_IT, RENAME,
    SAVED_BRANCH, SAVE_NAME, SERVER, SERVERS_ALIKE, SHOWN_PART, STEP_BACK, UNDO, UNDO_IT, WITHDRAW, ZOOM_ALL, ZOOM_IN, ZOOM_OUT, before_its_end, before_now,
    branch_begins, branch_button, branch_name, branch_opened, branches_button, broken, commit, committed_up_to, delete_branch, differs, disk_differs, elected,
    entry, go_to, later_by, leaves, log_differs, mark, mark_kind, mark_kinds, no_more, past_begins, place, redone, restarted, role_differs, runs_on_one_side,
    same_until, scale, service_differs, standing_differs, stopped, term, then_in, undo_what, undone, value_differs}; }
mod m36 { use raftglass::text::traces::{ALIKE, ALSO_WRONG, ASK_ABOUT, ASK_ABOUT_EXPLAINED, BACK, BACK_TO_QUESTIONS, BACK_TO_TRACE, CANNOT_TELL, CONNECTED_AGAIN,
    CORRECT_FIRST, EARLIER, FIGURE_2_SAYS, FIRST_DIFFERENCE, FIRST_WRONG, HARMLESS, HARMLESS_STEP, LACKS_COMMANDS, LATER, LAY_UNDER, MAELSTROM_LOG, MESSAGES,
    NEXT_WRONG, NOT_JUDGED, NOT_KNOWN, NOT_WRONG, OF_ANOTHER_RUN, ONLY_CHANCE, OTHER_REASONS, PACKED, READING, RECORD_MESSAGES, SHOW_LINE, SHOW_VOTE,
    STEPS_DOWN, STEP_MISSING, TESTER, TESTS, TO_FIRST_WRONG, TRY_RIGHT, TRY_RIGHT_EXPLAINED, WHAT_HAPPENED, WHOLE_TEST, WRONG, called, cause, differs_in_commit,
    differs_in_entry, differs_in_term, differs_in_vote, ending, event, fault, fault_here, found, hang, hang_in, hints, line_of, loss, may_have_more, missing,
    no_messages, not_judged, not_read, not_written_yet, notes_in_sight, nothing_wrong, old_vote, outcome_label, overview, place_in_code, read_up_to, result,
    retried, right_and_wrong, right_here, said_by, servers_before, summary, tester_notes, torn, unnamed, unreadable, unsure, why_failed, with_times,
    wrong_here}; }
mod m37 { use raftglass::text::user_study_quiz::{ABOUT, CONDITIONS, CREDIT, EXPLAIN, PRINTED_CREDIT, RESULT_COLUMNS, SO_DID_YOU, TITLE, answer, asked, marking,
    of_students, reason, results, study_results, topic, written_task}; }
mod m38 { use raftglass::text::ways::{BOTH, CUT, HEAL, SLOW}; }
mod m39 { use raftglass::text::why_name::{CONFLICT_TERM, DELETED, ENTRY_TERM, HEARD, LAST_NEW, NEW_ENTRIES, STORED_ON, VOTERS, VOTES}; }
mod m40 { use raftglass::text::write_raft::{ABOUT, AGAIN, AGREEMENT, BEGIN, ELECTIONS, ENDLESS, FAILED, IN_SHORT, KEPT, MEMORY_FULL, NOT_RUN, NOT_RUN_YET,
    NO_ANSWER, NO_WORKER, OPEN, OWN_RAFT, PASSED, PERSISTENCE, PREPARING, PRINTED, PROGRAM, RUN, RUNNING, SAVE, SHOW, START_OVER, START_OVER_ABOUT, STOP,
    WRITE_RAFT, editor_words, in_line}; }
mod m41 { use raftglass::text::write_raft::program::{EXITED, NO_RANDOMNESS, PRINTS_CUT, SEVERAL_LINES, no_clock, no_module, not_an_object, returned_nothing,
    returned_promise, returned_value}; }
mod m42 { use raftglass::text::write_raft::reference::{FIGURE_2, PROTOCOL, Section}; }
mod m43 { use raftglass::text::write_raft::results::{ABOUT, AGREEMENT, AGREEMENT_FINISHED, ELECTIONS, ELECTIONS_FINISHED, FAILED, LOADING_RUN, NEEDS_DUPLICATE,
    NOTHING_TO_WATCH, NOT_JUDGED, NOT_LOADED, NOT_RUN_YET, NO_DISK, NO_WORKER, OPENS_TAB, OUTDATED, PARTLY_CHECKED, PASSED, PERSISTENCE, PERSISTENCE_FINISHED,
    PRINTED, RUNNING, RUN_AGAIN, RUN_ALL, RUN_FIRST, RUN_PART, RUN_TEST, RUN_TO_WATCH, SAFETY, SAFETY_FINISHED, SKIPPED, STOP, WARNING, capitalized,
    first_schedule, next_test, not_judged, part_finished, parts_finished, requirement, run_up_to, running, running_schedule, sentence, with_outdated}; }
mod m44 { use raftglass::text::write_raft::workbench::{BRING_BACK, CHANGED_ELSEWHERE, CONFLICT, FIGURE_2, FILE_NOT_READ, NOT_SAVED, NO_STARTER, NO_VERSIONS,
    OPENED, PROGRAM, PROTOCOL, RESTORE, RESTORE_ABOUT, SAVED, STARTED_OVER, USE_OTHER, VERSIONS, VERSIONS_ABOUT, VERSIONS_NOT_SAVED, WAS_EMPTY, file_error,
    save_error, version}; }
mod m45 { use raftglass::ui::{kit}; }
mod m46 { use raftglass::ui::learn::course::{CHAPTERS, Chapter, CourseStatus, FINAL_STEPS, Step, mistake_lessons, steps}; }
mod m47 { use raftglass::ui::learn::progress::{LabPart, Progress, ProgressLink, TaskNote, link_fragment}; }
mod m48 { use raftglass::ui::learn::staging::{is_staging}; }
mod m49 { use raftglass::ui::learn::task::{TaskKind, TaskNote}; }
mod m50 { use raftglass::ui::learn::test_result::{Outcome, RemarkKind, TestResult, fingerprint}; }
mod m51 { use raftglass::ui::learn::test_results::{SAFETY, TestResults, name_of, part_of, take_longest, tests_of}; }
mod m52 { use raftglass::ui::panels::clients::{ClientRequest, Clients, Column, CommandEntries, CommandEntry, CommandPath, Delivery, EntryFate, KeyRow,
    WhyAsked}; }
mod m53 { use raftglass::ui::panels::diagram::{Arrow, Chart, ChartBuilder, ChartCache, Column, DiagramItem, DiagramView, Drawing, DrawingArea, End, HitTargets,
    Item, Key, Lane, LanePiece, Mark, MarkKind, MergedItem, Origin, Overview, OverviewMark, State, Stretch, Viewport, VisibleItems, all, beside, content,
    content_with, export, legend_rows, outline, summary, tooltip}; }
mod m54 { use raftglass::ui::panels::events::{EventLine, EventWindow, Filter, Kind, Kinds, Occurrence, Rows, Side, VisibleRows, about, classified, why}; }
mod m55 { use raftglass::ui::panels::invariants::{promises}; }
mod m56 { use raftglass::ui::panels::invariants::safety_status::{Highlight, SafetyStatus, ViolatedProperty}; }
mod m57 { use raftglass::ui::panels::logs::{walk}; }
mod m58 { use raftglass::ui::panels::logs::cell::{Cell, GAP, LETTER, class, letters, shapes}; }
mod m59 { use raftglass::ui::panels::logs::keyboard_navigation::{beside}; }
mod m60 { use raftglass::ui::panels::logs::window::{COLUMN, ColumnKeys, Extent, Window, column}; }
mod m61 { use raftglass::ui::panels::network::partition::{Groups, Stroke, boundaries, midpoint, other_side}; }
mod m62 { use raftglass::ui::panels::network::timing::{TimeoutConflict, TimingWarning, between_heartbeats, hints, time_to_elect}; }
mod m63 { use raftglass::ui::panels::rules::{chart, progress}; }
mod m64 { use raftglass::ui::panels::rules::figure::{Figure}; }
mod m65 { use raftglass::ui::panels::rules::search_progress::{Progress}; }
mod m66 { use raftglass::ui::panels::rules::survey_histogram::{BAR_WIDTH, Bar, SIZE, bars, export, svg}; }
mod m67 { use raftglass::ui::panels::script::{editing}; }
mod m68 { use raftglass::ui::panels::script::editor_geometry::{ErrorMark, Size, error_marks, selection}; }
mod m69 { use raftglass::ui::panels::script::listing::{LINE, Lines}; }
mod m70 { use raftglass::ui::picture::{Clip, LONGEST, MAX_SECONDS, Picture, Refusal, picture}; }
mod m71 { use raftglass::ui::shared_models::{bookmark, first_things, glyph, menu, rows}; }
mod m72 { use raftglass::ui::shared_models::actions::{ActionButton, ButtonRow, Group}; }
mod m73 { use raftglass::ui::shared_models::embedding::{EmbeddedContent, Embedding, Form, Site, Source}; }
mod m74 { use raftglass::ui::shared_models::geometry::{Caption, HALO, Point, Ring, TIMER_GAP}; }
mod m75 { use raftglass::ui::shared_models::keys::{Command, LIST, command, command_with_control, command_with_shift, normalized_key}; }
mod m76 { use raftglass::ui::shared_models::knobs::{InvalidNumber, Knob, Unit, reset_dials}; }
mod m77 { use raftglass::ui::shared_models::leadership::{Leadership}; }
mod m78 { use raftglass::ui::shared_models::lesson_bookmark::{Bookmark, numbers, read_numbers}; }
mod m79 { use raftglass::ui::shared_models::menu_placement::{Area, GAP, MenuPlace, place}; }
mod m80 { use raftglass::ui::shared_models::message_icons::{Glyph}; }
mod m81 { use raftglass::ui::shared_models::names::{Names}; }
mod m82 { use raftglass::ui::shared_models::onboarding::{Checklist, FirstThing, partition, two_groups}; }
mod m83 { use raftglass::ui::shared_models::paper::{references}; }
mod m84 { use raftglass::ui::shared_models::presenter_keys::{Press, press}; }
mod m85 { use raftglass::ui::shared_models::quorum::{EntryPresence, Quorum}; }
mod m86 { use raftglass::ui::shared_models::shape::{Shape, escaped, lines_of}; }
mod m87 { use raftglass::ui::shared_models::views::{Cell, Changes, EntryDetail, EntryState, Expected, FollowerLine, KvView, LinkState, LinkView, LogView, Marks,
    MemoryAndDisk, MessageDetail, RoleView, SLOW, ServerDetail, ServerView, common_prefix, cut_off, hears, is_split_vote, latest_term, leader, on_the_ring,
    term_colour}; }
mod m88 { use raftglass::ui::shared_models::virtual_scrolling::{Rows, VisibleRows}; }
mod m89 { use raftglass::ui::shared_models::why::{Card, Compared}; }
mod m90 { use raftglass::ui::shell::{dial, event_follower}; }
mod m91 { use raftglass::ui::shell::first_minute::{FOLLOWED_BY_EYE, FirstMinute, LEAD, Pace, page_classes, with_single_candidate}; }
mod m92 { use raftglass::ui::shell::host_page_events::{EventFollower, FollowedEvent}; }
mod m93 { use raftglass::ui::shell::palette::{CommandName, KeyResult, Palette, Row, byte_at}; }
mod m94 { use raftglass::ui::shell::presenter::{Press, is_worth_telling, press}; }
mod m95 { use raftglass::ui::shell::speed_slider::{LAST, beside, position_of, speed_at}; }
mod m96 { use raftglass::ui::shell::spoken::{EVERY, EventSummary, Speaker, Utterance}; }
mod m97 { use raftglass::ui::shell::trace::{Caption, Comparison, Divergence, Frame, Logs, MessageDiagram, Moment, Playback, Position, ReplayScript, RoleChange,
    ServerActivity, TestTimeline, comparisons, first_renamed, is_listed, lesson, members, message_fields, message_fields_in, names_on_page, readable_json}; }
mod m98 { use raftglass::ui::stage::{lines}; }
mod m99 { use raftglass::ui::stage::lines_between_servers::{following, links, px}; }
mod m100 { use raftglass::ui::stage::motion::{MessageIcon, MessageLabel, MessageVisitor, Motion, MovingMessage}; }
mod m101 { use raftglass::ui::stage::moving::{WHOLE, opacity, share, timer, weight}; }
mod m102 { use raftglass::ui::stage::narration::{LATELY, Narrator, RecentEvents, Weight, is_worth_telling, weight, weightiest}; }
mod m103 { use raftglass::ui::stage::server_shape::{CROSS, LIES, SHADES, ServerShape, UNPLUGGED}; }
mod m104 { use raftglass::ui::timeline::{Band, BranchNode, Column, Counts, Glyph, HeartbeatDetector, Kind, Lane, Mark, MarkTarget, Marks, RoleHistory, Row,
    Sign, Span, Spans, State, Stretch, Track, Tracks, Traffic, TreeLine, Window, bands, beside, glyphs, lanes, role_change, rows, standing, ticks, tree,
    turned}; }
