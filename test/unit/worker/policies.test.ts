import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { AuditEvent } from "../../../contract/api/identity/views.ts";
import { copyFolder } from "../../../graph/backup/folder-files.ts";
import { fileWriter } from "../../../graph/backup/backup-files.ts";
import { realFiles } from "../../../graph/disk/files.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { dataPaths } from "../../../runtime/paths.ts";
import { AcceptedPolicies, refuseUnaccepted } from "../../../server/inventory/policies/accepted-policies.ts";
import { differingSettings, shortDigest } from "../../../server/inventory/policies/policy-digests.ts";
import { createRegistry } from "../../../worker/providers.ts";
import { readConfig } from "../../../worker/settings/config.ts";
import { readPolicies } from "../../../worker/settings/policies.ts";
import { serverId, standbyId } from "../../../worker/standby/server-id.ts";

async function newFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "tenure-policies-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  return folder;
}

async function digestsOf(files: Record<string, string>) {
  const dataFolder = await newFolder();
  await mkdir(join(dataFolder, "profiles"));
  for (const [name, text] of Object.entries(files)) await writeFile(join(dataFolder, name), text);
  return (await readPolicies({ dataFolder, config: await readConfig(dataFolder), registry: createRegistry() })).digests;
}

const oidc = (group: string) =>
  `auth: {oidc: {issuer: "https://id.example.net", clientId: t, roles: {admin: [${group}]}}}`;

test.for([
  ["", "approval: {author: may-approve}", ["approval"]],
  ["", "approval: {expiresAfter: 1h}", ["approval"]],
  ["", "auth: {recordRole: operator}", ["auth"]],
  [oidc("noc"), oidc("all"), ["auth.oidc"]],
  ["", "auth: {recordRole: admin, publicUrl: 'https://b.example.net'}\napi: {port: 1} # b", []],
] as const)("settings %j and %j differ in %j", async ([one, other, names]) => {
  expect(differingSettings(await digestsOf({ "config.yaml": one }), await digestsOf({ "config.yaml": other }))).toEqual(
    names,
  );
});

const STORED_DIGESTS = "with other digests, an upgraded standby refuses changes; leave a new default out of them";

test("unchanged settings keep their digests in later releases", async () => {
  const repositories = "repositories: [{name: r, kind: github, project: a/b, token: 'env:TOKEN'}]";
  const digests = await digestsOf({ "config.yaml": `${oidc("noc")}\n${repositories}` });
  expect(shortDigest(digests), STORED_DIGESTS).toBe("42431c5e2b06");
});

test("policy and profile files count by content, not by name", async () => {
  const withFiles = (name: string, isStrict: boolean) =>
    digestsOf({
      "config.yaml": `approval: {policy: ${name}-a.yaml}\nvalidation: {policy: ${name}-v.yaml}`,
      [`${name}-a.yaml`]: `kind: approval-policy\nname: p\nrules: [{approvals: ${isStrict ? 3 : 2}}]`,
      [`${name}-v.yaml`]: `kind: validation-policy\nname: p\nrules: [{modules: [lab], severity: ${isStrict ? "error" : "ignore"}}]`,
      [`profiles/${name}.yaml`]: `kind: device-profile\nname: p\nprovider: netconf\nlocks: [${isStrict ? "candidate" : ""}]`,
    });
  const strict = await withFiles("x", true);
  expect(shortDigest(strict), STORED_DIGESTS).toBe("a71ec44ba04c");
  expect(await withFiles("y", true)).toEqual(strict);
  expect(differingSettings(strict, await withFiles("x", false))).toEqual(["approval", "validation", "profiles"]);
});

async function newStore() {
  const entries: AuditEvent[] = [];
  const audit = { record: (event: AuditEvent) => Promise.resolve(entries.push(event)) };
  const store = { paths: dataPaths(await newFolder()), claim: { files: realFiles }, audit } as unknown as GraphStore;
  const lead = (server: string | undefined, approval: string) =>
    AcceptedPolicies.open(store, { server, digests: { approval } });
  return { entries, lead, store };
}

test.for([undefined, "a"])("a single server (%s) changes its policy by a restart, which is audited", async (server) => {
  const { lead, entries } = await newStore();
  for (const policy of ["old", "old", "new", "new"]) expect((await lead(server, policy)).alert()).toBeUndefined();
  expect(entries).toMatchObject([{ action: "policy.change", actor: "(restart)" }]);
});

test("case 303: neither a takeover nor a restart after it changes the policy", async () => {
  const { lead, entries } = await newStore();
  await lead("a", "strict");
  for (const server of ["b", "b", "a"]) expect((await lead(server, "weak")).differing()).toEqual(["approval"]);
  expect((await lead("b", "strict")).differing()).toEqual([]);
  const policies = await lead("a", "weak");
  await expect(policies.accept(shortDigest({ approval: "strict" }), "anna")).rejects.toThrow("do not have digest");
  expect(() => refuseUnaccepted({ policies })).toThrow("tenure policy accept");
  await policies.accept(shortDigest({ approval: "weak" }), "anna");
  refuseUnaccepted({ policies });
  expect((await lead("b", "strict")).differing()).toEqual(["approval"]);
  expect(entries).toMatchObject([{ action: "policy.change", actor: "anna" }]);
});

test("a reload accepts one setting, for the next leader too, and no other that differs", async () => {
  const { store, entries } = await newStore();
  const lead = (server: string, approval: string, auth: string) =>
    AcceptedPolicies.open(store, { server, digests: { approval, auth } });
  const reload = { actor: "admin1", read: () => Promise.resolve({ digest: "new" }), use: () => undefined };
  await lead("a", "old", "strict");
  const policies = await lead("b", "old", "weak");
  expect(await policies.reload("approval", reload)).toMatchObject({ changed: ["approval"] });
  expect(policies.differing()).toEqual(["auth"]);
  expect((await lead("b", "new", "weak")).differing()).toEqual(["auth"]);
  expect((await lead("a", "new", "strict")).differing()).toEqual([]);
  expect(entries).toMatchObject([{ action: "policy.change", actor: "admin1" }]);
});

test("a standby keeps its id, unless the running leader has the same", async () => {
  const folder = await newFolder();
  const cloned = await serverId(folder);
  for (const leader of [undefined, "another"]) expect(await standbyId(folder, leader)).toBe(cloned);
  await standbyId(folder, cloned);
  expect(await serverId(folder)).not.toBe(cloned);
});

test("the first leader after a restore needs the policies of the backup", async () => {
  const [original, restored] = [await newStore(), await newStore()];
  await original.lead("a", "strict");
  const to = restored.store.paths;
  await copyFolder("access", { from: original.store.paths, to }, realFiles, fileWriter(to.folder, realFiles));
  expect((await restored.lead("b", "weak")).differing()).toEqual(["approval"]);
  expect((await restored.lead("c", "strict")).differing()).toEqual([]);
});

test("a damaged record accepts nothing", async () => {
  const { lead, store } = await newStore();
  await lead("a", "strict");
  await writeFile(join(store.paths.access, "policies.json"), "{");
  expect((await lead("b", "weak")).differing()).toEqual(["approval"]);
});
