//! Code splitting: the parts of the page's program that are loaded lazily.

/// `fetched_with!(part, function(arguments) -> Type { … })`: an asynchronous function whose first call fetches the part of the
/// program in which it stands, with all that it alone leads to; an error if the part does not come. In a program that is not split,
/// nothing has to be fetched.
macro_rules! fetched_with {
    ($part:ident, $name:ident($($argument:ident: $kind:ty),*) -> $made:ty { $body:expr }) => {
        #[cfg(feature = "split")]
        #[wasm_split_helpers::wasm_split($part, fallible)]
        fn $name($($argument: $kind),*) -> Result<$made, wasm_split_helpers::SplitLoaderError> {
            Ok($body)
        }

        #[cfg(not(feature = "split"))]
        async fn $name($($argument: $kind),*) -> Result<$made, std::convert::Infallible> {
            Ok($body)
        }
    };
}
pub(crate) use fetched_with;
