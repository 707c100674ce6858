/** The default removal deletes what the service created, and leaves what existed before it. */
import { describe, expect, test, vi } from "vitest";
import { cliLab } from "../support/resources/cli-lab.ts";
import { adopt, changedPaths, emptyLab, importedLab } from "../support/resources/imported.ts";
import { type ResourceLab, resource } from "../support/resources/lab.ts";

const PEER = { address: "10.7.0.1", peerAs: 65001 };
const ROUTE = { prefix: "10.9.0.0/24", nextHops: [{ address: "10.0.0.2" }] };
const ENTRY = { action: "permit", source: "10.0.0.0/8" };
const EXISTING = {
  BGP: { asn: 65001, routerId: "10.0.0.1" },
  BGPPeer: PEER,
  VLAN: { id: 30, name: "voice" },
  StaticRoute: ROUTE,
  User: { name: "operator", role: "admin" },
  ACL: { name: "guard", entries: [ENTRY] },
  Banner: { login: "hello" },
};
const ADDITIONS = {
  BGPPeer: { description: "to r1" },
  VLAN: {},
  StaticRoute: { nextHops: [...ROUTE.nextHops, { address: "10.0.0.3" }] },
  User: {},
  ACL: { entries: [ENTRY, { action: "permit", source: "172.16.0.0/12" }] },
  Banner: {},
};

const CLI = {
  frr: "ip route 10.9.0.0/24 10.0.0.2\nrouter bgp 65001\n neighbor 10.7.0.1 remote-as 65001\nexit\n",
  ios: "vlan 30\n name voice\n",
};

function guarded(start: ResourceLab): ResourceLab {
  return Object.assign(start.fork(), { isGuarded: true });
}

function keptReasons({ explanations }: ResourceLab): string[] {
  return [...new Set(explanations.flatMap((each) => (each.kind === "kept" ? each.reason : [])))];
}

describe.each(["junos", "openconfig", "iosxe", "srlinux"] as const)("%s", async (family) => {
  const specs = Object.entries(EXISTING).filter(([kind]) => family !== "srlinux" || kind !== "User");
  const start = await importedLab(family, specs);

  test.each(specs.filter(([kind]) => kind in ADDITIONS))(
    "adding and removing a %s changes nothing",
    async (kind, spec) => {
      const lab = guarded(start);
      await lab.put([resource(kind, "own", { ...spec, ...ADDITIONS[kind] })]);
      lab.remove("own");
      expect(changedPaths(start, lab)).toEqual([]);
      expect(keptReasons(lab)).toEqual(["existed"]);
    },
  );

  test.each([
    ["StaticRoute", { nextHops: [{ address: "10.0.0.9" }] }],
    ["ACL", { entries: [{ action: "permit", source: "10.1.0.0/16" }] }],
  ])("a %s keeps the settings that replaced its own", async (kind, edit) => {
    const lab = guarded(start);
    await lab.put([resource(kind, "own", { ...EXISTING[kind], ...edit })]);
    const edited = lab.fork();
    lab.remove("own");
    expect(changedPaths(edited, lab)).toEqual([]);
    expect(keptReasons(lab)).toContain("replaced");
  });

  test.each(specs.filter(([kind]) => kind in ADDITIONS))(
    "a discovered %s is deleted with its document",
    async (kind) => {
      const lab = guarded(start);
      const { proved } = await lab.discover({ kinds: [kind] });
      await adopt(lab, kind, proved[0]!.name);
      lab.remove("adopted");
      expect(lab.read(kind).found.size).toBe(0);
    },
  );
});

test.each([
  ["frr", "BGPPeer"],
  ["frr", "StaticRoute"],
  ["ios", "VLAN"],
] as const)("%s: adding and removing a %s changes no line", async (platform, kind) => {
  const device = await cliLab(platform, CLI[platform]);
  const before = device.text();
  device.lab.isGuarded = true;
  await device.put(kind, { ...EXISTING[kind], ...ADDITIONS[kind] });
  await device.remove(kind);
  expect(device.text()).toBe(before);
});

test.each([
  ["StaticRoute", { nextHops: [{ address: "10.0.0.9" }] }],
  ["BGPPeer", { peerAs: 64511, importPolicy: "edge", exportPolicy: "edge" }],
])("frr: a %s keeps the lines that replaced its own", async (kind, edit) => {
  const peer = ["in", "out"].map((each) => `  neighbor 10.7.0.1 route-map old ${each}\n`).join("");
  const maps = "route-map edge permit 10\nexit\nroute-map old permit 10\nexit\n";
  const config = CLI.frr.replace("exit\n", ` address-family ipv4 unicast\n${peer} exit-address-family\nexit\n`);
  const device = await cliLab("frr", config + maps);
  device.lab.isGuarded = true;
  expect(await device.put(kind, { ...EXISTING[kind], ...edit })).not.toEqual([]);
  expect(await device.remove(kind)).toEqual([]);
});

