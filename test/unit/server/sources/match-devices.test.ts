import { expect, test } from "vitest";
import type { DeviceRecord } from "../../../../graph/journal/device-record.ts";
import type { MatchInput } from "../../../../server/integrations/sources/match-devices.ts";
import { resolveHosts } from "../../../../server/integrations/sources/resolve-hosts.ts";
import { sourcesSchema } from "../../../../server/integrations/sources/settings.ts";
import type { SourceDevice } from "../../../../server/integrations/sources/snapshot.ts";
import type { Binding } from "../../../../server/intent/sources/source-files.ts";
import { confirmedMatches } from "../../../../server/integrations/sources/sync-source.ts";

const NONE = { labels: [], variables: [] };
const source = (more: Partial<SourceDevice> = {}): SourceDevice => ({
  id: 7,
  name: "r1",
  status: "active",
  address: "192.0.2.1",
  labels: { status: "active" },
  variables: {},
  ...more,
});
const record = (more: Partial<DeviceRecord> = {}) =>
  ({
    id: "d-1",
    name: "r1",
    host: "192.0.2.1",
    port: 830,
    state: "managed",
    hostKey: { kind: "pinned", sha256: "x" },
    ...more,
  }) as DeviceRecord;
const binding = (more: Partial<Binding> = {}): Binding => ({
  id: 7,
  name: "r1",
  device: "d-1",
  address: "192.0.2.1",
  owned: NONE,
  dropped: NONE,
  ...more,
});

function match(input: Partial<MatchInput>, more: object = {}, confirm?: string) {
  const given = {
    name: "n",
    url: "https://netbox.example",
    token: "env:T",
    newDevices: { credentials: "env:NET" },
    ...more,
  };
  const settings = sourcesSchema.parse([given])[0]!;
  return confirmedMatches(
    {
      settings,
      devices: [source()],
      bindings: [binding()],
      records: [record()],
      resolved: new Map([["r1.example", ["192.0.2.1"]]]),
      foreign: new Map(),
      isAttended: true,
      protectedLabels: new Map(),
      ...input,
    },
    confirm,
  );
}

test("a source changes and removes only its own labels, and reports a conflict", () => {
  const { matches, notes } = match({
    devices: [source({ labels: { site: "fra", role: "leaf", vendor: "acme" } })],
    records: [record({ labels: { site: "ams", rack: "r7", role: "spine", vendor: "acme", team: "dc" } })],
    bindings: [binding({ owned: { labels: ["site", "rack"], variables: [] } })],
  });
  expect(matches[0]?.metadata).toEqual({
    labels: { site: "fra", vendor: "acme" },
    removeLabels: ["rack"],
    variables: {},
    removeVariables: [],
  });
  expect(matches[0]?.binding).toMatchObject({ owned: { labels: ["site", "vendor"] }, dropped: { labels: ["rack"] } });
  expect(notes).toMatchObject([{ kind: "conflict", message: expect.stringContaining("label role") }]);
});

test("a device that is not active keeps its variables and address", () => {
  const { matches } = match({
    devices: [
      source({ status: "offline", address: "192.0.2.9", labels: { status: "offline" }, variables: { mtu: 1 } }),
    ],
    records: [record({ labels: { status: "active" }, variables: { mtu: 9000 } })],
    bindings: [binding({ owned: { labels: ["status"], variables: ["mtu"] } })],
  });
  expect(matches[0]).toMatchObject({
    metadata: { labels: { status: "offline" }, variables: { mtu: 9000 } },
    binding: { isInactive: true },
  });
  expect(matches[0]?.contact).toBeUndefined();
});

const INSIDE = { networks: ["192.0.2.0/24"] };

