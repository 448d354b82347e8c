//! A macro for enums whose variants have names in URLs.

/// Defines an enum with a URL name for each variant, a constant that lists all variants, and conversions to
/// and from the names.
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
            /// All variants, in declaration order.
            pub const $all: [$type; [$($name),*].len()] = [$($type::$case),*];

            /// Returns the name used in URLs.
            #[must_use]
            pub fn name(self) -> &'static str {
                match self {
                    $($type::$case => $name,)*
                }
            }

            /// Returns the variant with this URL name, if any.
            #[must_use]
            pub fn named(name: &str) -> Option<$type> {
                $type::$all.into_iter().find(|one| one.name() == name)
            }
        }
    };
}

pub(super) use named;
