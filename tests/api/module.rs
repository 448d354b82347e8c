//! Links the library into a WebAssembly module, so that `./dev test --rest` can test the JavaScript API
//! without an optimized build.

use raftglass as _;
