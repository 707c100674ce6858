import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { BackupView, PruneView } from "../../../contract/api/history/maintenance.ts";
import type { RunView } from "../../../contract/api/system/runs.ts";
import type { StartedRun } from "../../../contract/api/common.ts";
import { realFiles } from "../../../graph/disk/files.ts";
import { verifyBackup } from "../../../graph/backup/verify-backup.ts";
import { MTU_PATH, importDevice } from "../../support/api-lab.ts";
import { openTestApi } from "../../support/api-server.ts";
import { testFolder } from "../../support/graph-bodies.ts";
import { runInProcess } from "../../support/run-cli.ts";

const R1 = { id: "d-aaaaaaaa", name: "r1" };
/** After anything that a test has recorded, and within the allowed difference of clocks. */
const LATER = "+30s";

describe("history prune", () => {
  test("says what would go, drops it once however often it is asked for, and tells where history begins", async () => {
    const api = await openTestApi();
    await importDevice(api.store, R1);
    const preview = await api.cli("history", "prune", "--before", LATER, "--preview", "--json");
    expect(preview).toMatchObject({ code: 0, err: "" });
    expect(JSON.parse(preview.out)).toMatchObject({ alreadyThere: false, dropped: { first: 1, revisions: 1 } });
    expect(await api.store.prunedAt()).toBeUndefined();

    const args = ["history", "prune", "--before", LATER, "--yes", "--key", "spring"];
    const pruned = await api.cli(...args);
    expect(pruned).toMatchObject({ code: 0, out: expect.stringContaining("records 1 to ") as unknown });
    expect(pruned.out).toContain("history begins with revision 1 (");
    expect(await api.store.prunedAt()).toMatchObject({ revision: 1 });
    const again = await api.cli(...args, "--json");
    expect(JSON.parse(again.out)).toMatchObject({ alreadyThere: true, dropped: { first: 1, revisions: 1 } });

    // The verb that it stands below is as it was.
    const history = await api.cli("history", "r1", MTU_PATH, "--json");
    expect(history.code).toBe(0);
    expect((JSON.parse(history.out) as readonly unknown[]).at(-1)).toEqual({ kind: "pruned", until: 1 });
    expect((await api.cli("history", "--json")).code).toBe(0);
    expect((await api.cli("check")).code).toBe(0);
  });

  test("makes the configured backup first, and deletes nothing if that fails", async () => {
    const outcomes = [() => Promise.reject(new Error("disk full")), () => Promise.resolve("backed up revision 1")];
    const api = await openTestApi({ backUpNow: () => outcomes.shift()!() });
    await importDevice(api.store, R1);
    const prune = (...words: string[]) => api.cli("history", "prune", "--before", LATER, "--yes", ...words);
    expect((await prune("--preview")).code).toBe(0);
    expect(await prune()).toMatchObject({ code: 1, err: expect.stringMatching(/disk full.*--no-backup/su) });
    expect(await api.store.prunedAt()).toBeUndefined();
    expect((await prune()).out).toMatch(/^backed up revision 1\nrecords 1 to /u);
    expect((await prune("--no-backup")).code).toBe(0);
  });

  test("refuses a time in the future, and deletes recent history only if the request says so", async () => {
    const api = await openTestApi();
    await importDevice(api.store, R1);
    const prune = (...words: string[]) => api.cli("history", "prune", "--before", ...words);
    for (const flag of ["--yes", "--preview"])
      expect(await prune("2999-01-01T00:00:00Z", flag)).toMatchObject({
        code: 2,
        err: expect.stringContaining("is in the future") as unknown,
      });
    for (const time of [LATER, "-29d"])
      expect(await prune(time)).toMatchObject({ code: 2, err: expect.stringContaining("add --yes") as unknown });
    expect((await api.post("/v1/history/prune", { before: LATER, mode: "prune", key: "k" })).status).toBe(400);
    expect(await prune("-30d")).toMatchObject({ code: 0 });
    expect(await api.store.prunedAt()).toBeUndefined();
  });

  test("on a terminal, shows what it would delete and asks", async () => {
    const api = await openTestApi();
    await importDevice(api.store, R1);
    const answer = (typed: string) =>
      runInProcess(
        ["history", "prune", "--before", LATER],
        { TENURE_HOME: api.store.paths.folder },
        { ask: () => Promise.resolve(typed) },
      );
    expect((await answer("")).err).toMatch(/would be deleted: 1 revisions[^]*Nothing was deleted/u);
    expect(await api.store.prunedAt()).toBeUndefined();
    expect(await answer("y")).toMatchObject({ code: 0 });
    expect(await api.store.prunedAt()).toMatchObject({ revision: 1 });
  });

  test("takes a time without an offset, and refuses what is no time", async () => {
    const api = await openTestApi();
    const local = await api.cli("history", "prune", "--before", "2020-01-31T12:00", "--preview");
    expect(local.code, local.err).toBe(0);
    const vague = await api.cli("history", "prune", "--before", "soon", "--json");
    expect(vague).toMatchObject({ code: 2, out: "" });
    expect(JSON.parse(vague.err)).toMatchObject({
      code: "bad-request",
      message: expect.stringContaining("not a time"),
    });
    expect((await api.cli("history", "prune")).code).toBe(2);
    expect((await api.post("/v1/history/prune", { before: LATER, mode: "prune" })).status).toBe(400);
  });
});

