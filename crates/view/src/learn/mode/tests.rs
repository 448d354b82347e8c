use super::End::{Free, Held, HeldThenRecovered as Recovered};
use super::Look::{Lesson, Notes, Prompts, Steps};
use super::Origin::{Author, BuiltIn, Demo, Exercise};
use super::Resume::{Always, Cluster, UntilEnd};
use super::*;

const PLAIN: &str = "elect S1";
const NOTE: &str = "> A note.\nelect S1";
const SHOW: &str = "elect S1\nshow votes";
const PROMPT: &str = "! Crash S1.\ncrash S1";
const OPEN_QUESTION: &str = "? Why?";
const QUIZ: &str = "? Who leads?\n+ S1\n- S2";

#[test]
fn mode_follows_from_script_origin_and_options() {
    let (panel, simulator) = (Origin::Simulator, Look::Simulator);
    #[rustfmt::skip]
    let table = [
        // script       origin    query                 look       resume    end        pinned
        (PLAIN,         Author,   "",                   simulator, Cluster,  Free,      false),
        (PLAIN,         Author,   "embed",              Notes,     Cluster,  Free,      false),
        (SHOW,          Author,   "",                   Steps,     Always,   Held,      true),
        (NOTE,          Author,   "",                   Steps,     Always,   Held,      true),
        (NOTE,          Author,   "embed",              Steps,     Cluster,  Held,      true),
        (NOTE,          Author,   "persist=named&id=a", Steps,     Cluster,  Held,      true),
        (NOTE,          Author,   "embed&at=end",       Notes,     Cluster,  Free,      false),
        (NOTE,          Author,   "panels=logs",        simulator, Cluster,  Free,      false),
        (NOTE,          Author,   "embed&panels=logs",  simulator, Cluster,  Free,      false),
        (NOTE,          panel,    "",                   simulator, Cluster,  Free,      true),
        (NOTE,          panel,    "embed",              Steps,     Cluster,  Free,      true),
        (PROMPT,        Author,   "",                   Lesson,    Always,   Recovered, true),
        (PROMPT,        Author,   "embed",              Lesson,    Cluster,  Recovered, true),
        (PROMPT,        Author,   "persist=named&id=a", Lesson,    Cluster,  Recovered, true),
        (PROMPT,        Author,   "embed&panels=logs",  Lesson,    Cluster,  Recovered, false),
        (PROMPT,        Author,   "at=end",             Prompts,   Cluster,  Free,      false),
        (PROMPT,        panel,    "",                   Prompts,   Cluster,  Free,      true),
        (OPEN_QUESTION, Author,   "",                   Lesson,    Always,   Recovered, true),
        (QUIZ,          Author,   "",                   Lesson,    Always,   Recovered, true),
        (QUIZ,          Author,   "embed",              Lesson,    Always,   Recovered, true),
        (QUIZ,          Author,   "at=end",             Lesson,    UntilEnd, Free,      true),
        (QUIZ,          Author,   "at=end&hide=exits",  Lesson,    Always,   Free,      true),
        (QUIZ,          panel,    "embed",              Lesson,    Cluster,  Free,      true),
        (QUIZ,          BuiltIn,  "",                   Lesson,    Always,   Recovered, true),
        (QUIZ,          BuiltIn,  "at=end",             Lesson,    UntilEnd, Free,      true),
        (NOTE,          Demo,     "",                   Lesson,    Always,   Recovered, true),
        (NOTE,          Demo,     "at=end",             Lesson,    Always,   Recovered, true),
        (PLAIN,         Exercise, "at=end",             simulator, Always,   Free,      true),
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
