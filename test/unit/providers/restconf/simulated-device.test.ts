import { describe, expect, it } from "vitest";
import type { PathPattern } from "../../../../model/paths/path-pattern.ts";
import { isSequenceApproved } from "../../../../plan/device/write-sequence.ts";
import type { Fault, FaultAction } from "../../../../simulator/faults/faults.ts";
import type { Simulator } from "../../../../simulator/simulator.ts";
import {
  BOX_MODULE,
  FIRST,
  SECOND,
  TLS,
  USER,
  box,
  boxSchema,
  contentOf,
  schemaOf,
} from "../../../support/gnmi/lab.ts";
import { connect, simulated } from "../../../support/restconf/lab.ts";

const FOREIGN = '<box xmlns="urn:tenure:peer"><offset>7</offset></box>';
const THREE_LEAFS = box({ hostname: "a", limit: 2, quota: "3" });

const onWrite = (occurrence: number, action: FaultAction): Fault[] => [
  { id: "f", operation: "write", occurrence, action },
];
const writes = (device: Simulator): string[] =>
  device
    .rpcs()
    .filter(({ role }) => role === "write")
    .map(({ operation }) => operation);

describe.each(["json", "xml"] as const)("a server with only %s", (encoding) => {
  const encodings = [encoding];

  it.each(["offered", "none", "advertised-only"] as const)(
    "takes every kind of operation with YANG Patch %s",
    async (yangPatch) => {
      const { device, port } = await simulated({ encodings, yangPatch });
      const { read, write } = await connect(port, {
        options: { write: yangPatch === "advertised-only" ? "prefer-yang-patch" : "auto" },
      });
      for (const content of [FIRST, SECOND, FIRST, {}]) {
        expect(await write(content)).toMatchObject({ conditional: true });
        expect(await read()).toEqual(content);
      }
      const methods = {
        offered: ["PATCH"],
        none: ["PUT", "POST", "DELETE"],
        "advertised-only": ["PATCH", "PUT", "POST", "DELETE"],
      };
      expect([...new Set(writes(device))]).toEqual(methods[yangPatch]);
    },
  );

  it.each(["offered", "1.1"] as const)(
    "serves its modules from another root, with YANG library %s",
    async (yangLibrary) => {
      const { port } = await simulated({ encodings, root: "/top/api" }, { offer: { yangLibrary } });
      const { connection } = await connect(port);
      const { modules, contentId = "" } = await connection.listModules();
      expect(modules).toMatchObject([{ name: "tenure-peer", revision: "2026-01-01", role: "implement" }]);
      expect(connection.announcement).toContain(`content-id=${contentId}`);
      expect(await connection.fetchModule({ name: "tenure-peer" })).toBe(BOX_MODULE.text);
      expect(await connection.fetchModule({ name: "other" })).toBeUndefined();
    },
  );

  it("is read by top-level node if it refuses the datastore, and still written conditionally", async () => {
    const { port } = await simulated({ encodings, rootGet: "refused" }, { initialConfigXml: FOREIGN });
    const { read, write } = await connect(port);
    expect(await write(FIRST)).toMatchObject({ conditional: true });
    expect(await read()).toEqual(FIRST);
  });

  it("returns the state at a path with or without keys", async () => {
    const { connection, write } = await connect((await simulated({ encodings })).port);
    const node = (name: string) => ({ kind: "node", module: "tenure-peer", name }) as const;
    const rule = (value: string) => ({ ...node("rule"), kind: "entry", keys: [{ name: "name", value }] }) as const;
    const state = async (...path: PathPattern): Promise<unknown> =>
      contentOf({ tree: await connection.readState(boxSchema, [node("box"), node("rules"), ...path]) });
    const rules = { rule: [{ name: "a/b", permit: true }, { name: "c" }] };
    await write(box({ hostname: "h", rules }));
    expect(await state(node("rule"), node("permit"))).toEqual(box({ rules }));
    expect(await state(rule("a/b"), node("permit"))).toEqual(box({ rules: { rule: rules.rule.slice(0, 1) } }));
    expect(await state(rule("absent"))).toEqual({});
  });
});

it.each(["offered", "none"] as const)("keeps keys as data with YANG Patch %s (case 40)", async (yangPatch) => {
  const { read, write } = await connect((await simulated({ yangPatch })).port);
  const names = ["", "..", "../..", "a,b", "a/b?c=d&e#f", "%2F", "x\r\nHost: y", "ü +"];
  for (const order of [names, [...names].reverse(), names.slice(1)]) {
    const content = box({ rules: { rule: order.map((name) => ({ name, permit: true })) } });
    await write(content);
    expect(await read()).toEqual(content);
  }
});

describe.each(["datastore", "per-resource", "on-read"] as const)("entity-tags: %s", (entityTags) => {
  it("guards a sequence of single edits", async () => {
    const { read, write } = await connect((await simulated({ entityTags, yangPatch: "none" })).port);
    for (const content of [FIRST, SECOND]) expect(await write(content)).toMatchObject({ conditional: true });
    expect(await read()).toEqual(SECOND);
  });

  it.each(["offered", "none"] as const)(
    "writes nothing after an out-of-band change, YANG Patch %s",
    async (yangPatch) => {
      const { device, port } = await simulated({ entityTags, yangPatch });
      const { read, writer, changeTo } = await connect(port);
      const change = await changeTo(THREE_LEAFS);
      device.edit(FOREIGN);
      await expect(writer.commit(change)).rejects.toMatchObject({ code: "FailedPrecondition" });
      expect(await read()).toEqual(box({ offset: "7" }));
    },
  );

  it("stops a sequence at an out-of-band change", async () => {
    const faults = onWrite(2, { kind: "edit", when: "after", datastore: "running", config: FOREIGN });
    const { write } = await connect((await simulated({ entityTags, yangPatch: "none" }, { faults })).port);
    await expect(write(THREE_LEAFS)).rejects.toThrow(/out of band.*offset; [12] of 3 edits had been applied/u);
  });
});

