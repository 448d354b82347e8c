//! Tests of opening files: saved runs, hand-written scripts and invalid input.

use super::support::{export_with, export_world, random_run};
use raftglass_run::share::{
    Agreement, FromFile, MAX_FILE_BYTES, Reopening, ScriptExecution, ShareError, SharedRun, View, from_file,
    from_fragment, from_graded_file, script_from_file, to_file, to_fragment,
};
use raftglass_script::script::{self, Script};
use raftglass_sim::{Micros, Place, World};

fn parse_run(text: &str) -> SharedRun {
    match from_file(text.as_bytes()) {
        Ok(FromFile::Run(run)) => *run,
        other => panic!("{other:?}"),
    }
}

fn parse_error(text: &str) -> ShareError {
    from_file(text.as_bytes()).expect_err("it is wrong")
}

/// A saved file is a script that replays its active branch.
#[test]
fn a_file_can_be_run_as_a_script() {
    let (world, other) = (random_run(3, 40), random_run(3, 30));
    let text = to_file(&export_with(&world, &[("another way", &other)], None, View::default()));
    let performed = script::run(&Script::parse(&text).expect("a script")).expect("the script finishes");
    assert_eq!(performed.record(), world.record());
    assert_eq!(parse_run(&text).branches[1].record, *other.record());
    assert!(text.contains("named another way"));
}

/// Covers the formats in which mail programs, browsers and desktops save a link.
#[test]
fn opens_link_in_file_unless_file_is_a_script() {
    let world = random_run(5, 20);
    let link = format!("https://raftglass.example/#{}", to_fragment(&export_world(&world)));
    let xml = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<plist version=\"1.0\">\n<dict>\n<key>URL</key>";
    for text in [
        format!("{link}\n"),
        format!("[InternetShortcut]\r\nIDList=\r\nURL={link}\r\n"),
        format!("[Desktop Entry]\nType=Link\nURL={link}\nIcon=text-html\n"),
        format!("{xml}\n<string>{link}</string>\n</dict>\n</plist>\n"),
        format!("Hello,\n\nlook at what S1 does here ({link}).\n\nSee you"),
        format!("[The run]({link})"),
    ] {
        assert_eq!(parse_run(&text), export_world(&world), "{text}");
    }
    for script in
        [format!("// From {link}\ncrash S1"), format!("> {link}\ncrash S1"), format!("propose S1 \"{link}\"")]
    {
        assert!(matches!(from_file(script.as_bytes()), Ok(FromFile::Script(_))), "{script}");
    }
    let mistaken = format!("> {link}\ncrush S1");
    assert!(matches!(parse_error(&mistaken), ShareError::Script(_)));
}

/// After a panic, the page offers only the plain record for download.
#[test]
fn a_plain_record_is_opened_up_to_its_last_action() {
    let world = random_run(4, 20);
    let run = parse_run(&script::print(world.record()));
    let reopened = Reopening::new(run).unwrap().finish().unwrap();
    let branch = &reopened.branches[0];
    assert_eq!((branch.world.record(), branch.agreement), (world.record(), Agreement::NotStated));
    let last = world.record().actions().last().unwrap();
    assert_eq!(Place::of(&branch.world), last.place());
}

#[test]
fn a_script_is_run_to_its_end() {
    let text = "raftglass servers=3 seed=7\nelect S1\npropose S1 \"set x 5\"\nwait until all key x 5\n";
    let Ok(FromFile::Script(script)) = from_file(text.as_bytes()) else { panic!("it is a script") };
    let world = run_to_end(ScriptExecution::new(&script).unwrap()).unwrap();
    assert_eq!(world.digest(), script::run(&script).unwrap().digest());
    let Ok(FromFile::Script(wrong)) = from_file(format!("{text}expect S1 stopped\n").as_bytes()) else {
        panic!("it is a script")
    };
    let failed = run_to_end(ScriptExecution::new(&wrong).unwrap());
    assert!(matches!(failed, Err(ShareError::Failed(failure)) if failure.line == 5));
}

