import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { AuditSegments, SEGMENT_ENTRIES } from "../../../graph/audit/audit-segments.ts";
import { restoreBackup } from "../../../graph/backup/restore-backup.ts";
import { verifyBackup } from "../../../graph/backup/verify-backup.ts";
import { realFiles } from "../../../graph/disk/files.ts";
import { openStore } from "../../../graph/store.ts";
import { importDevice } from "../../support/api-lab.ts";
import { openTestApi } from "../../support/api-server.ts";
import { PLAN_DOCUMENTS, planRecord, testFolder } from "../../support/graph-bodies.ts";
import { openApiWithUsers } from "../../support/identity/api-with-users.ts";

test("users and audit entries survive a prune, a backup and a restore, each exactly once", async () => {
  const { store } = await openApiWithUsers();
  await importDevice(store, { id: "d-aaaaaaaa", name: "r1" });
  await store.prune({ before: new Date("2999-01-01"), actor: "admin1", key: "prune" });
  const [from, dataFolder] = [testFolder(), testFolder()];
  await store.backup(from);
  await restoreBackup({ from, dataFolder, files: realFiles, clock: () => new Date() });
  const restored = await openStore({ dataFolder, reserveBytes: 0 });
  onTestFinished(() => restored.close());

  expect(restored.users.table).toEqual(store.users.table);
  const entries = await restored.audit.after(0);
  expect(entries).toEqual(await store.audit.after(0));
  expect(entries.slice(6).map(({ action }) => action)).toEqual([
    "user.create",
    "token.create",
    "device.recorded",
    "revision.import",
    "history.pruned",
  ]);
  expect(await restored.check()).toEqual([]);

  appendFileSync(join(from, "access/users.jsonl"), "\n");
  await expect(verifyBackup(from, realFiles)).rejects.toMatchObject({ code: "backup-broken" });
});

test("the log spans files, drops a torn last line, and check finds a changed entry", async () => {
  const api = await openTestApi();
  const { access } = api.store.paths;
  const earlier = new AuditSegments(access, realFiles);
  const entry = {
    time: "2020-01-01T00:00:00.000Z",
    action: "plan.approve",
    result: "ok",
    detail: "geprüft\nforged line",
  };
  await earlier.append(Array(SEGMENT_ENTRIES + 1).fill(entry), () => undefined);
  await earlier.close();
  appendFileSync(join(access, "audit-000001.jsonl"), "torn");
  await api.cli("user", "add", "admin1", "--role", "admin");

  const ids = async (...options: string[]) =>
    JSON.parse((await api.cli("audit", "--json", ...options)).out).map(({ id }: { id: number }) => id);
  expect(await ids("--all")).toEqual(Array.from({ length: SEGMENT_ENTRIES + 2 }, (_, index) => index + 1));
  expect(await ids("--since", "1h")).toEqual([SEGMENT_ENTRIES + 2]);
  expect((await api.cli("audit", "--limit", "2")).out.trim().split("\n")).toHaveLength(3);
  expect(await api.store.check()).toEqual([]);

  const first = join(access, "audit-000000.jsonl");
  writeFileSync(first, readFileSync(first, "utf8").replace("approve", "reject"));
  expect((await api.cli("check")).out).toContain("line 1 of the audit log");
});

test("a plan that the log names can be read once the store has settled", async () => {
  const store = await openStore({ dataFolder: testFolder(), reserveBytes: 0 });
  onTestFinished(() => store.close());
  for (const text of PLAN_DOCUMENTS) await store.documents.put(text);

  const written = store.putPlan({ plan: planRecord("p-aaaaaaaa"), state: "waiting" });
  const before = store.journal.last.n;
  while (store.journal.last.n === before) await Promise.race([written, new Promise(setImmediate)]);
  await store.settled();

  expect(await store.plan("p-aaaaaaaa")).toMatchObject({ state: "waiting" });
  expect(await store.audit.after(0)).toContainEqual(expect.objectContaining({ subject: "p-aaaaaaaa" }));
  await written;
});

test("callers without a credential cannot flood the log", async () => {
  const api = await openApiWithUsers();
  vi.spyOn(performance, "now").mockReturnValue(performance.now());
  onTestFinished(() => void vi.restoreAllMocks());
  for (let attempt = 0; attempt < 25; attempt++) await api.send("GET /v1/plans", { token: "wrong" });
  expect((await api.as("viewer", "GET /v1/audit?result=refused")).body).toHaveLength(20);
});

test("a device's entries include its import and a refused request to add it again", async () => {
  const api = await openTestApi();
  await importDevice(api.store, { id: "d-aaaaaaaa", name: "r1" });
  await api.cli("device", "add", "r1", "--address", "127.0.0.1:1", "--credentials", "env:R1");
  const entries = JSON.parse((await api.cli("audit", "--subject", "r1", "--json")).out);
  expect(entries.map(({ action }: { action: string }) => action).sort()).toEqual([
    "device.create",
    "device.recorded",
    "revision.import",
  ]);
});
