//! Links the library into a WebAssembly module, so that the quick round can test the JavaScript API without
//! compiling the library again.

use raftglass as _;