describe("a peer that existed before its service", async () => {
  const start = await importedLab("openconfig", Object.entries(EXISTING));
  const peer = (name: string, more: object = {}) => resource("BGPPeer", name, { ...PEER, description: "x" }, more);
  const template = (content: object, more: object = {}) => [
    { kind: "definition", name: "site", version: "1", ...content },
    { kind: "service", name: "own", definition: "site", targets: ["r1"], ...more },
  ];

  test("stays when its device leaves the targets", async () => {
    const lab = guarded(start);
    lab.addTwin("r2");
    await lab.put([peer("own", { targets: ["r1", "r2"] })]);
    await lab.put([peer("own", { targets: ["r2"] })]);
    expect(changedPaths(start, lab)).toEqual([]);
  });

  test("stays when its resource leaves the definition, while a field that leaves is deleted", async () => {
    const lab = guarded(start);
    const vlan = (spec: object) => ({ kind: "VLAN", spec });
    await lab.put(
      template({ resources: [{ kind: "BGPPeer", spec: { ...PEER, description: "x" } }, vlan(EXISTING.VLAN)] }),
    );
    await lab.put(template({ resources: [vlan({ id: 30 })] }));
    expect(changedPaths(start, lab)).toEqual([expect.stringMatching(/vlan\[vlan-id='30'\]\/config\/name$/u)]);
  });

  test.each([
    [{}, true],
    [{ onRemove: "delete-object" }, false],
  ])("and that a rule states, with %j, keeps its AS: %s", async (more, stays) => {
    const path = [...start.desired.items.keys()].find((each) => each.endsWith("/peer-as"));
    const lab = guarded(start);
    await lab.put(template({ rules: [{ path, value: PEER.peerAs }] }, more));
    lab.remove("own");
    expect(lab.desired.items.has(path!)).toBe(stays);
  });

  test("is deleted with a service from before the upgrade, also after an edit", async () => {
    const lab = start.fork();
    await lab.put([resource("BGPPeer", "own", PEER)]);
    lab.isGuarded = true;
    await lab.put([peer("own")]);
    lab.remove("own");
    expect(lab.text()).not.toContain(PEER.address);
  });
});

test("an object that services created is deleted with the last of them", async () => {
  const start = await importedLab("junos", [["Banner", EXISTING.Banner]]);
  const lab = guarded(start);
  await lab.put([resource("StaticRoute", "first", ROUTE)]);
  await lab.put([resource("StaticRoute", "second", { ...ROUTE, nextHops: [{ address: "10.0.0.9" }] })]);
  lab.remove("first");
  lab.remove("second");
  expect(changedPaths(start, lab)).toEqual([]);
});

describe.each(["junos", "openconfig", "iosxe"] as const)("%s: a VLAN that its service created", (family) => {
  const [first, second] = family === "junos" ? ["xe-0/0/1", "xe-0/0/2"] : ["GigabitEthernet1", "GigabitEthernet2"];
  const port = (name: string | undefined, vlan: number) => ({ name, switchport: { mode: "access", vlan } });
  const site = (vlan: number) => [
    {
      kind: "definition",
      name: "site",
      version: "1",
      resources: [
        { kind: "VLAN", spec: { id: vlan, name: `v${vlan}` } },
        { kind: "Interface", spec: port(first, vlan) },
      ],
    },
    { kind: "service", name: "site", definition: "site", targets: ["r1"] },
  ];
  const vlans = (lab: ResourceLab): number[] => [...lab.read("VLAN").found.values()].map(({ spec }) => spec.id).sort();

  test("is deleted with its last port, and stays while another port uses it", async () => {
    const lab = guarded(await emptyLab(family));
    await lab.put(site(40));
    const alone = guarded(lab);
    await alone.put(site(41));
    expect(vlans(alone)).toEqual([41]);

    await lab.put([resource("Interface", "other", port(second, 40), { onRemove: "keep" })]);
    lab.remove("other");
    const removed = guarded(lab);
    await lab.put(site(41));
    const accept = vi.spyOn(removed, "accept");
    removed.remove("site");
    expect(accept.mock.lastCall?.[0].keeping).toEqual(["site"]);
    expect([vlans(lab), vlans(removed)]).toEqual([[40, 41], [40]]);
    expect(removed.warnings).toContainEqual(expect.stringMatching(/^VLAN 40 stays with its settings, because/u));
  });
});
