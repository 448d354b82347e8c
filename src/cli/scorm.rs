//! `raftglass scorm`: packages the page with a lesson, a challenge or practice questions as SCORM 1.2.
//!
//! A learning platform displays the package and receives the student's score.

use super::arguments::ScormArgs;
use super::error_formatting::{escape_control, fail, fail_at, warn_at};
use super::file_endings::FileFormat;
use super::host::Host;
use super::lesson_names::BuiltIn;
use super::outcome::Outcome;
use super::question_kinds::parse_filter;
use super::script_file::{self, ScriptFile};
use super::{key_warnings, own_files, run_script};
use raftglass_run::share::{FromFile, ShareError, from_file, is_foreign};
use raftglass_script::script::{Challenge, Line, Script};
use raftglass_text::common::html_escaping::escaped;
use raftglass_text::embedding::scorm;
use raftglass_text::learn::challenges;
use raftglass_text::learn::lessons::{RESULT_CODE, address_of, packed};
use raftglass_text::learn::{practice, practice_ui};
use raftglass_text::{self as text, cli};
use raftglass_view::learn::mode::question_lines;
use rawzip::crc32;

/// HTML template of the SCORM package's launch page, which the learning platform opens.
const LAUNCH_PAGE: &str = include_str!("../../www/scorm/start.html");
/// JavaScript that communicates with the learning platform's SCORM API.
const SCORM_SCRIPT: &str = include_str!("../../www/scorm/scorm.js");
/// Style sheet of the launch page.
const LAUNCH_STYLES: &str = include_str!("../../www/scorm/scorm.css");
/// Path of a teacher's own script within the SCORM package.
const CUSTOM_SCRIPT_PATH: &str = "lesson.txt";
/// Unix time of 1980-01-01, the earliest date in a zip file. A fixed timestamp makes packages reproducible.
const ZIP_EPOCH: i64 = 315_532_800;

/// The name that selects practice questions, as in `practice` or `practice=elected*5`, and the kind in their
/// `raft-result` events.
const PRACTICE: &str = "practice";
/// The kind in a `raft-result` event, by which the page reports a score, for a lesson.
const LESSON: &str = "lesson";
/// The kind in a `raft-result` event, by which the page reports a score, for a challenge.
const CHALLENGE: &str = "challenge";

/// Builds the SCORM package of a lesson, challenge or practice questions, and writes it to a zip file.
pub(super) fn run(args: &ScormArgs, host: &mut dyn Host) -> Outcome {
    let Some(site) = host.site() else { return fail(&cli::NO_PAGE, host) };
    let unit = match Unit::load(&args.target, &site, host) {
        Ok(unit) => unit,
        Err(outcome) => return outcome,
    };
    if args.first_result && unit.result_id.0 == CHALLENGE {
        return fail(&scorm::NO_FIRST_RESULT, host);
    }
    let file = args.output.clone().unwrap_or_else(|| format!("{}.zip", unit.name));
    if args.output.is_none()
        && let Err(message) = own_files::check(&file, host)
    {
        return fail(&message, host);
    }
    if let Err(error) = host.write(&file, &unit.package(site, args.first_result)) {
        return fail(&cli::not_written(&file, &error), host);
    }
    host.print(&escape_control(&cli::packed(&file, &unit.title)));
    FileFormat::Scorm.check_ending(&file, host);
    Outcome::Passed
}

type File = (String, Vec<u8>);

