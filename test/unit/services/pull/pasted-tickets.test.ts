/** What a paste, its revert and `load --into` make of the files. */
import { expect, test } from "vitest";
import { type Files, pullInMemory } from "../../../support/pull/pull-in-memory.ts";
import { ciSet } from "../../../support/resources/ci-sets.ts";
import { cliLab } from "../../../support/resources/cli-lab.ts";
import { changesOf } from "../../../support/resources/edits/trial.ts";
import { ResourceLab } from "../../../support/resources/lab.ts";
import { compileSet } from "../../../support/resources/module-set.ts";

const fileOf = (text: string): Files => [{ name: "all.yaml", text }];

/** Pulls the applied file, and puts the result, which must change no device. */
async function pullAndPut(lab: ResourceLab, text: string): Promise<string> {
  const { notes, after } = await pullInMemory(lab, fileOf(text), fileOf(text));
  expect(notes).toEqual([]);
  const pulled = after.map((each) => each.text).join("---\n");
  const earlier = lab.fork();
  lab.prune = true;
  await lab.put(pulled);
  for (const device of lab.devices) expect(changesOf(earlier.fork(device), lab.fork(device))).toEqual([]);
  return pulled;
}

const BGP = "/network-instance[name='default']/protocols/bgp";
const GROUP = `kind: BGP
name: bgp
targets: [r1]
spec: { asn: 64500, routerId: 192.0.2.1 }
---
kind: BGPPeer
name: peer
targets: [r1]
spec: { address: 192.0.2.9, peerAs: 64500, group: core }
---
kind: BGPGroup
name: core
targets: [r1]
spec:
  name: core
`;

/** An SR Linux device before and after a load of these values. */
async function loadOnGroup(values: Readonly<Record<string, unknown>>) {
  const lab = new ResourceLab(await compileSet(ciSet("srlinux")));
  await lab.put(GROUP);
  const running = lab.fork();
  running.forgetServices();
  await running.configure(values);
  const loaded = lab.fork();
  loaded.acceptOverrides(running);
  return { lab, loaded, ...(await pullInMemory(lab, fileOf(GROUP), fileOf(GROUP), loaded)) };
}

test.each(["group[group-name='core']", "neighbor[peer-address='192.0.2.9']"])(
  "a load into the files states the keepalive interval of %s, which its field would not create",
  async (entry) => {
    const timers = `${BGP}/${entry}/timers`;
    const values = { [`${timers}/hold-time`]: 45, [`${timers}/keepalive-interval`]: 15 };
    const { lab, loaded, notes, after } = await loadOnGroup(values);
    expect(notes).toEqual([]);
    const { text } = after[0]!;
    expect(text).toContain("holdTime: 45");
    expect(text).toContain("timers/keepalive-interval: 15");
    await lab.put(text);
    expect(changesOf(loaded, lab)).toEqual([]);
    expect(await pullAndPut(lab, text)).toBe(text);
  },
);

test("the pull of a pasted hold time and keepalive interval rebuilds both", async () => {
  const timers = `${BGP}/group[group-name='core']/timers`;
  const { loaded } = await loadOnGroup({ [`${timers}/hold-time`]: 45, [`${timers}/keepalive-interval`]: 15 });
  const empty = new ResourceLab(loaded.tree().schema);
  await empty.put(await pullAndPut(loaded, GROUP));
  expect(empty.text()).toMatch(/hold-time 45\s+keepalive-interval 15/u);
});

const snmp = (reference: string): string =>
  `kind: SNMP\nname: snmp\ntargets: [r1]\nspec: { communities: [{ name: nms, secret: { secretRef: "${reference}" } }] }\n`;
const BYSTANDERS = `kind: VLAN
name: desks
targets: [r1]
spec: { id: 10, name: desks }
---
kind: NTP
name: time
targets: [r1]
spec: { servers: [{ address: 192.0.2.1 }] }
`;

test.each([
  ["new", BYSTANDERS],
  ["changed", `${BYSTANDERS}---\n${snmp("env:A")}`],
])("a load that is refused for a %s secret names no other change", async (_, text) => {
  const { lab } = await cliLab("ios", "!\n");
  await lab.put(text);
  const running = lab.fork();
  const others = BYSTANDERS.replace("desks }", "voice }").replace("192.0.2.1", "192.0.2.2");
  await running.put(`${others}---\n${snmp("env:B")}`);
  const loaded = lab.fork();
  loaded.acceptOverrides(running);
  const { notes } = await pullInMemory(lab, fileOf(text), fileOf(text), loaded);
  expect(JSON.stringify(notes)).toMatch(/secretRef|give a reference/u);
  expect(JSON.stringify(notes)).not.toMatch(/vlan|desks|ntp|time/u);
});

