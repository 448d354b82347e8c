//! A lesson, a challenge or exam questions with the page, as a SCORM 1.2 package: a learning platform shows it and gets the mark.

use super::arguments::Scorm;
use super::host::Host;
use super::listed::{name_in, not_found};
use super::messages::plain;
use super::outcome::Outcome;
use raftglass_practice::QuestionFilter;
use raftglass_run::share::{FromFile, from_file};
use raftglass_script::script::{Challenge, Line, Script};
use raftglass_text::challenges::{self, ChallengeCard};
use raftglass_text::lessons::{Lesson, address_of, packed};
use raftglass_text::markup::escaped;
use raftglass_text::{self as text, cli as words, exams, practice, practising};
use rawzip::time::UtcDateTime;
use rawzip::{CompressionMethod, ZipArchiveWriter, crc32};
use std::io::Write as _;

/// What the platform opens, and what speaks with it.
const START: &str = include_str!("../../www/scorm/start.html");
const SPEAKER: &str = include_str!("../../www/scorm/scorm.js");
/// Where a script of the teacher's own stands in the package.
const OWN_SCRIPT: &str = "lesson.txt";
/// The first date that a zip file knows: 1980, in seconds since 1970. The same script makes the same package.
const FIRST_DAY: i64 = 315_532_800;
/// Level 6 of 10: more takes longer and gives little.
const COMPRESSION: u8 = 6;

/// Exam questions are no lesson with a name of its own: `practice`, `practice=elected*5`.
const PRACTICE: &str = "practice";
/// The other kinds of results.
const LESSON: &str = "lesson";
const CHALLENGE: &str = "challenge";

/// Makes the package.
pub(super) fn make(request: &Scorm, host: &mut dyn Host) -> Outcome {
    let Some(site) = host.site() else {
        host.complain(&words::NO_PAGE);
        return Outcome::Mistaken;
    };
    let made = Unit::named(&request.what, &site, host).and_then(|unit| {
        let file = request.output.clone().unwrap_or_else(|| format!("{}.zip", unit.name));
        let package = unit.package(site);
        host.write(&file, &package).map_err(|why| vec![words::not_written(&file, &why)])?;
        Ok(words::packed(&file, &unit.title))
    });
    match made {
        Ok(sentence) => {
            host.say(&plain(&sentence));
            Outcome::Passed
        }
        Err(sentences) => {
            sentences.iter().for_each(|sentence| host.complain(&plain(sentence)));
            Outcome::Mistaken
        }
    }
}

type File = (String, Vec<u8>);

/// What the platform shows.
struct Unit {
    /// In the names of files.
    name: String,
    title: String,
    /// Which results of the page are about it: their kind and name, as `raft-result` has them.
    marked: (&'static str, String),
    /// Where its script is.
    script: String,
    /// The files with it, one for each language; the page has those of its own lessons and challenges.
    scripts: Vec<File>,
}

impl Unit {
    /// A lesson or challenge of the page by its name, else the script in a file.
    fn named(what: &str, site: &[File], host: &mut dyn Host) -> Result<Unit, Vec<String>> {
        if let Some(wanted) =
            what.strip_prefix(PRACTICE).filter(|rest| rest.is_empty() || rest.starts_with([':', '=']))
        {
            return Unit::practice(wanted.trim_start_matches([':', '='])).map_err(|why| vec![why]);
        }
        let name = name_in(what);
        // There may be a lesson of the same name.
        let lesson = Lesson::named(name).filter(|_| !what.starts_with("challenge="));
        let lesson = lesson.map(|lesson| (LESSON, lesson.title, lesson.path(), address_of(name)));
        let challenge = || {
            let card = ChallengeCard::named(name)?;
            Some((CHALLENGE, card.title, card.path(), challenges::address_of(name)))
        };
        if let Some((kind, title, path, script)) = lesson.or_else(challenge)
            && site.iter().any(|(file, _)| *file == path)
        {
            let (folder, file) = script.rsplit_once('/').unwrap_or_default();
            let is_its = |path: &str| path.starts_with(folder) && path.ends_with(&format!("/{file}"));
            let scripts = site.iter().filter(|(path, _)| is_its(path));
            let scripts = scripts.map(|(path, text)| (packed(path), text.clone())).collect();
            let (name, marked) = (name.to_owned(), (kind, name.to_owned()));
            return Ok(Unit { name, title: title.to_string(), marked, script: packed(&script), scripts });
        }
        let bytes = host.read(what).map_err(|why| not_found(what, &why))?;
        let file = what.rsplit(['/', '\\']).next().unwrap_or(what);
        let name = file.strip_suffix(".raft").unwrap_or(file).to_owned();
        match from_file(&bytes) {
            Ok(FromFile::Script(script)) if is_marked(&script) => {
                let kind = if Challenge::of(&script).is_some() { CHALLENGE } else { LESSON };
                let title = script.title().unwrap_or(&name).to_owned();
                let (script, marked) = (OWN_SCRIPT.to_owned(), (kind, String::new()));
                Ok(Unit { name, title, marked, scripts: vec![(script.clone(), bytes)], script })
            }
            Ok(FromFile::Script(_)) => Err(vec![format!("{what}: {}", words::NO_MARK)]),
            _ => Err(vec![format!("{what}: {}", words::NOT_A_SCRIPT)]),
        }
    }

