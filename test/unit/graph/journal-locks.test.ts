import { appendFileSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { describe, expect, onTestFinished, test } from "vitest";
import { realFiles } from "../../../graph/disk/files.ts";
import { EMPTY_LOCKS, type LockEvent, applyLockEvent } from "../../../graph/locks/lock-table.ts";
import { type Locks, openLocks } from "../../../graph/locks/locks.ts";
import { legacyTransactions } from "../../../graph/transactions/legacy-locks.ts";
import { testFolder } from "../../support/graph-bodies.ts";
import { faultyFiles, systemError } from "../../support/graph-faulty-files.ts";

const request = (id: string, keys: readonly string[], transaction?: string) => ({
  request: id,
  keys,
  workflowId: `wf/${id}`,
  transaction,
});
const persist = (device: string) => ({ device, section: "s", persistId: `p-${device}` });

async function open(folder: string, files = realFiles): Promise<Locks> {
  const locks = await openLocks({ folder, files, clock: () => new Date() });
  onTestFinished(() => locks.close());
  return locks;
}

describe("the queue", () => {
  test("all keys together, first come first served, and a waiter is not overtaken on any of its keys", async () => {
    const locks = await open(testFolder());
    expect(await locks.request(request("a", ["device/1", "device/2"]))).toMatchObject({ kind: "granted", token: 1 });
    expect(await locks.request(request("b", ["device/2", "device/3"]))).toMatchObject({ kind: "waiting" });
    // Key 3 is free, but b waits for it: c comes after b.
    const c = await locks.request(request("c", ["device/3"]));
    expect(c.kind === "waiting" && c.behind.map((entry) => entry.request.request)).toEqual(["b"]);
    expect(await locks.request(request("d", ["device/4"]))).toMatchObject({ kind: "granted", token: 2 });
    await locks.release({ request: "a" });
    expect(await locks.request(request("b", ["device/2", "device/3"]))).toMatchObject({ kind: "granted", token: 3 });
    expect(await locks.request(request("c", ["device/3"]))).toMatchObject({ kind: "waiting" });
    await locks.reap("b");
    expect(await locks.request(request("c", ["device/3"]))).toMatchObject({ kind: "granted", token: 4 });
    expect(locks.list().holders.map((entry) => entry.request.request)).toEqual(["c", "d"]);
  });

  test("a request id is one place and one token, however often it asks; a released token holds nothing", async () => {
    const locks = await open(testFolder());
    const first = await locks.request(request("a", ["device/1"]));
    expect(await locks.request(request("a", ["device/1"]))).toEqual(first);
    expect(locks.holds(1, "device/1")).toBe(true);
    expect(locks.holds(1, "device/2")).toBe(false);
    await locks.release({ request: "a", token: 7 });
    expect(locks.holds(1, "device/1")).toBe(true);
    await locks.release({ request: "a", token: 1 });
    await locks.release({ request: "a", token: 1 });
    expect(locks.holds(1, "device/1")).toBe(false);
  });

  test("a holder frees single keys and keeps the others", async () => {
    const locks = await open(testFolder());
    await locks.request(request("a", ["device/1", "device/2"]));
    await locks.request(request("b", ["device/1"]));
    await locks.releaseKeys("a", ["device/1"]);
    expect([locks.holds(1, "device/1"), locks.holds(1, "device/2"), locks.holds(2, "device/1")]).toEqual([
      false,
      true,
      true,
    ]);
  });
});

describe("a table of version 0.1", () => {
  const time = "2030-01-01T00:00:00.000Z";
  const prepared: LockEvent[] = [
    { kind: "request", request: request("a", ["device/1", "device/2"], "t1"), time },
    { kind: "prepared", transaction: "t1", prepared: persist("1") },
  ];
  const reaped: LockEvent[] = [...prepared, { kind: "reap", request: "a", time }];
  const next = (key: string, kind: "release" | "reap"): LockEvent[] => [
    { kind: "request", request: request("b", [key]), time },
    { kind, request: "b", time },
  ];
  const left = [{ transaction: "t1", commits: [persist("1")] }];

  test.each<[string, LockEvent[], unknown]>([
    ["still holds its locks", prepared, left],
    ["released them", [...prepared, { kind: "release", request: "a", time }], []],
    ["was reaped", [...reaped, ...next("device/9", "release")], left],
    ["was inherited by a holder that died", [...reaped, ...next("device/2", "reap")], left],
    ["was resolved by the next holder", [...reaped, ...next("device/2", "release")], []],
    ["was migrated", [...reaped, { kind: "migrated" }], []],
  ])("with a transaction that %s", (_, events, expected) => {
    expect(legacyTransactions(events.reduce(applyLockEvent, EMPTY_LOCKS))).toEqual(expected);
  });
});

describe("the log", () => {
  test("a restart finds holders, waiters and tokens; tokens go on rising", async () => {
    const folder = testFolder();
    const before = await open(folder);
    await before.request(request("a", ["device/1"], "t1"));
    await before.request(request("b", ["device/1"]));
    const list = before.list();
    await before.close();
    appendFileSync(join(folder, "locks.jsonl"), "torn tail of a request that nobody was told about");
    const after = await open(folder);
    expect(after.list()).toEqual(list);
    await after.reap("a");
    expect(await after.request(request("b", ["device/1"]))).toMatchObject({
      kind: "granted",
      token: 2,
    });
  });

  test("is folded into its table when it has grown, and loses nothing where that fails", async () => {
    const folder = testFolder();
    const file = join(folder, "locks.jsonl");
    const files = faultyFiles();
    const locks = await openLocks({ folder, files, clock: () => new Date(), compactBytes: 2000 });
    onTestFinished(() => locks.close());
    await locks.request(request("held", ["device/1"], "t1"));
    let largest = 0;
    for (let n = 0; n < 100; n += 1) {
      // The table is written, but its name may not be: the same is tried with the next event.
      if (n === 50) files.inject({ what: "sync-folder", path: /./, error: systemError("EIO") });
      const ask = () => locks.request(request(`r${n}`, ["device/2"]));
      const release = () => locks.release({ request: `r${n}` });
      await ask().catch(ask);
      await release().catch(release);
      largest = Math.max(largest, statSync(file).size);
    }
    expect(files.steps.filter((step) => step.what === "rename").length).toBeGreaterThan(5);
    expect(largest).toBeLessThan(4000);
    const again = await open(folder);
    expect(again.list()).toEqual(locks.list());
    expect(await again.request(request("next", ["device/3"]))).toMatchObject({ token: 102 });
  });

  test("a damaged line is refused with its number", async () => {
    const folder = testFolder();
    const locks = await open(folder);
    await locks.request(request("a", ["device/1"]));
    await locks.close();
    const file = join(folder, "locks.jsonl");
    writeFileSync(file, readFileSync(file, "utf8").replace("device/1", "device/2"));
    await expect(open(folder)).rejects.toMatchObject({ code: "journal-broken", details: { record: 2 } });
  });

  test("a grant that could not be made durable was not given", async () => {
    const files = faultyFiles();
    const locks = await open(testFolder(), files);
    files.inject({ what: "sync", path: /locks/, error: systemError("EIO") });
    await expect(locks.request(request("a", ["device/1"]))).rejects.toMatchObject({ code: "EIO" });
    expect(locks.list()).toEqual({ holders: [], waiters: [] });
    expect(await locks.request(request("b", ["device/1"]))).toMatchObject({ kind: "granted", token: 1 });
  });
});

test("whatever happens: no key has two holders, order is kept where keys meet, and nothing free is waited for", async () => {
  const keys = fc.uniqueArray(fc.constantFrom("k1", "k2", "k3", "k4"), { minLength: 1, maxLength: 3 });
  const event = fc.oneof(
    fc.record({ what: fc.constant("request" as const), id: fc.nat(9), keys }),
    fc.record({ what: fc.constantFrom("release" as const, "reap" as const), id: fc.nat(9), keys }),
  );
  await fc.assert(
    fc.property(fc.array(event, { maxLength: 60 }), (events) => {
      let table = EMPTY_LOCKS;
      let lastToken = 0;
      for (const { what, id, keys: wanted } of events) {
        const time = "2030-01-01T00:00:00.000Z";
        const next: LockEvent =
          what === "request"
            ? { kind: what, request: request(`r${id}`, wanted), time }
            : { kind: what, request: `r${id}`, time };
        table = applyLockEvent(table, next);
        const holders = table.entries.filter((entry) => entry.token !== undefined);
        const held = holders.flatMap((entry) => entry.request.keys);
        expect(new Set(held).size).toBe(held.length);
        expect(table.lastToken).toBeGreaterThanOrEqual(lastToken);
        lastToken = table.lastToken;
        table.entries.forEach((entry, index) => {
          const earlier = table.entries.slice(0, index);
          const meets = earlier.some((other) => other.request.keys.some((key) => entry.request.keys.includes(key)));
          expect(entry.token === undefined).toBe(meets);
        });
      }
    }),
  );
});