/// The content of a SCORM package: a lesson, a challenge or practice questions.
struct Unit {
    /// Name used for the package's file and identifier.
    name: String,
    title: String,
    /// Kind and name of the page's `raft-result` events whose score is reported to the learning platform.
    result_id: (&'static str, String),
    /// Location of the script that the page opens.
    script: String,
    /// Script files to include, one per language.
    scripts: Vec<File>,
}

impl Unit {
    /// Loads the practice questions, script file, lesson or challenge named `target`. Prints an error on failure.
    fn load(target: &str, site: &[File], host: &mut dyn Host) -> Result<Unit, Outcome> {
        if let Some(filter) =
            target.strip_prefix(PRACTICE).filter(|rest| rest.is_empty() || rest.starts_with([':', '=']))
        {
            return Unit::practice(filter.trim_start_matches([':', '=']))
                .map_err(|error| fail_at(target, &error, host));
        }
        let built_in = BuiltIn::named(target).map(|built_in| match built_in {
            BuiltIn::Lesson(lesson) => {
                (LESSON, lesson.name, lesson.title, lesson.path(), address_of(lesson.name))
            }
            BuiltIn::Challenge(card) => {
                (CHALLENGE, card.name, card.title, card.path(), challenges::address_of(card.name))
            }
        });
        if let Some((kind, name, title, path, script)) = built_in
            && site.iter().any(|(file, _)| *file == path)
        {
            let (folder, file) = script.rsplit_once('/').unwrap_or_default();
            let is_translation = |path: &str| path.starts_with(folder) && path.ends_with(&format!("/{file}"));
            let scripts = site.iter().filter(|(path, _)| is_translation(path));
            let scripts = scripts.map(|(path, text)| (packed(path), text.clone())).collect();
            let (name, result_id) = (name.to_owned(), (kind, name.to_owned()));
            return Ok(Unit { name, title: title.to_string(), result_id, script: packed(&script), scripts });
        }
        let (file, bytes) = match script_file::read(target, host)? {
            ScriptFile::Text { file, bytes } => (file, bytes),
            ScriptFile::BuiltIn(task) => return Unit::load(&task, site, host),
        };
        let file = file.rsplit(['/', '\\']).next().unwrap_or(&file);
        let name = file.strip_suffix(".raft").unwrap_or(file).to_owned();
        match from_file(&bytes) {
            Ok(FromFile::Script(script)) if is_gradable(&script) => {
                warn_about_script(target, &script, host);
                let kind = if Challenge::of(&script).is_some() { CHALLENGE } else { LESSON };
                let title = script.title().unwrap_or(&name).to_owned();
                let (script, result_id) = (CUSTOM_SCRIPT_PATH.to_owned(), (kind, String::new()));
                Ok(Unit { name, title, result_id, scripts: vec![(script.clone(), bytes)], script })
            }
            Ok(FromFile::Script(_)) => Err(fail_at(target, &cli::NO_MARK, host)),
            Err(error @ ShareError::Script(_)) if !is_foreign(&bytes) => {
                Err(run_script::report_invalid(target, &bytes, &error, host))
            }
            _ => Err(fail_at(target, &cli::NOT_A_SCRIPT, host)),
        }
    }

    /// Creates the content of a package of practice questions from a filter such as `elected*5`, with an
    /// optional kind and count.
    fn practice(filter: &str) -> Result<Unit, String> {
        let filter = parse_filter(filter)?;
        let about = filter.kind.map(|kind| practice::kind(kind).to_string());
        let title = [practice_ui::TITLE.to_string()].into_iter().chain(about).collect::<Vec<_>>().join(": ");
        let name = format!("{PRACTICE}-{filter}").replace('*', "-x").trim_end_matches('-').to_owned();
        let result_id = (PRACTICE, filter.to_string());
        Ok(Unit { name, title, result_id, script: format!("{PRACTICE}:{filter}"), scripts: Vec::new() })
    }

    /// Builds the zip file from the page's files and this unit. With `first_result`, a student's first result
    /// counts instead of the best one.
    fn package(&self, site: Vec<File>, first_result: bool) -> Vec<u8> {
        // Omit the scripts of other lessons, the article, the Write Raft editor, the packer of the single file, and the module that
        // prints figures.
        let is_needed = |name: &str| {
            !name.ends_with(".raft")
                && !["learn/", "write/", "single_file/", "still.wasm"]
                    .iter()
                    .any(|omitted| name.starts_with(omitted))
        };
        let mut files: Vec<File> = site.into_iter().filter(|(name, _)| is_needed(name)).collect();
        files.push(("start.html".to_owned(), self.launch_page(first_result).into_bytes()));
        files.push(("scorm.css".to_owned(), LAUNCH_STYLES.as_bytes().to_vec()));
        files.push(("scorm.js".to_owned(), SCORM_SCRIPT.as_bytes().to_vec()));
        files.extend(self.scripts.iter().cloned());
        let manifest = self.manifest(&files).into_bytes();
        files.insert(0, ("imsmanifest.xml".to_owned(), manifest));
        // Writing to memory cannot fail, and all file names of the site are valid.
        crate::zip::zip(&files, ZIP_EPOCH).map(own_files::zip_with_checksum).unwrap_or_default()
    }