    /// Exam questions: those of a kind, perhaps so many, as an address names them.
    fn practice(wanted: &str) -> Result<Unit, String> {
        let wanted: QuestionFilter = wanted.parse().map_err(|unwanted| exams::unwanted(&unwanted))?;
        let about = wanted.kind.map(|kind| practice::kind(kind).to_string());
        let title = [practising::TITLE.to_string()].into_iter().chain(about).collect::<Vec<_>>().join(": ");
        let name = format!("{PRACTICE}-{wanted}").replace('*', "-x").trim_end_matches('-').to_owned();
        let marked = (PRACTICE, wanted.to_string());
        Ok(Unit { name, title, marked, script: format!("{PRACTICE}:{wanted}"), scripts: Vec::new() })
    }

    /// All of it in one file.
    fn package(&self, site: Vec<File>) -> Vec<u8> {
        // The scripts of other lessons are left out, and the editor for a Raft of one's own, which no frame opens.
        let is_needed = |name: &str| !name.ends_with(".raft") && !name.starts_with("write/");
        let mut files: Vec<File> = site.into_iter().filter(|(name, _)| is_needed(name)).collect();
        files.push(("start.html".to_owned(), self.start().into_bytes()));
        files.push(("scorm.js".to_owned(), SPEAKER.as_bytes().to_vec()));
        files.extend(self.scripts.iter().cloned());
        let manifest = self.manifest(&files).into_bytes();
        files.insert(0, ("imsmanifest.xml".to_owned(), manifest));
        zip(&files)
    }

    fn start(&self) -> String {
        START
            .replace("{lang}", text::language().tag())
            .replace("{title}", &escaped(&self.title))
            .replace("{kind}", self.marked.0)
            .replace("{name}", &escaped(&self.marked.1))
            .replace("{script}", &escaped(&self.script))
            .replace("{unreported}", &escaped(&words::UNREPORTED.to_string()))
            .replace("{review}", &escaped(&words::REVIEWED.to_string()))
            .replace("{unsaved}", &escaped(&words::UNSAVED.to_string()))
    }

    /// By this, platforms tell courses apart: an XML name of its own for each script.
    fn identifier(&self) -> String {
        let fits = |letter: char| letter.is_ascii_alphanumeric() || matches!(letter, '-' | '_' | '.');
        let name: String = self.name.chars().map(|letter| if fits(letter) { letter } else { '-' }).collect();
        let own = self.scripts.first().filter(|(name, _)| name == OWN_SCRIPT);
        let text = own.map(|(_, script)| format!("-{:08x}", crc32(script)));
        format!("raftglass-{name}{}", text.unwrap_or_default())
    }

    /// What is in the package, and what is opened first.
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

/// Whether there is something in it that can be right or wrong.
fn is_marked(script: &Script) -> bool {
    let answers = |line: &Line| matches!(line, Line::Answer { .. } | Line::Guess { .. });
    Challenge::of(script).is_some() || script.lines.iter().any(answers)
}

fn zip(files: &[File]) -> Vec<u8> {
    let mut package = Vec::new();
    // Nothing keeps bytes from being written into memory, and no name of a file of the site is refused.
    write_zip(files, &mut package).unwrap_or_default();
    package
}

fn write_zip(files: &[File], package: &mut Vec<u8>) -> Result<(), rawzip::Error> {
    let mut archive = ZipArchiveWriter::new(package);
    for (name, bytes) in files {
        let file = archive
            .new_file(name.as_str())
            .compression_method(CompressionMethod::DEFLATE)
            .last_modified(UtcDateTime::from_unix(FIRST_DAY));
        let (mut entry, config) = file.start()?;
        // The checksum is that of the bytes as they were, the length in the package that of the squeezed ones.
        let mut writer = config.wrap(std::io::sink());
        writer.write_all(bytes)?;
        let (_, descriptor) = writer.finish()?;
        entry.write_all(&miniz_oxide::deflate::compress_to_vec(bytes, COMPRESSION))?;
        entry.finish(descriptor)?;
    }
    archive.finish()?;
    Ok(())
}
