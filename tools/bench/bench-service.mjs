// `./dev bench service`: commits a second of three kv_server processes, beside three plain loops of append and fdatasync on
// the same disk.
//
// bench-service.mjs KV_SERVER FOLDER [ROUNDS]

import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, rmSync } from "node:fs";
import { connect, createServer } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { Worker } from "node:worker_threads";

/** @import { AddressInfo } from "node:net" */

const [program, folder, rounds = "25"] = process.argv.slice(2);

const SERVERS = 3;
const CLIENTS = [1, 4, 16, 64];
const MILLISECONDS = 400;

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = /** @type {AddressInfo} */ (server.address());
  server.close();
  await once(server, "close");
  return port;
}

/**
 * @param {number} id
 * @param {number[]} ports
 */
async function start(id, ports) {
  const peers = ports.map((port, place) => `${place + 1}=127.0.0.1:${port}`).filter((_, place) => place + 1 !== id);
  const line = ["--id", id, "--listen", `127.0.0.1:${ports[id - 1]}`, "--peers", peers.join(","), "--data", join(folder, `S${id}`)];
  execFileSync(program, ["create", ...line.map(String)]);
  const server = spawn(program, line.map(String), { stdio: ["ignore", "pipe", "ignore"] });
  await once(server.stdout, "data");
  return server;
}

/**
 * A connection to a server: a function that sends a line and resolves to the reply.
 * @param {number} port
 */
async function client(port) {
  const socket = connect({ port, host: "127.0.0.1", noDelay: true });
  await once(socket, "connect");
  const replies = createInterface({ input: socket })[Symbol.asyncIterator]();
  socket.write("raftglass client\n");
  /** @param {string} line */
  const ask = async (line) => {
    socket.write(`${line}\n`);
    const { value } = await replies.next();
    return value;
  };
  return { ask, close: () => socket.destroy() };
}

/**
 * The port of the server that takes commands.
 * @param {number[]} ports
 */
async function leader(ports) {
  for (;;) {
    for (const port of ports) {
      const { ask, close } = await client(port);
      const reply = await ask("set ready 1");
      close();
      if (reply?.startsWith("done")) return port;
    }
  }
}

/**
 * How many commands a second so many clients have answered, each asking for one after the other.
 * @param {number} port
 * @param {number} count
 */
async function commits(port, count) {
  const clients = await Promise.all(Array.from({ length: count }, () => client(port)));
  const begin = performance.now();
  const answered = await Promise.all(
    clients.map(async ({ ask }, number) => {
      let done = 0;
      for (; performance.now() < begin + MILLISECONDS; done++) {
        const reply = await ask(`set key${number} value${done}`);
        if (reply !== "done ok") throw new Error(`${reply} is no answer`);
      }
      return done;
    }),
  );
  const seconds = (performance.now() - begin) / 1000;
  clients.forEach(({ close }) => close());
  return answered.reduce((sum, done) => sum + done, 0) / seconds;
}

/**
 * Runs all flush loops at once, and returns their average number of flushes per second.
 * @param {Worker[]} loops
 */
async function plain(loops) {
  const results = loops.map((loop) => once(loop, "message"));
  for (const loop of loops) loop.postMessage(MILLISECONDS);
  const rates = await Promise.all(results);
  return rates.reduce((sum, [rate]) => sum + rate, 0) / loops.length;
}

/** @param {number[]} values */
const median = (values) => values.toSorted((one, other) => one - other)[Math.floor(values.length / 2)];
/** @param {number} number */
const whole = (number) => number.toFixed(0);
/** @param {number[]} values */
const range = (values) => `${whole(median(values))} (${whole(Math.min(...values))}–${whole(Math.max(...values))})`;

rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });
/** @type {number[]} */
const ports = [];
while (ports.length < SERVERS) ports.push(await freePort());
const servers = await Promise.all(ports.map((_, place) => start(place + 1, ports)));
/** @type {{ count: number, commits: number[], plain: number[], ratios: number[] }[]} */
const rows = CLIENTS.map((count) => ({ count, commits: [], plain: [], ratios: [] }));
const flushLoop = new URL("./flush-loop.mjs", import.meta.url);
const loops = ports.map((_, place) => new Worker(flushLoop, { workerData: join(folder, `plain${place + 1}`) }));
try {
  const port = await leader(ports);
  for (let round = 0; round < Number(rounds); round++) {
    for (const row of rows) {
      const [loop, service] = [await plain(loops), await commits(port, row.count)];
      row.plain.push(loop);
      row.commits.push(service);
      row.ratios.push(service / loop);
    }
  }
} finally {
  servers.forEach((server) => server.kill("SIGKILL"));
  await Promise.all(loops.map((loop) => loop.terminate()));
  rmSync(folder, { recursive: true, force: true });
}

console.log(`Commits per second of ${SERVERS} \`kv_server\` processes that share one machine and one disk. Each client sends one command at a
time. The clients are one Node process that shares the servers' cores, which lowers the rate of many clients.

The baseline is the average rate of ${SERVERS} loops, one for each log, that append a line and call \`fdatasync\` on the same disk at
once. Service and baseline alternate for ${rounds} rounds of ${MILLISECONDS} ms. Cells show the median (slowest to fastest round); the last
column is the median of the rounds' ratios. A commit waits only for the two fastest servers' flushes, so it can take less time
than a flush of the baseline.
`);
console.log("| clients | commits per second | baseline | × baseline |");
console.log("|---:|---:|---:|---:|");
for (const { count, commits, plain, ratios } of rows) {
  console.log(`| ${count} | ${range(commits)} | ${range(plain)} | ${median(ratios).toFixed(2)} |`);
}
