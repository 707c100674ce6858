import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { earliestReading } from "../../../graph/clock/ages.ts";
import { forwardJumpMs } from "../../../graph/clock/open-jumps.ts";
import { type GraphStore, openStore } from "../../../graph/store.ts";
import { MTU_PATH, importDevice } from "../../support/api-lab.ts";
import { openTestApi } from "../../support/api-server.ts";
import { DAY_MS, ageDocuments, dayStart, documentsOf } from "../../support/graph-aged-store.ts";
import { commit, deviceRecord, importBody, testFolder } from "../../support/graph-bodies.ts";

/** A store whose clock is wrong by `error` days. It has revision 1 of day 0, and revision 2 of day 99. */
class Lab {
  readonly folder = testFolder();
  day = 0;
  error = 0;
  boots = 0;
  store!: GraphStore;

  static async onDay100(): Promise<Lab> {
    const lab = new Lab();
    await lab.open();
    onTestFinished(() => lab.store.close());
    await lab.store.documents.put("module set");
    await lab.store.putDevice({ device: deviceRecord("d1"), actor: "t", key: "add" });
    await lab.write();
    lab.day = 99;
    await lab.write();
    lab.day = 100;
    return lab;
  }

  async open(): Promise<void> {
    const clock = () => dayStart(this.day + this.error);
    this.store = await openStore({
      dataFolder: this.folder,
      clock,
      uptime: () => this.day * DAY_MS,
      bootId: String(this.boots),
    });
    await this.store.clock.save();
  }

  async restart(): Promise<void> {
    await this.store.close();
    await this.open();
  }

  async reboot(): Promise<void> {
    this.boots += 1;
    await this.restart();
  }

  async write(): Promise<void> {
    const next = String((await this.store.currentRevision()) + 1);
    await this.store.commitRevision(commit(importBody("d1", { eth0: next }), next));
  }

  /** Keeps 30 days. Returns the newest revision whose record was dropped. */
  async prune(): Promise<number | undefined> {
    const before = dayStart(this.day + this.error - 30);
    await this.store.prune({ before, actor: "t", key: before.toISOString() });
    return (await this.store.prunedAt())?.revision;
  }
}

test.each([
  { error: 365, restarts: false },
  { error: 365, restarts: true },
  { error: -365, restarts: false },
  { error: -365, restarts: true },
])(
  "prunes keep what is recent under a clock that is off by $error days (restarts: $restarts)",
  async ({ error, restarts }) => {
    const lab = await Lab.onDay100();
    const recent = await lab.store.documents.put("not named yet");
    ageDocuments(lab.folder, 100 + Math.min(0, error));
    lab.error = error;
    if (restarts) await lab.reboot();
    await lab.write();
    expect(await lab.prune()).toBe(error > 0 ? 1 : undefined);

    lab.error = 0;
    if (restarts) await lab.reboot();
    await lab.write();
    expect(await lab.prune()).toBe(1);
    await lab.restart();
    expect(documentsOf(lab.folder)).toContain(recent);
    const times = (await lab.store.revisions()).map(({ time }) => new Date(time));
    expect(times).toEqual([100, 100 + error, 99, 0].map(dayStart));
    expect(await lab.store.revisionAt(dayStart(50))).toBe(1);
    expect(await lab.store.verify()).toMatchObject({ findings: [] });

    lab.day = 150;
    expect(await lab.prune()).toBe(4);
    expect(documentsOf(lab.folder)).not.toContain(recent);
  },
);

test("a stop is measured unless the machine reboots, and a prune reports what it cannot measure", async () => {
  const lab = await Lab.onDay100();
  lab.day = 110;
  lab.error = 2;
  await lab.restart();
  expect(forwardJumpMs(lab.store.clock.history())).toBe(2 * DAY_MS);
  await lab.store.clock.accept();
  lab.error = 50;
  await lab.reboot();
  expect(forwardJumpMs(lab.store.clock.history())).toBe(0);
  expect(await lab.store.previewPrune(dayStart(130))).toMatchObject({
    oldestKept: dayStart(99).toISOString(),
    oldestKeptCountsAs: dayStart(149).toISOString(),
  });

  await lab.write();
  lab.day = 500;
  expect(await lab.prune()).toBe(3);
  await lab.restart();
  expect(lab.store.clock.history().jumps).toEqual([]);
});