fn run_to_end(mut execution: ScriptExecution) -> Result<World, ShareError> {
    loop {
        let (done, total) = execution.progress();
        assert!(done <= total);
        match execution.advance(10)? {
            Ok(world) => return Ok(world),
            Err(unfinished) => execution = unfinished,
        }
    }
}

#[test]
fn reports_errors_for_invalid_files() {
    let text = to_file(&export_world(&random_run(5, 10)));
    // An unpaired surrogate, and Windows-1250.
    for bytes in [&[0xff, 0xfe, 0, 0xd8][..], b"> p\xf8ed \xe8as"] {
        assert_eq!(from_file(bytes), Err(ShareError::OldEncoding { line: 1 }));
    }
    assert_eq!(parse_error("\0asm"), ShareError::NotText);
    assert_eq!(from_file(&vec![b' '; MAX_FILE_BYTES + 1]), Err(ShareError::TooLarge));
    assert_eq!(parse_error(&text.replace("//: run 1", "//: run 2")), ShareError::Newer { version: 2 });
    assert_eq!(parse_error(&text.replace("engine=1", "engine=9")), ShareError::NewerEngine { engine: 9 });
    assert!(matches!(parse_error("<html></html>"), ShareError::Script(errors) if errors[0].line == 1));
    assert!(matches!(parse_error(&text.replace("propose", "purpose")), ShareError::Line(_)));
    assert!(matches!(parse_error(&text.replace("//: ends @", "//: ends ")), ShareError::Note { .. }));
    assert!(matches!(parse_error("//: run 1\n"), ShareError::NoSetup));
    // Windows line endings and a byte-order mark are accepted.
    assert_eq!(parse_run(&text.replace('\n', "\r\n")), parse_run(&text));
    assert_eq!(parse_run(&format!("\u{feff}{text}")), parse_run(&text));
}

/// Each action in the past creates a branch, so real runs can have many.
#[test]
fn a_run_with_many_branches_is_opened_again() {
    let world = random_run(1, 200);
    let others: Vec<World> = (0..300)
        .map(|later| {
            let mut other = world.clone();
            other.advance_to(other.now().plus(Micros(later)));
            other
        })
        .collect();
    let named: Vec<(&str, &World)> = others.iter().map(|other| ("", other)).collect();
    let run = export_with(&world, &named, None, View::default());
    let file = to_file(&run);
    assert!(!run.is_too_large(&file));
    assert_eq!(from_file(file.as_bytes()), Ok(FromFile::Run(Box::new(run.clone()))));
    assert_eq!(from_fragment(&to_fragment(&run)), Some(Ok(run)));
}

#[test]
fn a_hosted_script_needs_units_unless_it_is_a_record() {
    let Err(ShareError::Script(errors)) = script_from_file(b"elect S1\nwait 2000\n> Done.") else { panic!() };
    assert_eq!(errors.iter().map(|error| error.line).collect::<Vec<_>>(), [2]);

    let script = Script::parse("elect S1\ntimer S2 2ms\nwait 1ms").unwrap();
    let run = SharedRun::of(raftglass_script::script::run(&script).unwrap().record().clone());
    let record = Script::of(&run.branches[0].record).to_string().replace("2ms", "2000");
    assert!(Script::parse_typed(&record).is_err(), "{record}");
    for text in [record, to_file(&run)] {
        assert_eq!(script_from_file(text.as_bytes()), Ok(Script::parse(&text).unwrap()));
    }
}

#[test]
fn a_title_in_a_code_page_is_refused_but_another_comment_is_not() {
    let comment = &b"// Wer wird gew\xe4hlt?\r\n"[..];
    let titled = [b"\r\n", comment, b"elect S1\r\n"].concat();
    assert_eq!(from_file(&titled), Err(ShareError::OldEncoding { line: 2 }));
    assert_eq!(script_from_file(&titled), Err(ShareError::OldEncoding { line: 2 }));
    assert!(from_graded_file(&titled).is_ok());
    for bytes in [[b"// Title\n", comment, b"elect S1"].concat(), "// \u{fffd}\nelect S1".into()] {
        assert!(from_file(&bytes).is_ok() && script_from_file(&bytes).is_ok());
    }
}
