import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { deviceRow } from "../../../../server/integrations/sources/netbox/replies.ts";
import { toSnapshot } from "../../../../server/integrations/sources/netbox/to-snapshot.ts";
import { sourcesSchema } from "../../../../server/integrations/sources/settings.ts";
import { emptiedDevices, largeDrops, vanishedVlans } from "../../../../server/integrations/sources/snapshot.ts";

async function snapshotOf(context: string, more: object = {}) {
  const absent = Object.fromEntries(Object.keys(deviceRow.shape).map((name) => [name, null]));
  const slug = { slug: "x" };
  const given = {
    id: 1,
    name: "r1",
    serial: "",
    interface_count: 0,
    status: { value: "active" },
    site: slug,
    role: slug,
    tags: [],
    custom_fields: {},
  };
  const row = deviceRow.parse({
    ...absent,
    ...given,
    device_type: { ...slug, manufacturer: slug },
    config_context: JSON.parse(context),
    ...more,
  });
  const settings = { address: "primary_ip" as const, deviceName: "{name}", notSecret: ["ecmp.hash"] };
  const none = { members: [], interfaces: [], addresses: [], peers: [], hiddenPeers: [], availableVlans: new Map() };
  const { devices, leftOut } = await toSnapshot({ ...none, devices: [row] }, settings, ["env:SNMP_*"]);
  const variables = Object.entries(devices[0]?.variables ?? {}).filter(([name]) => !name.startsWith("netbox_"));
  return {
    labels: devices[0]?.labels,
    variables: Object.fromEntries(variables),
    leftOut: leftOut.map(({ path }) => path),
  };
}

test.each([
  [
    '{"bgp": {"peers": [{"ip": "a", "md5": "k"}], "communities": ["65000:1"]}}',
    { bgp: { peers: [{ ip: "a" }], communities: ["65000:1"] } },
    ["bgp.peers.md5"],
  ],
  ['{"snmp": {"communities": {"hidden": {"access": "ro"}}}}', { snmp: {} }, ["snmp.communities"]],
  [
    '{"password": "long-enough", "note": "use long-enough", "lines": ["enable secret 5 x"]}',
    {},
    ["password", "note", "lines"],
  ],
  [
    '{"community": {"secretRef": "env:SNMP_RO"}, "x": {"secretRef": "file:/other"}}',
    { community: { secretRef: "env:SNMP_RO" } },
    ["x"],
  ],
  ['{"ecmp": {"hash": "l4"}, "rate": 2.5, "none": null}', { ecmp: { hash: "l4" }, rate: "2.5" }, []],
  [
    '{"big": 18446744073709551615, "a b": 1, "netbox_vlans": 1, "m": {"__proto__": 1}}',
    { m: {} },
    ["big", "a b", "netbox_vlans"],
  ],
])("the config context %s", async (context, variables, leftOut) => {
  const snapshot = await snapshotOf(context);
  expect([snapshot.variables, snapshot.leftOut]).toEqual([variables, leftOut]);
});

test.each<object>([
  { aaa: { enable: "HIDDEN" } },
  { snmp: { v2c: { ro: "HIDDEN" }, read_only: "HIDDEN2" }, snmp_server: { write: "HIDDEN3" } },
  { users: [[{ pswd: "HIDDEN", hashed: "HIDDEN2", privacy: "HIDDEN3", type7: "HIDDEN4" }]] },
  { macsec: { cak: "HIDDEN" }, ntp: { keydata: "HIDDEN2" }, headers: { Authorization: "Basic HIDDEN3" } },
  { env: [{ name: "DB_PASSWORD", value: "HIDDEN-one" }], note: "use HIDDEN-one" },
  { ospf: { type: "md5", value: 7, other: { key: "token", value: ["HIDDEN"] } } },
  { "username a secret HIDDEN": 1, config: { "tacacs-server key HIDDEN2": {} } },
  ...[
    "https://a:HID/DEN@example.net/",
    "https://HIDDEN0123456789abcdef@example.net/",
    "backup:HIDDEN@192.0.2.1:/srv",
    "https://example.net/?a=1&api_key=HIDDEN",
    "https://example.net/?access_token=HIDDEN",
    '{"password":"HIDDEN"}',
    "DB_PASSWORD=HIDDEN",
    "password\tHIDDEN",
    "Bearer HIDDEN0123",
    "$argon2id$v=19$HIDDEN",
    "{SSHA}HIDDEN",
    "snmp-server host 192.0.2.1 version 2c HIDDEN",
    "standby 1 authentication HIDDEN",
    ["-----BEGIN EC PRIVATE KEY-----", "HIDDEN"],
    ...["", "EC ", "RSA ", "OPENSSH "].map((kind) => `${btoa(`-----BEGIN ${kind}PRIVATE KEY-----`)}HIDDEN`),
  ].map((x) => ({ x })),
])("the secret in %j is neither kept nor listed", async (context) => {
  const snapshot = await snapshotOf(JSON.stringify(context));
  expect(JSON.stringify(snapshot)).not.toContain("HID");
  expect(snapshot.leftOut).not.toEqual([]);
});