const port = (settings: string, spec: string): string =>
  `kind: Interface\nname: port\ntargets: [r1]\n${settings}spec:\n  name: GigabitEthernet1/0/5\n${spec}`;

/** Puts the file on IOS, edits the configuration, and pulls. */
async function pasted(text: string, edit: (config: string) => string): Promise<string> {
  const { lab, model, text: config } = await cliLab("ios", "interface GigabitEthernet1/0/5\n");
  await lab.put(text);
  const running = lab.fork();
  running.load(model.read(edit(config())));
  lab.acceptOverrides(running);
  return pullAndPut(lab, text);
}

const vlans = "kind: VLAN\nname: desks\ntargets: [r1]\nspec: { id: 10 }\n---\n";
const TRUNK = "  switchport: { mode: trunk, vlans: [10] }\n";
const ACCESS = "  switchport: { mode: access, vlan: 10 }\n";

test.each([
  ["keeps `exclusive: false`", "exclusive: false\n", "exclusive: false\n"],
  ["loses `exclusive: true`, which needs a list", "exclusive: true\n", ""],
])("a trunk that becomes an access port %s", async (_, before, after) => {
  const text = await pasted(vlans + port(before, TRUNK), (config) =>
    config.replace("trunk allowed vlan", "access vlan").replace("mode trunk", "mode access"),
  );
  expect(text).toContain(port(after, ""));
  expect(text).toContain("mode: access");
});

test("a new `exclusive` follows the targets", async () => {
  const text = await pasted(vlans + port("", ACCESS), (config) =>
    config.replace("access vlan", "trunk allowed vlan").replace("mode access", "mode trunk"),
  );
  expect(text).toContain(port("exclusive: true\n", ""));
});

const shared = (name: string, targets: string, label = "desks"): string =>
  `kind: VLAN\nname: ${name}\ntargets: ${targets}\nonRemove: delete-object\nspec: { id: 10, name: ${label} }\n`;

/** Two IOS switches with this file. `rename` pastes another name for the VLAN. */
async function twoSwitches(text: string) {
  const { lab, model } = await cliLab("ios", "!\n");
  lab.addTwin("r2");
  await lab.put(text);
  const rename = (device: string, label: string): void => {
    const running = lab.fork(device);
    running.load(model.read(`vlan 10\n name ${label}\n`));
    lab.acceptOverrides(running);
  };
  return { lab, rename };
}

test("a copy that is equal again joins its original", async () => {
  const text = shared("desks", "[r1, r2]");
  const { lab, rename } = await twoSwitches(text);
  rename("r2", "voice");
  const split = await pullAndPut(lab, text);
  expect(split).toContain("name: desks-r2");
  rename("r2", "desks");
  expect(await pullAndPut(lab, split)).toBe(text);
});

test("a copy joins an original that has become equal to it", async () => {
  const text = `${shared("desks", "[r1]")}---\n${shared("desks-r2", "[r2]", "voice")}`;
  const { lab, rename } = await twoSwitches(text);
  rename("r1", "voice");
  expect(await pullAndPut(lab, text)).toBe(shared("desks", "[r1, r2]", "voice"));
});

test("equal documents that the pull does not change stay apart", async () => {
  const text = `${shared("desks", "[r1]")}---\n${shared("desks-r2", "[r2]")}`;
  const { lab } = await twoSwitches(text);
  expect(await pullAndPut(lab, text)).toBe(text);
});

test("a copy stays while its original has an edit that is not applied", async () => {
  const text = `${shared("desks", "[r1]")}---\n${shared("desks-r2", "[r2]", "voice")}`;
  const { lab, rename } = await twoSwitches(text);
  rename("r2", "desks");
  const edited = text.replace("name: desks }", "name: video }");
  const { after } = await pullInMemory(lab, fileOf(edited), fileOf(text));
  expect(after).toEqual(fileOf(edited.replace("voice", "desks")));
});
