//! *Save as a web page*, and the limits of the single file `raftglass.html`.

use crate::Label;

pub const SAVE: Label = label!("Save as a web page");
pub const WITH_TASK: Label = label!("A web page has Raftglass and this task inside, and needs no server.");
pub const WITH_RUN: Label = label!("A web page has Raftglass and this run inside, and needs no server.");
pub const DOWNLOAD_APP: Label = label!("Download raftglass.html");
pub const DOWNLOAD_APP_ABOUT: Label = label!("The web app in one file, for use without a server");
pub const PACKING: Label = label!("Packing the page…");
pub const NO_WRITE_RAFT: Label = label!(
    "This single file leaves out Write Raft. Open it in a hosted copy of Raftglass, or run “raftglass serve”."
);
pub const NO_NPM_PACKAGES: Label = label!(
    "This feature needs npm packages that were missing during the build. With Node.js 26 or later, run “npm install”, and build again."
);
pub const NO_HOOK: Label = label!(
    "This single file leaves out the recording hook. Get it from a hosted copy of Raftglass, or run “raftglass serve”."
);

pub fn packed(file: &str) -> String {
    t!("Your browser is saving {file}. You can hand it out as it is.", file)
}

pub fn not_packed(cause: &str) -> String {
    t!(
        "The page was not saved, because a part could not be loaded ({cause}). Check your connection and try again.",
        cause
    )
}

pub fn not_in_file(path: &str) -> String {
    t!(
        "{path} is not in this single file, which loads no other files. Drop a script on the page to open it.",
        path
    )
}

pub const DAMAGED: Label =
    label!("The task in this saved page is damaged. Use the file that was handed out.");
pub const NO_CONTENT: Label =
    label!("This is the plain web app, without a lesson. Use the page that was handed out.");
pub const NO_SCRIPT: Label = label!("The task in this saved page has no script. Open the page in a browser.");
pub const ONLY_ITS_TASK: Label = label!(
    "This page only opens its own task, and grades lists of result codes. Open other files in raftglass.html."
);
