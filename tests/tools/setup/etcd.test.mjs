// Where `./dev bench service` gets etcd. Each stand-in prints its version as etcd does.

import assert from "node:assert/strict";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { Machine } from "./machine.mjs";

const chosen = (machine) => machine.run("ETCD_VERSION=1.2.3; need_etcd; etcd --version", { RAFTGLASS_RELEASES: pathToFileURL(machine.home).href });

test("etcd comes from the PATH in any version, or else from conda-forge, once", async (t) => {
  const machine = new Machine(t);
  machine.program("etcd", "echo etcd Version: 1.2.3", "conda/bin");
  machine.recorded("conda", 'until [ "$1" = --prefix ]; do shift; done; cp -R ~/conda "$2"');
  assert.equal((await chosen(machine)).last, "etcd Version: 1.2.3");
  assert.equal((await chosen(machine)).output, "etcd Version: 1.2.3\n");
  assert.match(machine.calls.join("\n"), /^conda create .* etcd==1\.2\.3$/);
  machine.program("etcd", "echo etcd Version: 4.5.6");
  assert.equal((await chosen(machine)).output, "etcd Version: 4.5.6\n");
});

test("without etcd and conda, the message names the packages", async (t) => {
  const { status, output } = await chosen(new Machine(t));
  assert.equal(status, 1);
  assert.match(output, /etcd is missing.*\n.*etcd-server/);
});
