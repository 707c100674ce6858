import { mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { verifyBackup } from "../../../graph/backup/verify-backup.ts";
import { realFiles } from "../../../graph/disk/files.ts";
import { writeRotatedBackup } from "../../../server/operations/upkeep/rotate-backups.ts";
import { upkeepSchema } from "../../../server/operations/upkeep/settings.ts";
import { UpkeepService } from "../../../server/operations/upkeep/upkeep-service.ts";
import { dayStart, fillAged, openAged, testClock } from "../../support/graph-aged-store.ts";
import { planRecord, testFolder } from "../../support/graph-bodies.ts";

const OLDEST = "tenure-20000103T000000Z";

async function lab(settings: object, { filled = false } = {}) {
  const clock = testClock();
  const store = await openAged(testFolder(), clock);
  onTestFinished(() => store.close());
  if (filled) await fillAged(store, clock);
  const time = { day: 60 };
  clock.to(time.day);
  const open = async (temporalId?: string) => {
    const options = { store, temporalId, settings: upkeepSchema.parse(settings), clock: () => dayStart(time.day) };
    const service = await UpkeepService.open(options);
    onTestFinished(() => service.close());
    return service;
  };
  return { store, clock, time, open, service: await open() };
}

test("backups rotate, and nothing else in their directory is deleted", async () => {
  const directory = testFolder();
  const others = ["by-hand", "tenure-20000101T000000Z", "tenure-20000102T000000Z-00000000.partial"];
  for (const name of others) mkdirSync(join(directory, name));
  const { service, time } = await lab({ backup: { every: "1d", directory, keep: 2 } });
  const written: string[] = [];
  for (; time.day < 64; time.day += 1) {
    const [name = "", installation] = /tenure-\d+T\d+Z-(\w+)/u.exec(await service.run("backup")) ?? [];
    written.push(name);
    if (time.day === 60)
      for (const end of ["", ".partial"]) mkdirSync(join(directory, `${OLDEST}-${installation}${end}`));
  }
  const unreadable = written[0].replace(/^tenure-\w+/u, OLDEST);
  expect(readdirSync(directory).sort()).toEqual([...others, unreadable, ...written.slice(2)]);
  await expect(verifyBackup(join(directory, written[3] ?? ""), realFiles)).resolves.toHaveProperty("manifest");
});

test("a server that lost its data does not expire the backups that have it", async () => {
  const directory = testFolder();
  const rotation = { directory, keep: 1, installation: "0123abcd" };
  await writeRotatedBackup((await lab({}, { filled: true })).store, rotation, dayStart(60));
  const [full] = readdirSync(directory);
  const empty = await lab({});
  for (const day of [61, 62]) await writeRotatedBackup(empty.store, rotation, dayStart(day));
  expect(readdirSync(directory).sort()).toEqual([full, expect.stringMatching(/^tenure-/u)]);
});

test("installations that share a directory and a schedule each keep their own backups", async () => {
  const directory = testFolder();
  const settings = { backup: { every: "1d", directory, keep: 1 } };
  const first = await lab(settings);
  const second = await lab(settings);
  await first.service.run("backup");
  await second.service.run("backup");
  await first.service.close();
  first.time.day += 1;
  await (await first.open("detached")).run("backup");
  expect(readdirSync(directory)).toHaveLength(3);
});

test("a restarted server expires its earlier backups", async () => {
  const directory = testFolder();
  const { service, time, open } = await lab({ backup: { every: "1d", directory, keep: 1 } });
  await service.run("backup");
  await service.close();
  time.day += 1;
  expect(await (await open()).run("backup")).toContain("older backups deleted: 1");
});

test("a repeated or unconfigured run does nothing", async () => {
  const { service } = await lab({ backup: { every: "1d", directory: testFolder() } });
  await service.run("backup");
  expect([await service.run("backup"), await service.run("prune")]).toEqual([
    "skipped: it ran recently",
    "skipped: it is not configured",
  ]);
});

test("the backup before a requested prune is made although one ran recently", async () => {
  const { service, time } = await lab({ backup: { every: "7d", directory: testFolder() } });
  await service.run("backup");
  time.day += 1;
  expect(await service.backUpNow()).toMatch(/^backed up/u);
  expect(await (await lab({})).service.backUpNow()).toBeUndefined();
});

test("a failure and the age survive a restart, and a success clears them", async () => {
  const directory = join(testFolder(), "backups");
  writeFileSync(directory, "");
  const { service, time, open } = await lab({ backup: { every: "1d", directory } });
  time.day += 3;
  await expect(service.run("backup")).rejects.toThrow("ENOTDIR");
  await service.close();
  const restarted = await open();
  expect(restarted.views()).toEqual([
    {
      task: "backup",
      everySeconds: 86_400,
      ageSeconds: 3 * 86_400,
      error: expect.stringContaining(directory) as string,
    },
  ]);
  rmSync(directory);
  await restarted.run("backup");
  expect(restarted.views()).toEqual([
    { task: "backup", everySeconds: 86_400, ageSeconds: 0, lastSuccess: dayStart(63).toISOString() },
  ]);
});

test("a prune drops only what is older than keepDays", async () => {
  const { service, store, time } = await lab({ prune: { every: "1d", keepDays: 400 } }, { filled: true });
  await service.run("prune");
  expect(await store.prunedAt()).toBeUndefined();
  time.day = 500;
  await service.run("prune");
  expect(await store.prunedAt()).toMatchObject({ revision: await store.currentRevision() });
});

async function openPlan(store, plan: string, submission: object, approval?: object) {
  const contents = await store.documents.put(JSON.stringify({ options: {}, sections: [], submission }));
  const record = planRecord(plan, { contents });
  await store.putPlan({ plan: record, state: "waiting" });
  const given = { plan, digest: record.digest, approver: "ann", hold: "hold", key: `approve ${plan}`, ...approval };
  if (approval !== undefined) await store.recordApproval(given);
}

test.each([
  ["a held rollback", 4, "held", {}, true],
  ["a rollback without an approval", 4, "waiting", undefined, false],
  ["a held rollback to the newest revision", 8, "held", {}, false],
  ["a withdrawn rollback", 4, "withdrawn", {}, false],
  ["a stale rollback that is planned again", 4, "stale", { carry: true }, true],
  ["a stale rollback that a person may refresh", 4, "stale", {}, true],
])("a prune stops only for an unfinished change, and names it: %s", async (_, to, state, approval, isKept) => {
  const { service, store } = await lab({ prune: { every: "1d", keepDays: 30 } }, { filled: true });
  await openPlan(store, "p-back", { kind: "rollback", to, devices: "all" }, approval);
  if (state === "stale" || state === "withdrawn") await store.recordPlanState({ plan: "p-back", state });
  const summary = await service.run("prune");
  expect(summary.includes(`revision ${to} was kept for the unfinished plan p-back`)).toBe(isKept);
  expect((await store.prunedAt())?.revision).toBe(isKept ? to : 8);
});

test("a held revert keeps the plan that it reverts, also one without a revision", async () => {
  const { service, store, clock, time } = await lab({ prune: { every: "1d", keepDays: 30 } }, { filled: true });
  await openPlan(store, "p-drift", {});
  await store.recordPlanState({ plan: "p-drift", state: "applied" });
  await openPlan(store, "p-revert", { kind: "revert", plan: "p-drift" }, {});
  time.day = 200;
  clock.to(time.day);
  await service.run("prune");
  expect([(await store.plan("p-drift"))?.state, await store.plan("p-rejected")]).toEqual(["applied", undefined]);
});

test("nothing is pruned while backups fail", async () => {
  const directory = join(testFolder(), "backups");
  writeFileSync(directory, "");
  const settings = { backup: { every: "1d", directory }, prune: { every: "1d", keepDays: 1 } };
  const { service, store } = await lab(settings, { filled: true });
  await expect(service.run("prune")).rejects.toThrow("ENOTDIR");
  expect(await store.prunedAt()).toBeUndefined();
});

test.each([
  [{ backup: { every: "1d", directory: "backups" } }, "absolute path"],
  [{ prune: { every: "1d", offset: "1d", keepDays: 30 } }, "shorter than every"],
])("%j is refused", (settings, message) => {
  expect(upkeepSchema.safeParse(settings).error?.message).toContain(message);
});
