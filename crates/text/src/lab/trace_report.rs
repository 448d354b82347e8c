//! Writes the findings of a run into the `end` line of its trace, from which the web app shows them.

use super::{Findings, cause, hint, not_judged, note};
use raftglass_trace::quoted;

impl Findings {
    /// Returns the `trace` of the run, with these findings as the field `report` of its last line.
    pub fn added_to(&self, trace: &str) -> String {
        let steps = self.steps.iter().enumerate();
        let mut remarks =
            Vec::from_iter(steps.map(|(position, step)| self.step_line(position, &step.with_section())));
        remarks.extend(self.cause.iter().map(|(_, text)| cause(text)));
        remarks.extend(self.not_judged.as_deref().map(not_judged));
        remarks.extend(self.hints.iter().map(|text| hint(text)).chain(self.note.as_deref().map(note)));
        let list =
            |items: &mut dyn Iterator<Item = String>| Some(format!("[{}]", Vec::from_iter(items).join(",")));
        let (handler, lesson) = self.advice.unzip();
        let fields = [
            ("failure", self.failure.as_deref().map(quoted)),
            ("remarks", list(&mut remarks.iter().map(|text| quoted(text)))),
            ("story", list(&mut self.story_and_evidence().map(|line| quoted(&line)))),
            ("steps", list(&mut self.step_times.iter().map(|(number, time)| format!("[{number},{time}]")))),
            (
                "first",
                self.main_step()
                    .filter(|step| !step.is_failure || self.deciding.is_none())
                    .map(|step| step.line.to_string()),
            ),
            ("deciding", self.deciding.map(|time| time.to_string())),
            ("handler", handler.flatten().map(quoted)),
            ("lesson", lesson.map(quoted)),
        ];
        let fields = fields.into_iter().filter_map(|(name, value)| Some(format!("\"{name}\":{}", value?)));
        let Some(open) = trace.strip_suffix("}\n") else { return trace.to_owned() };
        format!("{open},\"report\":{{{}}}}}\n", Vec::from_iter(fields).join(","))
    }

    /// Returns the lines of the story and of the evidence. Those that are no headings begin with a space.
    pub fn story_and_evidence(&self) -> impl Iterator<Item = String> {
        let story = self.story.iter().enumerate();
        let story =
            story.map(|(position, line)| if position == 0 { line.clone() } else { format!(" {line}") });
        story.chain(self.evidence.iter().cloned())
    }
}