test("a running version from a clock that was behind ages no other, also years and a prune later", async () => {
  const lab = await Lab.onDay100();
  const { running, documents } = lab.store;
  const content = await documents.put("{}");
  for (const error of [0, -5000, 0]) {
    lab.error = error;
    const time = new Date(lab.store.clock.history().now).toISOString();
    const facts = { name: "r1", source: "import", author: { kind: "unknown" }, profile: "p", keyId: "k" } as const;
    await running.versions.append({ device: "d1", moduleSet: content, content, time, ...facts });
  }
  await lab.write();
  const keptOn = async (day: number) => {
    lab.day = day;
    await lab.prune();
    await lab.store.expireVersions("d1", earliestReading(1000 * DAY_MS, lab.store.clock.history()));
    return (await running.versions.index("d1"))?.sequences.length;
  };
  expect([await keptOn(600), await keptOn(1101)]).toEqual([3, 1]);
});

test("the revision before a record is found by number, unless it is pruned", async () => {
  const lab = await Lab.onDay100();
  const before = (record: number) => lab.store.revisionBefore({ record, time: dayStart(-365).toISOString() });
  expect(await Promise.all([1, 2, 3, 4].map(before))).toEqual([0, 1, 2, 2]);
  await lab.prune();
  expect(await Promise.all([2, 3].map(before))).toEqual([1, 2]);
  await expect(before(1)).rejects.toMatchObject({ code: "pruned" });
});

test("a journal whose times an earlier release froze gets true times, and is pruned on time", async () => {
  const lab = await Lab.onDay100();
  lab.error = 365;
  await lab.write();
  await lab.write();
  await lab.store.close();
  rmSync(join(lab.folder, "access", "clock.jsonl"));
  lab.error = 0;
  lab.day = 110;
  await lab.open();
  expect(await lab.store.revisionAt(dayStart(110))).toBe(4);
  expect(await lab.store.doubtAt(dayStart(105))).toMatchObject({ kind: "inherited" });
  await lab.write();
  expect((await lab.store.revision(5))?.time).toBe(dayStart(110).toISOString());
  expect(lab.store.clock.ahead()?.aheadMs).toBe(355 * DAY_MS);
  lab.day = 135;
  expect(await lab.prune()).toBe(2);
  lab.day = 141;
  expect(await lab.prune()).toBe(5);
  expect(lab.store.clock.ahead()).toBeUndefined();
});

test("status, metrics and --at report a revision from the future, and accept-clock ends the alert", async () => {
  const api = await openTestApi();
  await importDevice(api.store, { id: "d-aaaaaaaa", name: "r1" });
  vi.setSystemTime(Date.now() + 365 * DAY_MS);
  onTestFinished(() => void vi.useRealTimers());
  await importDevice(api.store, { id: "d-bbbbbbbb", name: "r2" });
  expect((await api.cli("status")).out).toContain("clock jumped forward");
  expect(JSON.stringify(await api.get("/metrics"))).toMatch(/tenure_clock_jump_seconds 3153\d{4}/u);
  vi.useRealTimers();
  expect((await api.cli("status")).out).not.toContain("clock jumped forward");
  expect((await api.cli("status")).out).toContain("the journal is ahead of the server's clock");
  expect(JSON.stringify(await api.get("/metrics"))).toMatch(/tenure_journal_ahead_seconds 3153\d{4}/u);

  const at = ["--at", new Date(Date.now() + 60_000).toISOString()];
  const doubt = { timeDoubt: expect.stringContaining("is in doubt") };
  expect(JSON.parse((await api.cli("query", "r2", MTU_PATH, ...at, "--json")).out)).toMatchObject({
    revision: 2,
    ...doubt,
  });
  expect((await api.cli("show", "r2", ...at)).err).toContain("Warning: The revision at this time is in doubt");
  const list = await api.cli("service", "list", ...at, "--json");
  expect([JSON.parse(list.out), JSON.parse(list.err)]).toEqual([[], doubt]);

  expect(await api.cli("admin", "store", "accept-clock")).toMatchObject({ code: 0 });
  expect((await api.cli("status")).out).not.toContain("the journal is ahead");
  expect((await api.cli("audit")).out).toContain("store.accept-clock");
});

test("accepting the clock does not hide a later jump back", async () => {
  const lab = await Lab.onDay100();
  await lab.store.clock.accept();
  lab.error = -5;
  expect(lab.store.clock.ahead()).toBeDefined();
  await lab.store.clock.accept();
  expect(lab.store.clock.ahead()).toBeUndefined();
});

test("a later jump back reports accepted records only until the clock has made up for it", async () => {
  const lab = await Lab.onDay100();
  lab.error = 365;
  await lab.write();
  lab.error = 0;
  await lab.write();
  await lab.store.clock.accept();
  lab.error = -1;
  expect(lab.store.clock.ahead()).toBeDefined();
  lab.day += 2;
  expect(lab.store.clock.ahead()).toBeUndefined();
});
