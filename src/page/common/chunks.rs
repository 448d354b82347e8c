//! Lazy loading of WebAssembly chunks. `app/lazy.rs` lists them.

/// Defines an async function whose first call fetches a WebAssembly chunk: `fetched_with!(part,
/// function(arguments) -> Type { … })`.
///
/// The chunk `part` contains the function's body and all code that only the body reaches. The function
/// returns an error if the chunk cannot be fetched. Without the feature `split`, it runs the body directly.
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
