/** The pull of documents that a person wrote, on IOS and Junos. */
import { expect, test } from "vitest";
import { fieldText } from "../../../../services/discovery/document-text.ts";
import { mergeFindings } from "../../../../services/discovery/merge-findings.ts";
import { pullInMemory } from "../../../support/pull/pull-in-memory.ts";
import { ciSet } from "../../../support/resources/ci-sets.ts";
import { ResourceLab } from "../../../support/resources/lab.ts";
import { compileSet } from "../../../support/resources/module-set.ts";
import { cliLab } from "../../../support/resources/cli-lab.ts";
import { changesOf } from "../../../support/resources/edits/trial.ts";

const FILTER = `kind: ACL
name: filter
targets: [r1]
spec:
  name: MGMT
  entries:
    # the jump host
    - { action: permit, protocol: tcp, source: 192.0.2.1/32 }
    - { action: permit, protocol: udp, source: 192.0.2.2/32 }   # monitoring
`;

const TIME = `kind: NTP
name: time
targets: [r1]
spec:
  servers:
    - address: 192.0.2.9   # first
    - address: 192.0.2.1
`;

const HOST =
  "kind: Native\nname: host\ntargets: [r1]\nspec:\n  subtrees:\n    - { path: /hostname, value: old } # label\n";
const VLAN = "kind: VLAN\nname: desks\ntargets: [r1]\nspec: { id: 10, name: desks }\n";

/** Puts the file, edits the device's text, and pulls. */
async function pulled(text: string, edit: (config: string) => string): Promise<string | undefined> {
  const { lab, model, text: config } = await cliLab("ios", "!\n");
  await lab.put(text);
  const running = lab.fork();
  running.load(model.read(edit(config())));
  return pullAfter(lab, running, text);
}

async function pullAfter(lab: ResourceLab, running: ResourceLab, text: string): Promise<string | undefined> {
  lab.acceptOverrides(running);
  const files = [{ name: "all.yaml", text }];
  const { notes, after } = await pullInMemory(lab, files, files);
  expect(notes).toEqual([]);
  const drifted = lab.fork();
  lab.prune = true;
  await lab.put(after.map((each) => each.text).join("---\n"));
  expect(changesOf(drifted, lab)).toEqual([]);
  expect((await pullInMemory(lab, after, after)).files).toEqual([]);
  return after[0]?.text;
}

test("a filter without sequence numbers changes in one line", async () => {
  const lab = new ResourceLab(await compileSet(ciSet("junos")));
  await lab.put(FILTER);
  const changed = FILTER.replace("192.0.2.2", "192.0.2.3");
  const running = new ResourceLab(lab.tree().schema);
  await running.put(changed);
  expect(await pullAfter(lab, running, FILTER)).toBe(changed);
});

test.each([
  ["plain lines", "Core router\n\n# No access\nCall 1234\n"],
  ["an indented first line", "  Core router\nCall 1234\nNo access"],
  ["white space at the end of a line", "Core router \r\nCall 1234\r\n  No access\n\n"],
])("a Native value with %s changes in one line", async (_form, message) => {
  const file = (text: string): string => {
    const subtrees = [{ path: "/configuration/system/login", value: { message: text } }];
    return `kind: Native\nname: login\ntargets: [r1]\n${fieldText("spec", { subtrees })}`;
  };
  const lab = new ResourceLab(await compileSet(ciSet("junos")));
  await lab.put(file(message));
  const running = new ResourceLab(lab.tree().schema);
  await running.put(file(message.replace("1234", "5678")));
  const lines = (await pullAfter(lab, running, file(message)))!.split("\n");
  const changed = file(message)
    .split("\n")
    .filter((line, at) => line !== lines[at]);
  expect(changed).toEqual([expect.stringMatching(/^ +Call 1234\S*$/u)]);
});

test("a list keeps its order and its comments", async () => {
  const text = await pulled(TIME, (config) => `ntp server 192.0.2.5\n${config}`);
  expect(text!.replace(/.*192\.0\.2\.5.*\n/u, "")).toBe(TIME);
  expect(text).toContain("192.0.2.5");
});

