use super::End::{Recover, RecoverOnPlay, Unchanged};
use super::Look::{Lesson, Notes, Prompts, Simulator, Steps};
use super::Origin::*;
use super::Resume::{Always, Cluster, UntilEnd};
use super::*;

const PLAIN: &str = "elect S1";
const NOTE: &str = "> A note.\nelect S1";
const PROMPT: &str = "! Crash S1.\ncrash S1";
const OPEN_QUESTION: &str = "? Why?";
const QUIZ: &str = "? Who leads?\n+ S1\n- S2";

#[test]
fn mode_follows_from_script_origin_and_options() {
    #[rustfmt::skip]
    let table = [
        // script       origin          query                   look       resume    end            pinned
        (PLAIN,         Linked,         "",                     Simulator, Cluster,  Unchanged,     false),
        (PLAIN,         Linked,         "embed",                Notes,     Cluster,  Unchanged,     false),
        (NOTE,          Dropped,        "",                     Lesson,    Always,   Recover,       true),
        (NOTE,          Linked,         "",                     Simulator, Cluster,  Unchanged,     true),
        (NOTE,          Inline,         "",                     Simulator, Cluster,  Unchanged,     true),
        (NOTE,          Linked,         "embed",                Steps,     Cluster,  Unchanged,     true),
        (NOTE,          Direct,         "embed",                Steps,     Cluster,  Unchanged,     true),
        (NOTE,          Linked,         "embed&at=end",         Notes,     Cluster,  Unchanged,     false),
        (NOTE,          Linked,         "embed&panels=logs",    Simulator, Cluster,  Unchanged,     false),
        (PROMPT,        Dropped,        "",                     Lesson,    Always,   Recover,       true),
        (PROMPT,        Linked,         "",                     Lesson,    Always,   Recover,       true),
        (PROMPT,        Inline,         "",                     Lesson,    UntilEnd, Unchanged,     true),
        (PROMPT,        Direct,         "",                     Prompts,   Cluster,  Unchanged,     true),
        (PROMPT,        Linked,         "at=end",               Prompts,   Cluster,  Unchanged,     false),
        (PROMPT,        Linked,         "persist=named&id=a",   Prompts,   Cluster,  Unchanged,     true),
        (PROMPT,        Linked,         "embed",                Steps,     Cluster,  Unchanged,     true),
        (PROMPT,        Inline,         "embed",                Steps,     Cluster,  Unchanged,     true),
        (PROMPT,        Linked,         "embed&panels=logs",    Prompts,   Cluster,  Unchanged,     false),
        (OPEN_QUESTION, Linked,         "",                     Simulator, Always,   Recover,       true),
        (OPEN_QUESTION, Inline,         "embed",                Steps,     UntilEnd, Unchanged,     true),
        (QUIZ,          Dropped,        "",                     Lesson,    Always,   Recover,       true),
        (QUIZ,          Linked,         "",                     Lesson,    Always,   Recover,       true),
        (QUIZ,          Linked,         "embed",                Lesson,    Always,   Recover,       true),
        (QUIZ,          Linked,         "at=end",               Lesson,    UntilEnd, Unchanged,     true),
        (QUIZ,          Inline,         "embed",                Lesson,    UntilEnd, Unchanged,     true),
        (QUIZ,          Inline,         "embed&hide=exits",     Lesson,    Always,   Unchanged,     true),
        (QUIZ,          Direct,         "embed",                Lesson,    Cluster,  Unchanged,     true),
        (QUIZ,          BuiltIn,        "",                     Lesson,    Always,   Recover,       true),
        (QUIZ,          BuiltIn,        "at=end",               Lesson,    UntilEnd, Unchanged,     true),
        (NOTE,          BuiltInDemo,    "",                     Lesson,    Always,   RecoverOnPlay, true),
        (NOTE,          CustomSolution, "",                     Simulator, Always,   RecoverOnPlay, true),
        (NOTE,          CustomReplay,   "at=end",               Lesson,    Always,   RecoverOnPlay, true),
        (PLAIN,         Exercise,       "at=end",               Simulator, Always,   Recover,       true),
        (PLAIN,         Rules,          "",                     Simulator, Always,   Unchanged,     true),
    ];
    for (script, origin, query, look, resume, end, is_pinned) in table {
        let (options, problems) = raftglass_embed::parse(&format!("script-url=a.raft&{query}"));
        assert_eq!(problems, []);
        let mode =
            Mode::of(&Script::parse(script).unwrap(), origin, options.at.unwrap_or_default(), &options);
        assert_eq!(
            (mode.look, mode.resume, mode.end, mode.is_pinned),
            (look, resume, end, is_pinned),
            "{script:?} from {origin:?} with `{query}`"
        );
    }
}