    fn launch_page(&self, first_result: bool) -> String {
        LAUNCH_PAGE
            .replace("{lang}", text::language().tag())
            .replace("{title}", &escaped(&self.title))
            .replace("{kind}", self.result_id.0)
            .replace("{name}", &escaped(&self.result_id.1))
            .replace("{script}", &escaped(&self.script))
            .replace("{counts}", if first_result { "first" } else { "best" })
            .replace("{question-lines}", &self.question_lines())
            .replace("{first}", &escaped(&scorm::FIRST_COUNTS.to_string()))
            .replace("{sent}", &escaped(&scorm::SENT.to_string()))
            .replace("{code}", &escaped(&RESULT_CODE.to_string()))
            .replace("{restart}", &escaped(&challenges::START_AGAIN.to_string()))
            .replace("{unreported}", &escaped(&cli::UNREPORTED.to_string()))
            .replace("{review}", &escaped(&cli::REVIEWED.to_string()))
            .replace("{unsent}", &escaped(&cli::UNSENT.to_string()))
    }

    /// Returns the line of each question, by which the launch page numbers the answers. Translations have the same.
    fn question_lines(&self) -> String {
        let Some(Ok(FromFile::Script(script))) = self.scripts.first().map(|(_, bytes)| from_file(bytes))
        else {
            return String::new();
        };
        question_lines(&script.lines).map(|line| line.to_string()).collect::<Vec<_>>().join(" ")
    }

    /// Returns the identifier by which platforms distinguish courses: an XML name that is unique to the
    /// script.
    fn identifier(&self) -> String {
        let is_valid = |letter: char| letter.is_ascii_alphanumeric() || matches!(letter, '-' | '_' | '.');
        let name: String =
            self.name.chars().map(|letter| if is_valid(letter) { letter } else { '-' }).collect();
        let custom = self.scripts.first().filter(|(name, _)| name == CUSTOM_SCRIPT_PATH);
        let text = custom.map(|(_, script)| format!("-{:08x}", crc32(script)));
        format!("raftglass-{name}{}", text.unwrap_or_default())
    }

    /// Returns `imsmanifest.xml`, which lists the files and names the launch page.
    fn manifest(&self, files: &[File]) -> String {
        let (title, identifier) = (escaped(&self.title), self.identifier());
        let files: String =
            files.iter().map(|(name, _)| format!("      <file href=\"{}\"/>\n", escaped(name))).collect();
        format!(
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>
<manifest identifier=\"{identifier}\" version=\"1.2\"
    xmlns=\"http://www.imsproject.org/xsd/imscp_rootv1p1p2\" xmlns:adlcp=\"http://www.adlnet.org/xsd/adlcp_rootv1p2\">
  <metadata><schema>ADL SCORM</schema><schemaversion>1.2</schemaversion></metadata>
  <organizations default=\"course\">
    <organization identifier=\"course\">
      <title>{title}</title>
      <item identifier=\"unit\" identifierref=\"page\"><title>{title}</title></item>
    </organization>
  </organizations>
  <resources>
    <resource identifier=\"page\" type=\"webcontent\" adlcp:scormtype=\"sco\" href=\"start.html\">
{files}    </resource>
  </resources>
</manifest>
"
        )
    }
}

/// Warns about doubtful keys, and about a line that fails. The script is packaged nevertheless.
fn warn_about_script(name: &str, script: &Script, host: &mut dyn Host) {
    let review = script.review(run_script::MAX_EVENTS);
    key_warnings::print(name, &review, host);
    if let Some(failure) = &review.failure {
        warn_at(&format!("{name}:{}", failure.line), &text::panels::scripts::failure(failure), host);
    }
}

/// Returns whether the script can be graded, that is, whether it is a challenge or has questions.
fn is_gradable(script: &Script) -> bool {
    let answers = |line: &Line| matches!(line, Line::Answer { .. } | Line::Guess { .. });
    Challenge::of(script).is_some() || script.lines.iter().any(answers)
}