test.each<[string, Partial<MatchInput>, object, boolean]>([
  ["an admin's sync, inside networks", {}, INSIDE, true],
  ["a schedule", { isAttended: false }, {}, false],
  ["a schedule, inside networks", { isAttended: false }, INSIDE, true],
  ["an admin's sync, outside networks", {}, { networks: ["198.51.100.0/24", "2001:db8::/32"] }, false],
  [
    "a schedule, after a rejected login",
    { isAttended: false, bindings: [binding({ rejectedLogin: true })] },
    INSIDE,
    false,
  ],
])("%s: is a new or changed address contacted?", (_, input, settings, isContacted) => {
  const devices = [source({ address: "192.0.2.9" })];
  expect(match({ ...input, devices }, settings).matches[0]?.contact).toEqual(
    isContacted ? { address: "192.0.2.9:830" } : undefined,
  );
  expect(match({ ...input, devices, records: [] }, settings).matches[0]?.contact?.credentials).toBe(
    isContacted ? "env:NET" : undefined,
  );
});

test("without networks, an admin's sync follows a pinned device to its new address, but adds none", () => {
  const devices = [source({ address: "192.0.2.9" })];
  expect(match({ devices }).matches[0]?.contact).toEqual({ address: "192.0.2.9:830" });
  expect(match({ devices, records: [] })).toMatchObject({
    matches: [],
    notes: [{ kind: "not-added", message: expect.stringContaining("networks") }],
  });
});

test.each<Partial<DeviceRecord>>([
  { hostKey: { kind: "unknown" } },
  { tls: { mode: "verify", authority: "ca" } },
  { tls: { mode: "insecure", pin: "p" } },
  { state: "paused" },
  { host: "203.0.113.1" },
])("a device with %j keeps its address", (more) => {
  const { matches, notes } = match({ devices: [source({ address: "192.0.2.9" })], records: [record(more)] });
  expect([matches[0]?.contact, notes.map(({ kind }) => kind)]).toEqual([undefined, ["address"]]);
});

test.each<[string, Partial<MatchInput>, string[], (string | undefined)[]]>([
  ["vanished", { devices: [] }, ["vanished"], []],
  ["renamed", { devices: [source({ name: "r9" })] }, ["renamed"], ["d-1"]],
  ["created again", { devices: [source({ id: 8 })] }, [], ["d-1"]],
  ["given a namesake", { devices: [source({ id: 3 }), source()] }, ["skipped"], ["d-1"]],
  [
    "renamed, and its name reused",
    { devices: [source({ name: "old" }), source({ id: 8 })] },
    ["renamed", "skipped"],
    ["d-1"],
  ],
  ["listed twice at first", { bindings: [], devices: [source(), source({ id: 8 })] }, ["skipped", "skipped"], []],
  ["named like an option", { bindings: [], devices: [source({ name: "--all" })] }, ["skipped"], []],
  ["removed from Tenure", { records: [record({ state: "removed" })] }, ["skipped"], []],
  ["in another source", { bindings: [], foreign: new Map([["d-1", "other"]]) }, ["skipped"], []],
])("a device that was %s", (_, input, kinds, matched) => {
  const { matches, notes } = match(input);
  expect([notes.map(({ kind }) => kind), matches.map((each) => each.record?.id)]).toEqual([kinds, matched]);
});

test("a protected label of a known device changes only with an admin's code for exactly the held changes", () => {
  const input = {
    devices: [source({ labels: { site: "ams", tenant: "edge", rack: "7" } })],
    records: [record({ labels: { site: "fra", role: "core", rack: "1" } })],
    bindings: [binding({ owned: { labels: ["site", "role", "rack"], variables: [] } })],
    protectedLabels: new Map(["site", "role", "tenant", "unused"].map((key) => [key, "the approval policy"])),
  };
  const { matches, notes } = match(input);
  expect(matches[0]?.metadata.labels).toEqual({ site: "fra", role: "core", rack: "7" });
  expect(matches[0]?.metadata.removeLabels).toEqual([]);
  expect(notes.map(({ message }) => message.split(" is held")[0])).toEqual([
    'label site "fra" -> "ams"',
    'label role "core" -> (none)',
    'label tenant (none) -> "edge"',
  ]);
  const code = notes[0]?.message.split(" ").at(-1);
  expect(match(input, {}, code)).toMatchObject({
    matches: [{ metadata: { labels: { site: "ams", tenant: "edge" }, removeLabels: ["role"] } }],
    notes: [],
  });
  const edited = [source({ labels: { site: "lab", tenant: "edge" } })];
  for (const other of [{ isAttended: false }, { devices: edited }])
    expect(match({ ...input, ...other }, {}, code).matches[0]?.metadata.labels).toMatchObject({ site: "fra" });
});

