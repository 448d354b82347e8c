//! Mutations of bytes and text, which model truncation, corruption and manual edits.

use bolero::TypeGenerator;

/// One mutation of a byte string. Offsets are taken modulo the length, so that they are always in range.
#[derive(Clone, Debug, TypeGenerator)]
pub enum Mutation {
    Truncate {
        at: u16,
    },
    Flip {
        at: u16,
        bit: u8,
    },
    Overwrite {
        at: u16,
        byte: u8,
    },
    Remove {
        at: u16,
        length: u8,
    },
    Insert {
        at: u16,
        byte: u8,
    },
    /// Duplicates a range in place.
    Repeat {
        at: u16,
        length: u8,
    },
    /// Inserts a copy of a range at another offset.
    Splice {
        from: u16,
        length: u8,
        to: u16,
    },
    /// Replaces a decimal number with a boundary value.
    Number {
        at: u16,
        number: BoundaryValue,
    },
}

/// Boundary values of common integer ranges.
#[derive(Clone, Copy, Debug, TypeGenerator)]
pub enum BoundaryValue {
    Zero,
    One,
    /// 2⁵³ − 1, the largest safe integer of an `f64`, or 2⁵³ if `beyond` is set.
    Double {
        beyond: bool,
    },
    Max,
    AboveMax,
}

impl Mutation {
    pub fn apply(&self, bytes: &mut Vec<u8>) {
        let offset = |at: u16| if bytes.is_empty() { 0 } else { usize::from(at) % bytes.len() };
        let part = |at: u16, length: u8| offset(at)..(offset(at) + usize::from(length)).min(bytes.len());
        match *self {
            Mutation::Truncate { at } => bytes.truncate(offset(at)),
            Mutation::Flip { at, bit } => {
                let at = offset(at);
                bytes.iter_mut().skip(at).take(1).for_each(|byte| *byte ^= 1 << (bit % 8));
            }
            Mutation::Overwrite { at, byte: new } => {
                let at = offset(at);
                bytes.iter_mut().skip(at).take(1).for_each(|byte| *byte = new);
            }
            Mutation::Remove { at, length } => drop(bytes.drain(part(at, length))),
            Mutation::Insert { at, byte } => bytes.insert(offset(at), byte),
            Mutation::Repeat { at, length } => {
                let part = part(at, length);
                let copy = bytes[part.clone()].to_vec();
                bytes.splice(part.end..part.end, copy);
            }
            Mutation::Splice { from, length, to } => {
                let (copy, to) = (bytes[part(from, length)].to_vec(), offset(to));
                bytes.splice(to..to, copy);
            }
            Mutation::Number { at, number } => {
                let digit = |byte: &u8| byte.is_ascii_digit();
                let Some(start) = (offset(at)..bytes.len()).find(|offset| digit(&bytes[*offset])) else {
                    return;
                };
                let length = bytes[start..].iter().take_while(|byte| digit(byte)).count();
                bytes.splice(start..start + length, number.digits().bytes());
            }
        }
    }
}

impl BoundaryValue {
    fn digits(self) -> String {
        match self {
            BoundaryValue::Zero => "0".into(),
            BoundaryValue::One => "1".into(),
            BoundaryValue::Double { beyond } => ((1_u64 << 53) - u64::from(!beyond)).to_string(),
            BoundaryValue::Max => u64::MAX.to_string(),
            BoundaryValue::AboveMax => format!("{}0", u64::MAX),
        }
    }
}

/// A sequence of up to four mutations.
#[derive(Clone, Debug, TypeGenerator)]
pub struct Mutations(#[generator(bolero::produce::<Vec<Mutation>>().with().len(0..5_usize))] Vec<Mutation>);

impl Mutations {
    pub fn to_bytes(&self, mut bytes: Vec<u8>) -> Vec<u8> {
        self.0.iter().for_each(|mutation| mutation.apply(&mut bytes));
        bytes
    }

    /// Mutates a text. Invalid UTF-8 becomes the replacement character, as in browsers.
    pub fn to_text(&self, text: &str) -> String {
        String::from_utf8_lossy(&self.to_bytes(text.into())).into_owned()
    }
}