it("reports a write without an entity-tag as unconditional", async () => {
  const { write } = await connect((await simulated({ entityTags: "none" })).port);
  expect(await write(FIRST)).toMatchObject({ conditional: false });
});

it.each([
  [1, "DeviceRejected"],
  [2, "OutcomeUnknown"],
])("ends a sequence whose edit %i is refused with %s", async (occurrence, code) => {
  const faults = onWrite(occurrence, { kind: "fail", tag: "invalid-value", message: "no" });
  const { device, port } = await simulated({ yangPatch: "none" }, { faults });
  await expect((await connect(port)).write(THREE_LEAFS)).rejects.toMatchObject({
    code,
    reports: [{ tag: "invalid-value" }],
  });
  expect(writes(device)).toHaveLength(occurrence);
});

it("never repeats a write whose reply is lost", async () => {
  const { device, port } = await simulated(
    { yangPatch: "none" },
    { faults: onWrite(1, { kind: "drop-session", when: "after" }) },
  );
  await expect((await connect(port)).write(THREE_LEAFS)).rejects.toMatchObject({ code: "OutcomeUnknown", reports: [] });
  expect(writes(device)).toEqual(["PUT"]);
});

it("accepts the delete of a node that is gone (case 52)", async () => {
  const { port } = await simulated({ yangPatch: "none" }, { initialConfigXml: FOREIGN });
  const { read, write, writer, changeTo } = await connect(port, { options: { ifMatch: "false" } });
  const change = await changeTo(THREE_LEAFS);
  await write({});
  await writer.commit(change);
  expect(await read()).toEqual(THREE_LEAFS);
});

it("refuses to move an entry by PUT if that would delete unmanaged nodes", async () => {
  const { port } = await simulated({ yangPatch: "none" });
  await (await connect(port)).write(box({ rules: { rule: ["a", "b"].map((name) => ({ name, permit: true })) } }));
  const { write } = await connect(port, { schema: schemaOf(BOX_MODULE.text.replace("leaf permit", "leaf other")) });
  await expect(write(box({ rules: { rule: [{ name: "b" }, { name: "a" }] } }))).rejects.toThrow(
    "holds unmanaged nodes",
  );
});

it.each([
  [["explicit"], "explicit"],
  [[], "report-all"],
] as const)("reads a report-all server that also has %j as %s", async (alsoSupported, defaultsMode) => {
  const offer = { withDefaults: { basicMode: "report-all", alsoSupported, capability: "offered" } } as const;
  const { connection } = await connect((await simulated({}, { offer })).port);
  expect(await connection.readConfig(boxSchema)).toMatchObject({ basicMode: "report-all", defaultsMode });
});

it("saves with the profile's RPC", async () => {
  const { device, port } = await simulated({}, { family: "cisco-iosxe" });
  const { write, writer } = await connect(port, {
    profile: { save: { rpc: "cisco-ia:save-config", namespace: "urn:x" } },
  });
  await write(FIRST);
  expect(device.state().saved).toBe(false);
  if ("save" in writer.saving) await writer.saving.save();
  expect(device.state().saved).toBe(true);
});

it("logs in with a token or a client certificate, and reports a rejected login", async () => {
  const { port } = await simulated({ security: "mutual-tls" });
  const endpoint = { client: { certificate: TLS.client.cert, key: TLS.client.key } };
  for (const proof of [{ kind: "token", token: USER.token }, { kind: "certificate" }] as const)
    expect(await (await connect(port, { endpoint, credentials: { username: "", proof } })).read()).toEqual({});
  const credentials = { username: USER.name, proof: { kind: "password", password: "guess" } } as const;
  await expect(connect(port, { endpoint, credentials })).rejects.toMatchObject({ code: "AuthenticationFailed" });
  await expect(connect(port)).rejects.toThrow("a client certificate");
  await expect(connect(port, { endpoint: { mode: "plaintext" } })).rejects.toThrow("may require TLS");
});

it("does not fall back to single edits by default", async () => {
  const { device, port } = await simulated({ yangPatch: "advertised-only" });
  const { write } = await connect(port);
  await expect(write(THREE_LEAFS)).rejects.toThrow("write=single-edits");
  expect(writes(device)).toEqual(["PATCH"]);
});

it.each([
  ["auto", true],
  ["prefer-yang-patch", false],
  ["single-edits", false],
])("write=%s may send a plan that was approved as atomic: %s", async (write, isAllowed) => {
  const { port } = await simulated();
  const { sequence } = (await connect(port, { options: { write } })).writer;
  expect(isSequenceApproved(sequence, undefined)).toBe(isAllowed);
  expect(isSequenceApproved(sequence, "ordered")).toBe(true);
});
