import { readdir } from "node:fs/promises";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { RefusedError } from "../../../server/base/refused-error.ts";
import { openBackend } from "../../../graph/backend/open-backend.ts";
import { followJournal } from "../../../graph/follow/follow-journal.ts";
import { markKnownLoss } from "../../../graph/losses/graph-ahead.ts";
import type { GraphEvent } from "../../../graph/start/graph-database.ts";
import { openStore } from "../../../graph/store.ts";
import { dataPaths } from "../../../runtime/paths.ts";
import { askFence } from "../../../server/delivery/transactions/fence.ts";
import { confirmedActivities } from "../../../worker/standby/confirmed-activities.ts";
import { openPayloadKey } from "../../../worker/temporal/payloads/open-payload-key.ts";
import { eventually } from "../../support/eventually.ts";
import { dayStart, fillAged, tellsFrom, testClock } from "../../support/graph-aged-store.ts";
import { commit, deviceRecord, importBody, testFolder } from "../../support/graph-bodies.ts";
import { type TestPostgres, lacksPostgres, sql, startPostgres } from "../../support/postgres/server.ts";
import { snapshot } from "../../support/postgres/snapshot.ts";
import { transactionRecord } from "../../support/transaction-record.ts";
import { RandomPlans } from "../../support/random-plans.ts";

const leaseMs = 600_000;

