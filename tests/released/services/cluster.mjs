// Three processes of kv_server in a temporary folder, each of which may run another build.

import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

export const SERVERS = [1, 2, 3];

/** Ports below the ephemeral range, so that no outgoing connection takes one while its server is down. */
let nextPort = 20_000 + (process.pid % 100) * 100;

async function freeAddress() {
  for (;;) {
    const port = nextPort++;
    const server = createServer().listen(port, "127.0.0.1");
    if (await once(server, "listening").then(() => true, () => false)) {
      await once(server.close(), "close");
      return `127.0.0.1:${port}`;
    }
  }
}

export class Cluster {
  addresses = [];
  #servers = new Map();

  /** Creates a cluster without running servers, which is removed at the end of the test. */
  static async create(t) {
    const cluster = new Cluster();
    cluster.folder = await mkdtemp(join(tmpdir(), "raftglass-services-"));
    while (cluster.addresses.length < SERVERS.length) cluster.addresses.push(await freeAddress());
    t.after(async () => {
      await cluster.kill(...SERVERS);
      await rm(cluster.folder, { recursive: true });
    });
    return cluster;
  }

  /** Runs the step `create` or `replace` of `program` for the server with this number. */
  async prepare(step, number, program) {
    await promisify(execFile)(program, [step, ...this.#options(number)], { cwd: this.folder });
  }

  #options(number) {
    const peers = SERVERS.filter((peer) => peer !== number).map((peer) => `${peer}=${this.addresses[peer - 1]}`);
    return ["--id", `${number}`, "--listen", this.addresses[number - 1], "--peers", peers.join(), "--data", `S${number}`];
  }

  /** Starts `program` as the server with this number, after killing the previous one. */
  async start(number, program) {
    await this.kill(number);
    const child = spawn(program, this.#options(number), { cwd: this.folder, stdio: ["ignore", "ignore", "inherit"] });
    this.#servers.set(number, { child, closed: once(child, "close") });
  }

  async kill(...numbers) {
    const servers = numbers.map((number) => this.#servers.get(number));
    for (const server of servers) server?.child.kill("SIGKILL");
    await Promise.all(servers.map((server) => server?.closed));
  }

  /** Runs the client of `program` with the addresses of these servers, and returns its output. */
  async ask(program, numbers, command) {
    const servers = numbers.map((number) => this.addresses[number - 1]).join();
    const { stdout } = await promisify(execFile)(program, ["client", "--servers", servers, "--timeout", "60", ...command.split(" ")]);
    return stdout.trimEnd();
  }
}
