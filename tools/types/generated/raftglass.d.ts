// The part of wasm-bindgen's generated module that www/api/cluster.js uses. The generated class has the interface of the public
// class that wraps it.

export { Cluster } from "../../../www/api/index.js";