describe.skipIf(lacksPostgres)("a standby", () => {
  let postgres: TestPostgres;
  beforeAll(async () => {
    postgres = await startPostgres();
  });
  afterAll(() => postgres.close());

  it("leaves a deposed leader nothing to authorise, even what it need not journal", async () => {
    const url = await postgres.createDatabase();
    const store = await openStore({ dataFolder: testFolder(), postgres: { url, leaseMs } });
    onTestFinished(() => store.close());
    await store.transactions.open(transactionRecord({}));
    const { claim } = await store.transactions.claim("p1", "d1");
    const fence = (write: "undo" | "edit") =>
      askFence(store, { transaction: "p1", device: "d1", claim, token: 1, write });
    const activities = confirmedActivities(store.claim, { read: () => store.currentRevision() });
    const repeats = [
      () => store.locks.request({ request: "p1", keys: ["device/d1"], workflowId: "apply/p1" }),
      () => fence("edit"),
      () => store.transactions.decide({ transaction: "p1", value: "abort" }),
      () => fence("undo"),
      () => activities.read(),
    ];
    for (const repeat of repeats) await repeat();

    const { refuse } = confirmedActivities(store.claim, {
      async refuse() {
        await sql(url, "UPDATE tenure_leader SET epoch = epoch + 1");
        throw new RefusedError("unknown plan", []);
      },
    });
    await expect(refuse()).rejects.toMatchObject({ nonRetryable: false, cause: { code: "not-leader" } });
    for (const repeat of repeats) await expect(repeat()).rejects.toThrow("no longer leads");
  });

  it("gets the payload key of the leader, without asking Temporal", async () => {
    const url = await postgres.createDatabase();
    const keyOfNextLeader = async () => {
      const store = await openStore({ dataFolder: testFolder(), postgres: { url, leaseMs } });
      return openPayloadKey(store, {} as never).finally(() => store.close());
    };
    expect(await keyOfNextLeader()).toEqual(await keyOfNextLeader());
  });

  it("follows new segments, a prune and a torn tail, and takes over without a rebuild", async () => {
    const url = await postgres.createDatabase();
    const clock = testClock();
    const leader = await openStore({ dataFolder: testFolder(), postgres: { url, leaseMs }, clock: clock.now });
    onTestFinished(() => leader.close());
    const dataFolder = testFolder();
    const backend = await openBackend({ dataFolder, postgres: { url, leaseMs } });
    onTestFinished(() => backend.close());
    const followed: GraphEvent[] = [];
    const errors: unknown[] = [];
    const follower = followJournal({
      paths: dataPaths(dataFolder),
      files: backend.files,
      pollMs: 20,
      declinedAt: () => 0,
      report: (event) => followed.push(event),
      onError: (error) => errors.push(error),
    });
    onTestFinished(() => follower.stop());
    const caughtUp = (now = performance.now()) =>
      eventually("the standby catches up", () => (follower.caughtUpAt() ?? 0) > now || undefined);

    await caughtUp();
    await fillAged(leader, clock);
    await caughtUp();
    expect(errors).toEqual([]);
    expect(followed).toMatchObject([{ kind: "rebuilt", records: 0 }]);

    await leader.prune({ before: dayStart(2), actor: "ann", key: "prune" });
    await caughtUp();
    await leader.commitRevision(commit(importBody("d2", { eth7: "7" }), "after the prune"));
    const plans = new RandomPlans();
    await plans.write(leader, 20);
    const content = await tellsFrom(leader, 7);
    await leader.close();
    await sql(
      url,
      `INSERT INTO tenure_chunks SELECT path, position + octet_length(bytes), '{"torn' FROM tenure_chunks
       WHERE path LIKE 'journal/%' ORDER BY path DESC, position DESC LIMIT 1`,
    );
    await caughtUp();

    const events: GraphEvent[] = [];
    const claim = await backend.tryLead();
    const store = await openStore({
      dataFolder,
      claim,
      graphReleased: follower.stop(),
      report: (event) => events.push(event),
    });
    onTestFinished(() => store.close());
    expect(store.opening).toMatchObject({ records: follower.position(), torn: { bytes: 6 } });
    expect(events).toEqual([]);
    expect(await tellsFrom(store, 7)).toBe(content);
    await plans.compare(store);
    expect(await store.check()).toEqual([]);
  });

  it("names the lost revisions even if its follower reopens the graph before it has opened the store", async () => {
    const { dataFolder, backend, follow } = await standbyAfterLoss(await postgres.createDatabase());
    const claim = await backend.tryLead();
    const graphReleased = follow(() => 0).stop();
    const store = await openStore({ dataFolder, claim, graphReleased, recordsLosses: true });
    onTestFinished(() => store.close());
    expect(store.losses.unaccepted?.evidence).toContain("lost: revision 2, on name-d1");
  });

  it("sets its graph aside after a known loss, but only once a later attempt to lead was declined", async () => {
    const { dataFolder, follow } = await standbyAfterLoss(await postgres.createDatabase());
    const { graph } = dataPaths(dataFolder);
    await markKnownLoss(graph);
    const earlier = performance.now();
    await follow(() => earlier).stop();
    expect(await readdir(graph)).not.toContain("before-loss.lbug");
    const errors: unknown[] = [];
    const declinedAt = vi.fn(() => performance.now()).mockReturnValueOnce(earlier);
    const follower = follow(declinedAt, (error) => errors.push(error));
    onTestFinished(() => follower.stop());
    await eventually("the rebuilt graph", () => follower.caughtUpAt());
    expect(errors).toEqual([]);
    expect(await readdir(graph)).toContain("before-loss.lbug");
  });
});

/** The standby's graph holds two revisions, and the database has gone back to the first. */
async function standbyAfterLoss(url: string) {
  const leader = await openStore({ dataFolder: testFolder(), postgres: { url, leaseMs } });
  onTestFinished(() => leader.close());
  await leader.documents.put("module set");
  await leader.putDevice({ device: deviceRecord("d1"), actor: "ann", key: "add" });
  await leader.commitRevision(commit(importBody("d1", { eth1: "1" }), "kept"));
  const rewind = await snapshot(url);
  await leader.commitRevision(commit(importBody("d1", { eth1: "2" }), "lost"));
  const dataFolder = testFolder();
  const backend = await openBackend({ dataFolder, postgres: { url, leaseMs } });
  onTestFinished(() => backend.close());
  const ignore = () => undefined;
  const follow = (declinedAt: () => number, onError: (error: unknown) => void = ignore) =>
    followJournal({ paths: dataPaths(dataFolder), files: backend.files, declinedAt, report: ignore, onError });
  await follow(() => 0).stop();
  expect(await backend.tryLead()).toBeUndefined();
  await leader.close();
  await rewind();
  return { dataFolder, backend, follow };
}