test("values that only resemble secrets are kept", async () => {
  const context = {
    lldp: { enable: "yes" },
    snmp: { groups: [{ read: "all" }], contact: "mailto:noc@example.net" },
    sets: [
      { name: "community", value: "65000:1" },
      { name: "mtu", value: 9000 },
    ],
    texts: ["https://example.net:8443/@noc", "ssh://git@example.net/a", "token ring", "bypass: on", "Basic setup"],
  };
  expect(await snapshotOf(JSON.stringify(context))).toMatchObject({ variables: context, leftOut: [] });
});

test("text with selector syntax or control characters is no label", async () => {
  for (const name of ["a,role=spine", "\u001b[2J"])
    expect(await snapshotOf("{}", { rack: { name } })).toMatchObject({ leftOut: ["rack"] });
});

test.each([
  [undefined, 0, true],
  [undefined, 1, false],
  [100, 80, false],
  [100, 79, true],
  [4, 2, false],
  [1, 0, true],
  [0, 0, false],
])("from %s to %i rows needs confirmation: %s", (before, devices, isLarge) => {
  expect(largeDrops(before === undefined ? undefined : { devices: before }, { devices }, 20)).toHaveLength(
    Number(isLarge),
  );
});

test("a device that loses all its interfaces is a drop, unless it had few or is gone itself", () => {
  const devices = (...counts: number[]) =>
    counts.map((length, id) => ({
      ...{ id, name: `r${String(id)}`, status: "active", labels: {} },
      variables: { netbox_interfaces: Array.from({ length }) },
    }));
  expect(emptiedDevices(devices(48, 48, 2, 48), devices(1, 0, 0))).toEqual([
    { kind: "interfaces on r1", before: 48, after: 0 },
  ]);
});

test("a VLAN that a tagged-all port loses is a drop, unless it was renumbered or replaced", () => {
  const device = (netbox_all_vlans?: object[]) => [
    { id: 1, name: "r1", status: "active", labels: {}, variables: { netbox_all_vlans } },
  ];
  const office = { id: 1, vid: 10 };
  const before = device([office, { id: 2, vid: 20 }]);
  expect(vanishedVlans(before, device([office, { id: 3, vid: 30 }]))).toEqual([
    { kind: "of the VLANs of tagged-all ports (deleted or hidden: 20)", before: 2, after: 1 },
  ]);
  for (const after of [device([office, { id: 2, vid: 21 }]), device([office, { id: 3, vid: 20 }]), device(), []])
    expect(vanishedVlans(before, after)).toEqual([]);
});

test("the example's settings are valid, and usual mistakes are named", () => {
  const [example] = parse(readFileSync("examples/netbox/config.yaml", "utf8")).sources;
  const read = (more: object) => sourcesSchema.safeParse([{ ...example, ...more }]);
  expect(read({ url: "https://example.com/netbox/api/" }).data?.[0]?.url).toBe("https://example.com/netbox");
  expect(read({ filters: { sites: "ams" } }).error?.message).toContain("unknown filter");
  expect(read({ url: "http://netbox.example.com" }).error?.message).toContain("must use https");
  for (const deviceName of ["{site}", "{sight}-{name}", "{site}/{name}", "${name}", { name: null }])
    expect(read({ deviceName }).error?.message).toContain("expected a quoted template");
  expect(read({ token: "nbt_a.b" }).error?.message).toContain("not the secret itself");
});
