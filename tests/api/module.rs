//! Links the library into a WebAssembly module, so that the quick round can test the JavaScript API without
//! an optimized build.

use raftglass as _;
