import { expect, test, vi } from "vitest";
import { fleetQuery } from "../../../contract/api/queries/requests.ts";
import { recordScope } from "../../../server/inventory/devices/import/device-scope.ts";
import { queryPages } from "../../../server/intent/queries/query-pages.ts";
import { serverContext } from "../../../server/inventory/server-context.ts";
import { KINDS } from "../../../resources/families.ts";
import { conditionMistake } from "../../../analysis/query/check-condition.ts";
import { specShape } from "../../../analysis/query/value-shape.ts";
import { createRegistry } from "../../../worker/providers.ts";
import { type TestApi, openTestApi } from "../../support/api-server.ts";
import { ask, importConfig, ports } from "../../support/query-lab.ts";

/** Our own modules with the names and the few nodes that two families read. */
const module = (name: string, nodes: string): Record<string, string> => ({
  [name]: `module ${name} { namespace "urn:tenure:test:${name}"; prefix t;
    container system { leaf hostname { type string; } ${nodes} } }`,
});
const leafs = (...names: string[]): string => names.map((name) => `leaf ${name} { type string; }`).join(" ");
const IETF = module("ietf-system", `container authentication { list user { key name; ${leafs("name", "password")} } }`);
const OPENCONFIG = module(
  "openconfig-system",
  `container aaa { container authentication { container users { list user { key username; ${leafs("username")}
    container config { ${leafs("role", "password-hashed")} } } } } }`,
);

async function twoVendors(): Promise<TestApi> {
  const api = await openTestApi();
  const ietf = (...user: object[]) => ({ "ietf-system:system": { hostname: "a", authentication: { user } } });
  await importConfig(api.store, "a", ietf({ name: "ops", password: "hunter2" }, { name: "bo", password: "x" }), {
    modules: IETF,
  });
  const user = [{ username: "ops", config: { role: "night-shift", "password-hashed": "hunter2" } }];
  const content = { "openconfig-system:system": { hostname: "b", aaa: { authentication: { users: { user } } } } };
  await importConfig(api.store, "b", content, { modules: { ...OPENCONFIG } });
  await importConfig(api.store, "a", ietf({ name: "ops", password: "hunter2" }, { name: "bo" }), { modules: IETF });
  return api;
}

function withProfile({ store }: TestApi, change: (profile) => object) {
  const context = serverContext({ store, registry: createRegistry(), approval: { author: "may-approve" } });
  const pageOf = queryPages({
    store,
    caches: context.caches,
    schemaOf: context.schemaOf,
    profileOf: (each) => change(context.profileOf(each)),
  });
  return (query: object) => pageOf(fleetQuery.parse({ selector: "*", ...query }));
}

