import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { restoreBackup } from "../../../graph/backup/restore-backup.ts";
import { realFiles } from "../../../graph/disk/files.ts";
import { openStore } from "../../../graph/store.ts";
import { testFolder } from "../../support/graph-bodies.ts";

const SETTINGS = {
  "config.yaml":
    "approval: {policy: policies/two.yaml}\nprofiles: [../outside.yaml]\napi: {tls: {cert: a, key: api.key}}",
  "policies/two.yaml": "policy",
  "profiles/edge.yml": "profile",
};

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = join(testFolder(), "data");
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

async function backupOf(files: Readonly<Record<string, string>>): Promise<string> {
  const store = await openStore({ dataFolder: folderWith(files) });
  return (await store.backup(testFolder()).finally(() => store.close())).folder;
}

const restore = (from: string, dataFolder: string) =>
  restoreBackup({ from, dataFolder, files: realFiles, clock: () => new Date() });

test("a restore brings back settings and policies, keeps existing files, and carries no key", async () => {
  const backup = await backupOf({ ...SETTINGS, "api.key": "key", "../outside.yaml": "profile" });
  const own = { "profiles/edge.yml": "newer profile" };
  const target = folderWith(own);
  const { settings = [] } = await restore(backup, target);
  const restored = settings.map(({ name }) => [name, readFileSync(join(target, name), "utf8")]);
  expect(Object.fromEntries(restored)).toEqual({ ...SETTINGS, ...own });
});

test("an invalid config.yaml is backed up; a changed copy stops the restore before it writes", async () => {
  const backup = await backupOf({ "config.yaml": "approval: [" });
  writeFileSync(join(backup, "settings", "config.yaml"), "");
  const target = folderWith({});
  await expect(restore(backup, target)).rejects.toMatchObject({ code: "backup-broken" });
  expect(existsSync(target)).toBe(false);
});
