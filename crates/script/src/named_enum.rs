//! A macro for enums whose variants have names in scripts, URLs or stored text.

/// Defines an enum with a name for each variant, constants that list all variants and names, and conversions to
/// and from the names.
#[macro_export]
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

            /// The names of all variants, in declaration order.
            pub const NAMES: &[&str] = &[$($name),*];

            /// Returns the variant's name.
            #[must_use]
            pub fn name(self) -> &'static str {
                match self {
                    $($type::$case => $name,)*
                }
            }

            /// Returns the variant with this name, if any.
            #[must_use]
            pub fn named(name: &str) -> Option<$type> {
                $type::$all.into_iter().find(|one| one.name() == name)
            }
        }
    };
}