test("a kind is read across families, without secrets", async () => {
  const api = await twoVendors();
  await importConfig(api.store, "c", ports());
  const { body, text } = await ask(api, { kind: "user" });
  expect(body.rows.map(({ device, path, changed }) => [device, path, changed?.revision])).toEqual([
    ["a", "User bo", 3],
    ["a", "User ops", 1],
    ["b", "User ops", 2],
  ]);
  expect(text).not.toContain("hunter2");
  expect(body.notes).toMatchObject([
    { device: "a", reason: "not-evaluated", message: expect.stringContaining("cannot read the field role") },
    { device: "a", reason: "not-evaluated", message: expect.stringContaining("sshKeys: the device's modules lack it") },
    { device: "b", reason: "not-evaluated", message: expect.stringContaining("field sshKeys") },
    { device: "c", reason: "not-in-model" },
  ]);
  expect((await ask(api, { kind: "User", where: "!has(value.passwordHash)" })).body.rows).toMatchObject([
    { path: "User bo" },
  ]);

  const report = (path: string) =>
    api.store.documents.put(JSON.stringify({ report: { unmanaged: [{ path, reason: "duplicate" }] } }));
  await recordScope(api.store, "id-a", await report("/ietf-system:system/authentication/user[name='x']"));
  await recordScope(api.store, "id-b", await report("/openconfig-system:system/hostname"));
  expect((await ask(api, { kind: "User" })).body.notes.map(({ device, reason }) => `${device} ${reason}`)).toEqual([
    "a unmanaged",
    "a not-evaluated",
    "a not-evaluated",
    "b not-evaluated",
    "c not-in-model",
  ]);

  const marked = withProfile(api, (profile) => ({
    ...profile,
    quirks: { ...profile.quirks, secrets: [{ leaf: "config/role", returned: "stable" }] },
  }));
  expect(JSON.stringify(await marked({ kind: "User" }))).not.toContain("night-shift");
  expect(JSON.stringify(await marked({ path: "/system/aaa" }))).not.toContain("night-shift");
  expect((await marked({ kind: "User", where: "has(value.role) && value.role == 'night-shift'" })).total).toBe(0);

  // A path without module names means each device's own model.
  const native = withProfile(api, (profile) => ({ ...profile, unmanagedModules: ["ietf-*"] }));
  expect(await native({ selector: "*", path: "/system/hostname" })).toMatchObject({
    rows: [{ device: "b", path: "/openconfig-system:system/hostname" }],
    notes: [
      { device: "a", message: expect.stringContaining("does not manage the module ietf-system") },
      { device: "b", message: expect.stringContaining("hostname (duplicate)") },
      { device: "c", reason: "not-in-model" },
    ],
  });
  await importConfig(
    api.store,
    "both",
    { "ietf-system:system": { hostname: "x" } },
    { modules: { ...IETF, ...OPENCONFIG } },
  );
  expect((await ask(api, { selector: "both", path: "/system/hostname" })).body.rows).toMatchObject([{ value: "x" }]);
});

test("case 329: a condition on a field that a family cannot read matches nothing there, and says so", async () => {
  const api = await twoVendors();
  const found = async (where: string, selector = "*") => {
    const { rows, notes } = (await ask(api, { selector, kind: "User", where })).body;
    return [rows.map(({ device, path }) => `${device} ${path}`), notes.map(({ device }) => device)];
  };
  expect(await found("!has(value.role)")).toEqual([[], ["a"]]);
  expect(await found("!has(value.role)", "a")).toEqual([[], ["a"]]);
  expect(await found("has(value.role) || value.name == 'bo'")).toEqual([["a User bo", "b User ops"], ["a"]]);
  expect(await found("value.name == 'bo'")).toEqual([["a User bo"], []]);
});

test("a kind reads only its columns of most devices, and the whole of one that needs more", async () => {
  const api = await openTestApi();
  const names = Array.from({ length: 12 }, (_, index) => `r${index + 1}`);
  const users = { r11: [{ name: "ops", password: "x" }] };
  for (const name of names) {
    const content = { "ietf-system:system": { hostname: name, authentication: { user: users[name] ?? [] } } };
    await importConfig(api.store, name, content, { modules: IETF });
  }
  const whole = vi.spyOn(api.store, "desiredDevice");
  expect((await ask(api, { kind: "User" })).body).toMatchObject({
    rows: [{ device: "r11", value: { name: "ops", passwordHash: { secretRef: "existing" } } }],
    answered: 12,
  });
  expect(whole.mock.calls.map(([id]) => id)).toEqual([...names.slice(0, 8), "r11"].map((name) => `id-${name}`));
});

test("a condition is checked against the fields of every kind", () => {
  for (const [name, { schema }] of KINDS)
    expect(conditionMistake("has(value.nothing)", specShape(schema)), name).toMatch(
      /has no member nothing; expected \w/u,
    );
  const peer = specShape(KINDS.get("BGPPeer")!.schema);
  const valid = "value.peerAs != 65000 && !has(value.importPolicy) && 'ipv4' in value.addressFamilies && value.enabled";
  expect(conditionMistake(valid, peer)).toBeUndefined();
  expect(conditionMistake("value.peerAS == 1", peer)).toBe("value has no member peerAS; expected peerAs");
});

test("a device whose profile file is gone gives a clear error", async () => {
  const api = await openTestApi();
  await importConfig(api.store, "a", ports(), { record: { chosenProfile: "gone" } });
  expect(await ask(api, { kind: "User" })).toMatchObject({ status: 409, body: { code: "unknown-profile" } });
});
