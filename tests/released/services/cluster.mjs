// Three processes of kv_server in a temporary folder, each of which may run another build.

import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rename, rm } from "node:fs/promises";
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

  #options(number, data = `S${number}`) {
    const peers = SERVERS.filter((peer) => peer !== number).map((peer) => `${peer}=${this.addresses[peer - 1]}`);
    const timing = ["--election-timeout", "150..300", "--heartbeat", "40"];
    return ["--id", `${number}`, "--listen", this.addresses[number - 1], "--peers", peers.join(), "--data", data, ...timing];
  }

  /** Starts `program` as the server with this number, after killing the previous one. */
  async start(number, program) {
    await this.kill(number);
    const child = spawn(program, this.#options(number), { cwd: this.folder, stdio: ["ignore", "ignore", "inherit"] });
    this.#servers.set(number, { child, closed: once(child, "close") });
  }

  /** Moves a server's directory to `old`, and starts `program` on a replacement. */
  async replace(number, program, old) {
    await this.kill(number);
    await rename(join(this.folder, `S${number}`), join(this.folder, old));
    await this.prepare("replace", number, program);
    await this.start(number, program);
  }

  /** Runs `program` as a server on the directory `data`, in place of the previous one. Rejects with its log when it stops. */
  async runOn(number, program, data) {
    await this.kill(number);
    await promisify(execFile)(program, this.#options(number, data), { cwd: this.folder, timeout: 60_000 });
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