test("a new object follows its sibling, and a deleted one loses its document", async () => {
  const text = await pulled(
    `${VLAN}---\n${TIME}---\n${HOST}`,
    (config) => `vlan 20\n name voice\n${config.replace(/^ntp.*\n/gmu, "")}`,
  );
  expect(text!.match(/^name: .*/gmu)).toEqual(["name: desks", "name: vlan-20-r1", "name: host"]);
});

test("a Native document gets the value that it shows", async () => {
  expect(await pulled(HOST, (config) => config.replace("old", "new"))).toBe(HOST.replace("old", "new"));
});

test("a Native document with subtrees in several areas stays whole", async () => {
  const text = `${HOST}    - { path: /snmp-server-location, value: lab } # site\n`;
  expect(await pulled(text, (config) => config.replace("old", "new"))).toBe(text.replace("old", "new"));
});

test("a Native route map gets a new first entry", async () => {
  const entry = "route-map IN6 permit 10\n set ipv6 next-hop prefer-global\n";
  const { lab, model, text: config } = await cliLab("frr", entry);
  const [found] = mergeFindings([{ device: "r1", ...(await lab.discover()) }], []).files;
  expect(found!.text).toContain("kind: Native");
  await lab.put(found!.text);
  const running = lab.fork();
  running.load(model.read(`route-map IN6 deny 5\n${config()}`));
  const text = await pullAfter(lab, running, found!.text);
  expect(text!.match(/^kind: /gmu)).toHaveLength(1);
  expect(text).toContain("deny");
});

test("an accepted object is pulled although a document already refers to it", async () => {
  const { lab, model, text: config } = await cliLab("frr", "!\n");
  const bgp = "kind: BGP\nname: bgp\ntargets: [r1]\nspec: { asn: 64500, routerId: 192.0.2.1 }\n";
  await lab.put(bgp);
  const running = lab.fork();
  running.load(model.read(`route-map PREFER permit 10\n set local-preference 200\n${config()}`));
  lab.acceptOverrides(running);
  const peer =
    "kind: BGPPeer\nname: peer\ntargets: [r1]\nspec: { address: 192.0.2.9, peerAs: 64501, importPolicy: PREFER }\n";
  await lab.put(`${bgp}---\n${peer}`);
  const files = [{ name: "all.yaml", text: `${bgp}---\n${peer}` }];
  const { after } = await pullInMemory(lab, files, files);
  expect(after.map(({ text }) => text).join("")).toContain("kind: RoutingPolicy");
});

test("a field that only a rebuild needs is pulled too", async () => {
  const lab = new ResourceLab(await compileSet(ciSet("srlinux")));
  const text = `kind: VRF\nname: red\ntargets: [r1]\nspec: { name: red }\n---
kind: Interface\nname: port\ntargets: [r1]\nspec: { name: ethernet-1/1, ipv4: [10.0.0.1/24] }\n`;
  await lab.put(text);
  const running = lab.fork();
  await running.put(text.replace("ipv4:", "vrf: red, ipv4:"));
  expect(await pullAfter(lab, running, text)).toContain("vrf: red");
});

test("a bare document after `...` gets its own edit, and outlives the first", async () => {
  const edit = (config: string): string => config.replace(/^ntp.*\n/gmu, "").replace("old", "new");
  expect(await pulled(`${TIME}...\n${HOST}`, edit)).toBe(HOST.replace("old", "new"));
});

test("documents that cannot be separated are named, and none is deleted", async () => {
  const { lab, model, text: config } = await cliLab("ios", "!\n");
  const files = [{ name: "all.yaml", text: `${TIME}---\n${HOST}`.replaceAll("\n", "\r") }];
  await lab.put(files[0]!.text);
  const running = lab.fork();
  running.load(model.read(config().replace(/^ntp.*\n/gmu, "")));
  lab.acceptOverrides(running);
  expect(await pullInMemory(lab, files, files)).toMatchObject({
    files: [],
    notes: [{ reason: "conflict", subject: "service time", message: expect.stringContaining("cannot be separated") }],
  });
});
