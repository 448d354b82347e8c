// A follower is reloaded while the reply to its read is delayed. Each start is a fresh instance of module.rs, which has no
// source of randomness.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

const module = new WebAssembly.Module(readFileSync(process.env.RAFTGLASS_WASM_NODE));
// A module that was built with the page's features has imports, which a node must not call.
const imports = new Proxy({}, { get: () => new Proxy({}, { get: (_, name) => () => assert.fail(`${name} was called`) }) });
const REDIRECT_TO_S1 = -1;

class Server {
  constructor(number, disk = [0, 0], { random = 0, startId } = {}) {
    this.wasm = new WebAssembly.Instance(module, imports).exports;
    this.buffer = this.wasm.allocate();
    this.pointer = this.wasm.start_server(number, random, ...this.pass(disk));
    if (startId) this.call("set_start_id", startId);
  }

  call(name, ...args) {
    return this.wasm[name](this.pointer, ...args);
  }

  pass(bytes) {
    new Uint8Array(this.wasm.memory.buffer, this.buffer).set(bytes);
    return [this.buffer, bytes.length];
  }

  take(name) {
    const length = this.call(name, this.buffer);
    return [...new Uint8Array(this.wasm.memory.buffer, this.buffer, length)];
  }
}

/** Returns the answers of S3 and of the leader S1 to reads that begin after the count 2 was acknowledged. */
function readAfterReload(identity) {
  const servers = [1, 2, 3].map((number) => new Server(number));
  const delayed = [];
  const deliver = ([to, ...packet]) => servers[to - 1].call("receive", ...servers[to - 1].pass(packet));
  const run = (milliseconds, send = deliver) => {
    for (let time = 0; time < milliseconds; time++) {
      for (const server of servers) {
        server.answer = server.call("turn") || server.answer;
        for (let packet; (packet = server.take("next_packet")).length > 0; ) send(packet);
      }
    }
  };
  const reload = (start) => {
    servers[2] = new Server(3, servers[2].take("save"), identity(start));
    run(100);
  };

  run(500);
  servers[0].call("increment");
  run(100);
  reload(2);
  servers[2].call("query");
  run(5, (packet) => (packet[0] === 3 && packet[1] === 0 ? delayed.push(packet) : deliver(packet)));
  reload(3);
  servers[0].call("increment");
  run(3);
  assert.equal(servers[0].answer, 2);
  servers[0].answer = undefined;
  servers[0].call("query");
  servers[2].call("query");
  delayed.forEach(deliver);
  run(200);
  return { follower: servers[2].answer, leader: servers[0].answer };
}

test("without a unique start, a follower redirects reads to the leader", () => {
  assert.deepEqual(readAfterReload(() => ({})), { follower: REDIRECT_TO_S1, leader: 2 });
});

test("with a start ID or the host's own random numbers, a follower ignores the late reply", () => {
  assert.deepEqual(readAfterReload((startId) => ({ startId })), { follower: 2, leader: 2 });
  assert.deepEqual(readAfterReload((random) => ({ random })), { follower: 2, leader: 2 });
});

test("the schedule does give a stale read if two starts claim the same ID", () => {
  assert.equal(readAfterReload(() => ({ startId: 7 })).follower, 1);
});
