//! Enums whose cases have names in the address.

/// Makes an enum of its cases and their names, a list of all of them, and the way from each to the other.
macro_rules! named {
    (
        $(#[$about:meta])*
        pub enum $type:ident listed in $all:ident { $($(#[$doc:meta])* $case:ident = $name:literal,)* }
    ) => {
        $(#[$about])*
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum $type {
            $($(#[$doc])* $case,)*
        }

        impl $type {
            /// All of them.
            pub const $all: [$type; [$($name),*].len()] = [$($type::$case),*];

            /// Its name in addresses.
            #[must_use]
            pub fn name(self) -> &'static str {
                match self {
                    $($type::$case => $name,)*
                }
            }

            /// The one of this name.
            #[must_use]
            pub fn named(name: &str) -> Option<$type> {
                $type::$all.into_iter().find(|one| one.name() == name)
            }
        }
    };
}

pub(super) use named;
