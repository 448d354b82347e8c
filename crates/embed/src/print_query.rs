//! Formatting of `Options` as a URL query string, for links and embedded frames.

use super::hidden_parts::Hidden;
use super::options::{END, Options, RULES, SCRIPT_END, ScriptSource};
use super::problem::Parameter;
use super::query_encoding::encode;
use raftglass_text as text;
use raftglass_text::learn::challenges::ChallengeCard;
use raftglass_text::learn::lessons::Lesson;
use std::fmt;

impl fmt::Display for Options {
    /// Formats the options that are set as a query string without the leading `?`, in the order of
    /// [`Parameter::EVERY`]. Parsing the result gives the same options.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut separator = "";
        for parameter in Parameter::EVERY {
            let Some(value) = self.value(parameter) else { continue };
            f.write_str(separator)?;
            separator = "&";
            f.write_str(parameter.name())?;
            if !value.is_empty() {
                write!(f, "={}", encode(&value))?;
            }
        }
        Ok(())
    }
}

impl Options {
    fn script_url(&self) -> Option<&str> {
        match self.script.as_ref()? {
            ScriptSource::Url(url) => Some(url),
            ScriptSource::Text(_) => None,
        }
    }

    /// Returns the unencoded URL value of `parameter`: an empty string for an enabled boolean parameter, or
    /// `None` if the parameter is omitted.
    #[must_use]
    pub fn value(&self, parameter: Parameter) -> Option<String> {
        let switch = |on: bool| on.then(String::new);
        match parameter {
            Parameter::Servers => self.servers.map(|servers| servers.to_string()),
            Parameter::Seed => self.seed.map(|seed| seed.to_string()),
            Parameter::Script => match self.script.as_ref()? {
                ScriptSource::Text(text) => Some(text.clone()),
                ScriptSource::Url(_) => None,
            },
            Parameter::ScriptUrl => {
                let is_listed = |url: &&str| {
                    Lesson::at(url).is_some() || ChallengeCard::at(url).is_some() || *url == RULES
                };
                self.script_url().filter(|url| !is_listed(url)).map(str::to_owned)
            }
            Parameter::Lesson => Some(Lesson::at(self.script_url()?)?.name.to_owned()),
            Parameter::Challenge => Some(ChallengeCard::at(self.script_url()?)?.name.to_owned()),
            // Printed as `script-url=practice:…` instead.
            Parameter::Practice => None,
            Parameter::Learn => switch(self.learn),
            Parameter::Rules => switch(self.script_url() == Some(RULES)),
            Parameter::Write => switch(self.write),
            Parameter::At if self.at == Some(SCRIPT_END) => Some(END.to_owned()),
            Parameter::At => self.at.map(|at| text::thousandths(at.0)),
            Parameter::Speed => self.speed.map(|speed| text::speed_number(speed.millionths())),
            // Autoplay is the default, and its opposite is printed as `paused`.
            Parameter::Autoplay => None,
            Parameter::Paused => switch(self.paused),
            Parameter::Embed => switch(self.embed),
            Parameter::Panels => self.panels.map(|panels| panels.to_string()),
            Parameter::Hide => {
                Some(self.hide).filter(|hide| *hide != Hidden::default()).map(|hide| hide.to_string())
            }
            Parameter::Lang => self.language.map(|language| language.tag().to_string()),
            Parameter::Theme => self.theme.map(|theme| theme.name().to_string()),
            Parameter::Present => switch(self.present),
            Parameter::Persist => self.persist.map(|persist| persist.name().to_string()),
            Parameter::Id => self.id.as_ref().map(ToString::to_string),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::parse;

    #[test]
    fn options_round_trip() {
        for query in [
            "",
            "servers=7&seed=9007199254740991&at=1500.25&speed=0.02&paused&embed&panels=details,script*;logs&hide=head,command\
             &lang=en&theme=dark&present&persist=named&id=figure-8",
            "script=raftglass+servers=3%0Aelect+S1%0Apropose+S1+%22set+x+5%22&at=0&speed=10",
            "script-url=lessons/my-own.raft&speed=0.001",
            "lesson=figure-8&at=end",
            "challenge=elect-s3",
            "rules&speed=10",
            "write&embed",
            "seed=71&script-url=practice:elected",
        ] {
            let (options, problems) = parse(query);
            assert_eq!(problems, []);
            assert_eq!(options.to_string(), query);
            assert_eq!(parse(&options.to_string()).0, options);
        }
    }
}