test("while labels are protected, only an admin's sync adds a device", () => {
  const input = { records: [], bindings: [], protectedLabels: new Map([["tag/core", "the approval policy"]]) };
  expect(match({ ...input, isAttended: false }, INSIDE)).toMatchObject({ matches: [], notes: [{ kind: "not-added" }] });
  expect(match(input, INSIDE).matches[0]?.contact).toMatchObject({ address: "192.0.2.1" });
});

const FAR = { id: 8, address: "192.0.2.2" };

test.each<[string, Partial<MatchInput>, number | undefined]>([
  ["the namesake with its address", { devices: [source(FAR), source()] }, 7],
  ["no namesake without its address", { devices: [source(FAR), source({ address: undefined })] }, undefined],
  ["a device with its out-of-band address", { devices: [source({ ...FAR, otherAddresses: ["192.0.2.1"] })] }, 8],
  [
    "its address in another notation",
    { devices: [source({ address: "2001:db8::1" })], records: [record({ host: "2001:DB8:0::1" })] },
    7,
  ],
  [
    "the namesake to which its host name resolves",
    { devices: [source(FAR), source()], records: [record({ host: "r1.example" })] },
    7,
  ],
  [
    "nothing if its host name resolves elsewhere",
    { devices: [source(FAR)], records: [record({ host: "r1.example" })] },
    undefined,
  ],
  ["nothing if its host name does not resolve", { records: [record({ host: "r2.example" })] }, undefined],
  ["its name, if NetBox has no address", { devices: [source({ address: undefined })] }, 7],
  [
    "no successor without an address",
    { bindings: [binding()], devices: [source({ id: 8, address: undefined })] },
    undefined,
  ],
  [
    "its name before the template",
    { devices: [source({ ...FAR, name: "fra-r1", aliases: ["r1"] }), source({ name: "ams-r1", aliases: ["r1"] })] },
    7,
  ],
  ["no successor at another address", { bindings: [binding()], devices: [source(FAR)] }, undefined],
  [
    "no namesake that could not be added earlier",
    { bindings: [binding({ ...FAR, device: undefined })], devices: [source(FAR)] },
    undefined,
  ],
  [
    "the chassis that its member left",
    {
      bindings: [binding({ chassis: 3 })],
      devices: [source({ address: undefined }), source({ id: 8, name: "r1-2", chassis: 3 })],
    },
    8,
  ],
  [
    "the member that left with the address",
    {
      bindings: [binding({ chassis: 3 })],
      devices: [source(), source({ id: 8, name: "r1-2", chassis: 3, address: undefined })],
    },
    7,
  ],
])("case 332: a device matches %s", (_, input, id) => {
  const known = match({ bindings: [], ...input }).matches.filter((each) => each.record !== undefined);
  expect(known.map((each) => each.source.id)).toEqual(id === undefined ? [] : [id]);
});

test("a host name is resolved only until its device is matched", async () => {
  const records = [record({ host: "localhost" })];
  expect((await resolveHosts([source()], { records, bindings: [] })).get("localhost")).toContain("127.0.0.1");
  expect((await resolveHosts([source()], { records, bindings: [binding()] })).size).toBe(0);
});

test("case 332: an admin confirms one held match or all, and only as they were shown", () => {
  const input = {
    bindings: [],
    devices: [source(FAR), source({ name: "r2" })],
    records: [record(), record({ id: "d-2", name: "r2", host: "192.0.2.3" })],
  };
  const [one, all] = match(input).notes[0]?.message.match(/[0-9a-f]{16}/gu) ?? [];
  const matched = (code?: string, more: object = {}) =>
    match({ ...input, ...more }, {}, code).matches.map((each) => each.record?.name);
  expect([matched(), matched(one), matched(all)]).toEqual([[], ["r1"], ["r1", "r2"]]);
  expect(matched(one, { isAttended: false })).toEqual([]);
  expect(matched(one, { devices: [source({ ...FAR, address: "192.0.2.4" })] })).toEqual([]);
});