describe("backup", () => {
  test("is made by the running owner, and whole", async () => {
    const api = await openTestApi();
    await importDevice(api.store, R1);
    const folder = join(testFolder(), "backup");
    const made = await api.cli("backup", folder, "--json");
    expect(made.code).toBe(0);
    expect(JSON.parse(made.out) as BackupView).toMatchObject({ folder, revision: 1, secretKeys: [] });
    expect((await verifyBackup(folder, realFiles)).manifest.revision).toBe(1);
    const text = await api.cli("backup", join(testFolder(), "other"));
    expect(text.out).toMatch(/holds records 1 to \d+, up to revision 1, and \d+ documents/);
  });

  test("into a folder that is in use is refused with the folder, which stays as it is", async () => {
    const api = await openTestApi();
    const folder = testFolder();
    writeFileSync(join(folder, "mine"), "x");
    const refused = await api.cli("backup", folder, "--json");
    expect(refused).toMatchObject({ code: 1, out: "" });
    expect(JSON.parse(refused.err)).toMatchObject({ code: "not-empty" });
    expect(existsSync(join(folder, "backup.json"))).toBe(false);
    expect((await api.post("/v1/backups", { folder: "relative" })).status).toBe(400);
  });

  test("where no folder can be made, it says so and why, with exit code 1", async () => {
    const api = await openTestApi();
    const file = join(testFolder(), "file");
    writeFileSync(file, "x");
    const refused = await api.cli("backup", join(file, "below"), "--json");
    expect(refused).toMatchObject({ code: 1, out: "" });
    const { code, message, remedy } = JSON.parse(refused.err) as Record<string, string>;
    expect({ code, message }).toEqual({ code: "backup-failed", message: expect.stringContaining(file) as string });
    expect(remedy).toContain("can write to");
  });

  test("a run of an owner that has ended is not known to the next, and says so", async () => {
    const api = await openTestApi();
    const started = await api.post<StartedRun>("/v1/history/prune", { before: LATER, mode: "preview", key: "k" });
    expect(started.status).toBe(202);
    const ended = await api.get<RunView<PruneView>>(`/v1/runs/${started.body.run}?wait=20`);
    expect(ended.body.kind).toBe("completed");
    expect((await api.get("/v1/runs/upkeep/u-unknown")).body).toMatchObject({ code: "unknown-run" });
  });
});
