/** The goals that a restarted server takes from its notes, against a server that renders them. */
import { cpSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { itemsOf } from "../../../codec/items.ts";
import { parseGoal } from "../../../codec/device-goal.ts";
import { planTarget } from "../../../server/delivery/changes/plan-target.ts";
import { GoalNotes } from "../../../server/inventory/devices/goal-notes.ts";
import { type ServerContext, serverContext } from "../../../server/inventory/server-context.ts";
import type { DeviceWrites } from "../../../services/desired-state.ts";
import { body, commit, writesOf } from "../../support/graph-bodies.ts";
import { DEVICE, PlanningLab } from "../../support/planning-lab.ts";
import { valueOf } from "../../support/results.ts";

const MODULE = `module m { namespace "urn:m"; prefix m; leaf name { type string; }
  leaf speed { type union { type enumeration { enum auto; } type string; } } }`;

function speed(text: string): Pick<DeviceWrites, "put"> {
  const item = {
    kind: "leaf",
    path: "/m:speed",
    origin: "set",
    value: { kind: "plain", type: "string", text },
  } as const;
  return { put: [{ item, setBy: { kind: "import" }, retained: false }] };
}

const targetOf = (server: ServerContext) => planTarget(server, { device: DEVICE, proposal: undefined });

async function openLab() {
  const modules = [{ name: "m.yang", text: MODULE }];
  const { store, registry } = await PlanningLab.open({ modules }, (schema) =>
    valueOf(parseGoal(schema, '{"m:name":"r1"}')),
  );
  onTestFinished(() => store.close());
  const options = { store, registry, approval: { author: "may-approve" } } as const;
  const start = (build?: object) => serverContext({ ...options, goalNotes: new GoalNotes(store, build) });

  /** Compares a restarted server with one that has no notes, and says where its goal came from. */
  async function restart(build?: object): Promise<"noted" | "rendered"> {
    const server = start(build);
    const loads = vi.spyOn(server, "imported");
    const target = await targetOf(server);
    expect(await store.documents.has(target.goalBefore)).toBe(true);
    expect(target).toEqual(await targetOf(serverContext(options)));
    return loads.mock.calls.length > 0 ? "rendered" : "noted";
  }

  const write = (writes: Partial<DeviceWrites>) =>
    store.commitRevision(commit(body({ devices: [writesOf(DEVICE, writes)] }), JSON.stringify(writes)));
  return { store, start, restart, write, folder: join(store.paths.graph, "goals") };
}

test("a note holds until a revision writes the device or the build changes", async () => {
  const { restart, write } = await openLab();
  expect([await restart(), await restart()]).toEqual(["rendered", "noted"]);
  await write(speed("fast"));
  expect([await restart(), await restart()]).toEqual(["rendered", "noted"]);
  expect(await restart({ build: "next" })).toBe("rendered");
});

test("a planned goal is noted when its revision is committed", async () => {
  const { store, start, restart, write } = await openLab();
  const server = start();
  const { revision } = await targetOf(server);
  const goal = await server.goals.goalAfter((await store.desiredDevice(DEVICE))!, writesOf(DEVICE, speed("fast")));
  const committed = await store.revision((await write(speed("fast"))).revision);
  server.currentGoals.propose(DEVICE, revision, { body: committed!.body, goal });
  await server.currentGoals.get(DEVICE);
  expect(await start().currentGoals.get(DEVICE)).toMatchObject({ goal });
  await restart();
});

test("a note outlasts a prune, and its removed document is stored again", async () => {
  const { store, start, restart } = await openLab();
  const { goalBefore } = await targetOf(start());
  await store.prune({ before: new Date(Date.now() + 1), actor: "ada", key: "prune" });
  expect(await store.prunedAt()).toBeDefined();
  expect(await restart()).toBe("noted");
  await store.documents.removeIfOlder(goalBefore, Infinity);
  expect(await restart()).toBe("rendered");
});

test("a note of another history with the same revision number is ignored", async () => {
  const lost = await openLab();
  const restored = await openLab();
  expect(await lost.write(speed("fast"))).toEqual(await restored.write(speed("slow")));
  await lost.restart();
  cpSync(lost.folder, restored.folder, { recursive: true });
  expect(await restored.start().currentGoals.get(DEVICE)).toBeUndefined();
});

test("notes that are damaged or cannot be written fail nothing", async () => {
  const { restart, folder } = await openLab();
  await restart();
  const file = join(folder, readdirSync(folder)[0]!);
  const note = readFileSync(file, "utf8");
  for (const damaged of ["", note.slice(0, -9), note.replace('"moduleSet":"', '"moduleSet":"0')]) {
    writeFileSync(file, damaged);
    expect(await restart()).toBe("rendered");
  }
  rmSync(folder, { recursive: true });
  writeFileSync(folder, "");
  expect([await restart(), await restart()]).toEqual(["rendered", "rendered"]);
});

test("a union value that its goal would retype keeps its type after a restart", async () => {
  const { store, start, restart, write } = await openLab();
  await write(speed("auto"));
  await restart();
  const tree = await start().goals.tree((await store.desiredDevice(DEVICE))!);
  expect(itemsOf(tree)).toContainEqual(speed("auto").put[0]!.item);
});
