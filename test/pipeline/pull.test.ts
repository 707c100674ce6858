/** Loads, accepted drift and puts of single files reach the files of a directory, on simulated IOS and EOS switches. */
import {
  cpSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  renameSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import type { OriginStatus } from "../../contract/api/system/origins.ts";
import { SchemaCache } from "../../graph/documents/typed-documents.ts";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { platformOf } from "../../simulator/shell/releases.ts";
import { ShellSession } from "../../simulator/shell/shell-session.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { startingConfig } from "../../simulator/shell/starting-config.ts";
import { commandLine } from "../support/cli/lab.ts";
import { DirectoryLab, ruled } from "../support/directory-lab.ts";
import { eventually } from "../support/eventually.ts";
import { LOGIN, type Site, mtuPath, startSite } from "../support/pipeline-site.ts";
import { CONFIRM, UNDRAIN, drain, mtu, procedureLab } from "../support/procedure-lab.ts";

const PORT = "GigabitEthernet1/0/5";

/** With its own names, because `discover` writes no document that equals a service of another test. */
const baseLines = (name: string): string[] => [
  "vlan 10",
  `name desks-${name}`,
  "vlan 40",
  `name cameras-${name}`,
  `interface ${PORT}`,
  "switchport mode access",
  "switchport access vlan 99",
];

let site: Site;
let cli: ReturnType<typeof commandLine>;
beforeAll(async () => {
  site = await startSite({ skipsPauses: true });
  cli = commandLine(site);
});
afterAll(() => site.stop());

class Network extends DirectoryLab {
  readonly #shells = new Map<string, ShellSimulator>();

  static async of(name: string, devices: readonly string[]): Promise<Network> {
    const network = new Network(site, name);
    for (const device of devices) {
      const release = "ios-xe-17";
      const config = startingConfig(release, device);
      const shell = await ShellSimulator.start({ platform: platformOf(release), release, config, user: LOGIN });
      site.atEnd(() => shell.stop());
      network.#shells.set(device, shell);
      network.type(device, ...baseLines(name));
      const login = { username: LOGIN.name, password: LOGIN.password };
      await cli.add(
        device,
        shell.port,
        login,
        `--provider cli --provider-option writeUntested=true --label net=${name}`,
      );
    }
    return network;
  }

  static async adopted(name: string, devices: readonly string[]): Promise<Network> {
    const network = await Network.of(name, devices);
    await network.tenure(0, "discover", ...devices, "--out", network.path);
    await network.put("--origin", `net/${name}`, "--adopt");
    if ((await network.pull()).lines.length > 0) await network.put("--origin", `net/${name}`, "--adopt");
    return network;
  }

  type(device: string, ...lines: readonly string[]): void {
    const session = new ShellSession(this.#shells.get(device)!.device, "other", undefined);
    for (const line of ["configure terminal", ...lines, "end"]) session.run(line);
  }

  async drift(device: string, ...lines: readonly string[]): Promise<void> {
    this.type(device, ...lines);
    await this.accept(device, "night shift");
  }

  /** Gives the path of a file with these lines. */
  ticket(lines: string): string {
    const path = `${this.path}.txt`;
    writeFileSync(path, lines);
    return path;
  }

  texts(): Record<string, string> {
    const names = readdirSync(this.path, { recursive: true, encoding: "utf8" }).filter((name) =>
      statSync(join(this.path, name)).isFile(),
    );
    return Object.fromEntries(names.sort().map((name) => [name, readFileSync(join(this.path, name), "utf8")]));
  }

  edit(name: string, from: string | RegExp, to: string): void {
    const text = this.texts()[name]!;
    expect(text).toMatch(from);
    writeFileSync(join(this.path, name), text.replace(from, to));
  }

  /** The lines that a command adds and deletes. */
  async diffOf(code: number, ...argv: readonly string[]): Promise<{ output: string; lines: string[] }> {
    const linesOf = (): string[] => Object.values(this.texts()).flatMap((text) => text.split("\n"));
    const deleted = linesOf();
    const output = await this.tenure(code, ...argv);
    const added = linesOf().filter(
      (line) => !deleted.includes(line) || deleted.splice(deleted.indexOf(line), 1).length === 0,
    );
    return { output, lines: [...deleted.map((line) => `-${line}`), ...added.map((line) => `+${line}`)] };
  }

  pull(code = 0): Promise<{ output: string; lines: string[] }> {
    return this.diffOf(code, "pull", this.path);
  }

  /** A second pull changes nothing, and a put then has only these operations and leaves nothing open. */
  async expectSettled(name: string, operations = 0): Promise<void> {
    expect((await this.pull()).lines).toEqual([]);
    const plan = await this.put("--origin", `net/${name}`);
    expect(plan.operations, plan.text).toBe(operations);
    expect(plan.text).not.toMatch(/Not corrected|undoes|breaks/u);
    const services: { targets: string[]; status: { kind: string } }[] = JSON.parse(
      await this.tenure(0, "service", "list", "--json"),
    );
    expect(
      services.filter(({ targets, status }) => this.#shells.has(targets[0]!) && status.kind !== "consistent"),
    ).toEqual([]);
    expect(await this.tenure(0, "pull", this.path, "--preview")).toContain("Nothing to pull");
    expect((await originOf(name)).notPulled).toBeUndefined();
  }
}

async function originOf(name: string, query = {}): Promise<OriginStatus> {
  const { origins } = await site.api.get<{ origins: OriginStatus[] }>("/status", query);
  return origins.find(({ origin }) => origin === `net/${name}`)!;
}

async function metrics(): Promise<string> {
  const { address = "", token = "" } = (await readApiAccess(site.folder)) ?? {};
  return (await fetch(`${address}/metrics`, { headers: { authorization: `Bearer ${token}` } })).text();
}

test("an origin without a commit is behind after a load, until it is pulled and put", async () => {
  const net = await Network.adopted("m", ["m1"]);
  expect(await originOf("m")).toMatchObject({ state: "up-to-date" });
  const plan = await cli.ok("load m1 @", `interface ${PORT}\n description printer\n`);
  expect(plan).toContain("not in the files of net/m. After it is applied, run: tenure pull m\n");
  expect(plan.trimEnd().split("\n").length, plan).toBeLessThanOrEqual(10);
  await cli.apply("load m1 @", "snmp-server contact noc@example.net\n");
  const behind = { state: "not-pulled", notPulled: { values: 1, devices: ["m1"] } };
  expect(await originOf("m")).toMatchObject(behind);
  expect(await cli.ok("status")).toMatch(
    /origin net\/m: 1 value not pulled\n.*\n {2}not pulled from m1 \(tenure pull m\)/u,
  );
  expect(await metrics()).toContain('tenure_origin_state{origin="net/m",state="up-to-date"} 0');
  expect(await metrics()).toContain('tenure_origin_unpulled_values{origin="net/m"} 1');

  net.edit("devices/m1.yaml", "name: cameras-m", "name: video");
  await net.put("--origin", "net/m");
  expect(await originOf("m"), "after an unrelated put").toMatchObject(behind);
  await net.pull();
  expect(await cli.ok("status")).toMatch(
    /origin net\/m: 1 value not put\n.*\n {2}pulled, but not put\. .* tenure service put m --origin net\/m\n/u,
  );
  await cli.apply("load m1 @", "snmp-server location lab\n");
  expect(await cli.ok("status"), "after a later change").toContain("not pulled from m1 (tenure pull m)");
  await net.pull();
  await net.expectSettled("m");
  expect(await originOf("m")).toMatchObject({ state: "up-to-date" });
  await net.drift("m1", "vlan 40", "name cctv");
  expect(await originOf("m")).toMatchObject({ state: "changed", changedServices: [{ difference: "overridden" }] });
  const hint = "write it into the files: tenure pull m\n";
  net.edit("devices/m1.yaml", "name: desks-m", "name: office");
  expect(await net.tenure(0, "service", "put", net.path, "--origin", "net/m", "--preview")).toContain(hint);
  const put = await net.put("--origin", "net/m");
  expect(put.text).toContain(hint);
  expect(JSON.stringify(await site.api.get(`/plans/${put.plan}/review`))).toContain(hint.trim());
});

test("an origin that states part of a device is behind after a load only until its next put", async () => {
  const net = await Network.of("n", ["n1"]);
  await net.write("vlan.yaml", { kind: "VLAN", name: "n-guests", targets: ["n1"], spec: { id: 60, name: "guests" } });
  await net.put("--origin", "net/n");
  expect(await originOf("n")).toMatchObject({ state: "up-to-date" });
  await cli.apply("load n1 @", "snmp-server contact noc@example.net\n");
  expect(await originOf("n")).toMatchObject({ state: "not-pulled", notPulled: { values: 1 } });
  await net.put("--origin", "net/n");
  expect(await originOf("n")).toMatchObject({ state: "up-to-date" });
  await cli.apply("service remove n-guests");
  expect(await originOf("n")).toBeUndefined();
});

test("a secret is lacking until a service refers to it", async () => {
  const net = await Network.adopted("o", ["o1"]);
  const counted = (): Promise<OriginStatus> =>
    eventually("the share", async () => {
      const status = await originOf("o", { shares: "true" });
      return status.share!.uncounted === 0 ? status : undefined;
    });
  await net.drift("o1", "enable secret 9 $9$saltsaltsaltsa$hashhashhashhashhashhashhashhashhashhashhas");
  expect(await counted()).toMatchObject({ state: "not-pulled", share: { lacking: 1, incomplete: ["o1"] } });
  expect((await net.pull()).lines.join()).toContain("secretRef: existing");
  await net.expectSettled("o");
  expect(await counted()).toMatchObject({ state: "up-to-date", share: { lacking: 0 } });
});

test("a load and accepted drift reach the files, which keep their comments", async () => {
  const net = await Network.adopted("a", ["a1"]);
  net.edit("devices/a1.yaml", /vlan: 99 \}$/mu, "vlan: 99 } # room 2.14");
  await cli.apply("load a1 @", `interface ${PORT}\n description printer\nsnmp-server contact noc@example.net\n`);
  await net.drift("a1", `interface ${PORT}`, "switchport access vlan 40");

  const preview = await net.diffOf(3, "pull", net.path, "--preview");
  expect(preview.lines).toEqual([]);
  expect(preview.output).toMatch(/~ interface-gigabitethernet1-0-5-a1\n.*A pull would change 1 file/su);
  const { lines, output } = await net.pull();
  expect(lines).toContain("+  description: printer");
  expect(lines).toContain("+  switchport: { mode: access, vlan: 40 } # room 2.14");
  expect(lines.join("\n")).toContain("noc@example.net");
  expect(output).toContain(`tenure service put ${net.path} --origin net/a`);
  await net.expectSettled("a");
});

test("a shared document is split, joined and deleted as its devices change", async () => {
  const net = await Network.adopted("b", ["b1", "b2", "b3"]);
  for (const device of ["b1", "b2"]) await net.drift(device, "vlan 50", "name guests");
  for (const device of ["b1", "b2", "b3"]) await net.drift(device, "no vlan 40");
  await net.drift("b2", "vlan 10", "name lab");
  await net.pull();
  const text = net.texts()["shared/vlan.yaml"]!;
  expect(text.match(/^name: vlan-[145]0.*\ntargets: .*/gmu)?.flatMap((each) => each.split("\n"))).toEqual([
    ...[
      "name: vlan-10",
      "targets: [b1, b3]",
      "name: vlan-10-b2",
      "targets: [b2]",
      "name: vlan-50",
      "targets: [b1, b2]",
    ],
  ]);
  await net.expectSettled("b");

  await net.drift("b3", "vlan 50", "name guests");
  expect((await net.pull()).lines).toEqual(["-targets: [b1, b2]", "+targets: [b1, b2, b3]"]);
  await net.expectSettled("b");
});

test("a document keeps its selector and its expressions", async () => {
  const net = await Network.of("c", ["c1", "c2"]);
  for (const device of ["c1", "c2"]) await cli.ok(`device set ${device} --var port=${PORT}`);
  await net.write("desk.yaml", {
    kind: "Interface",
    name: "desk",
    targets: ["net=c"],
    spec: { name: "${vars.port}", description: "desk" },
  });
  await net.put("--origin", "net/c");
  await net.drift("c2", `interface ${PORT}`, "description camera");
  await net.pull();
  const texts = Object.values(net.texts()).join("---\n");
  expect(net.texts()["desk.yaml"]).toMatch(/- net=c\nwhen: "device != 'c2'"\n/u);
  expect(texts.match(/name: \$\{vars\.port\}/gu)).toHaveLength(2);
  await net.expectSettled("c");

  await net.drift("c2", `interface ${PORT}`, "description desk");
  await net.pull();
  expect(net.texts()["desk.yaml"], "after the copy has become equal").not.toMatch(/when:|desk-c2/u);
  await net.expectSettled("c");
});

test("a document with a selector gets what all its devices have, and no value of one", async () => {
  const net = await Network.of("s", ["s1", "s2"]);
  const spec = { name: PORT, description: "desk" };
  await net.write("desk.yaml", { kind: "Interface", name: "s-desk", targets: ["net=s"], spec });
  await net.put("--origin", "net/s");
  await net.pull();
  expect(net.texts()["desk.yaml"]).toMatch(/vlan: 99/u);
  await net.expectSettled("s");

  for (const device of ["s1", "s2"]) await net.drift(device, `interface ${PORT}`, `description desk of ${device}`);
  await net.pull();
  const [shared, ...copies] = net.texts()["desk.yaml"]!.split("---\n");
  expect(shared).toMatch(/when: "device != 's1' && device != 's2'"\n[^]*description: desk\n/u);
  expect(copies.join("")).toMatch(/desk of s1[^]*desk of s2/u);
  await net.expectSettled("s");
});

test("a value that is added to the object of a loop is named", async () => {
  const net = await Network.of("v", ["v1"]);
  const spec = { name: "${port}", description: "desk" };
  await net.write("desks.yaml", {
    kind: "Interface",
    name: "v-desks",
    targets: ["v1"],
    for: `port in ["${PORT}"]`,
    spec,
  });
  await net.put("--origin", "net/v");
  await net.pull();
  await net.drift("v1", `interface ${PORT}`, "spanning-tree portfast");
  const { output } = await net.pull(3);
  expect(output).toMatch(/Not pulled\n {2}service v-desks: v1 has .*portfast.*, which it does not state/u);
});

test("edits that are not applied yet are merged, or named as conflicts", async () => {
  const net = await Network.adopted("d", ["d1"]);
  net.edit("devices/d1.yaml", /^ {2}switchport: .*vlan: 99 \}$/mu, "$&\n  description: next week");
  net.edit("devices/d1.yaml", "name: cameras-d", "name: video");
  await net.drift("d1", `interface ${PORT}`, "switchport access vlan 40", "vlan 40", "name cctv");
  const { lines, output } = await net.pull(3);
  expect(lines).toEqual(["-  switchport: { mode: access, vlan: 99 }", "+  switchport: { mode: access, vlan: 40 }"]);
  expect(output).toMatch(
    /conflict in service vlan-40-d1 \(.*d1\.yaml\): spec\.name is video in the file, and cctv in desired state/u,
  );
  net.edit("devices/d1.yaml", "name: video", "name: cctv");
  await net.expectSettled("d", 1);
});

test("a newer put, a removal and a revert reach the files, beside an edit of the same document", async () => {
  const net = await Network.of("e", ["e1"]);
  const port = (spec: object): object => ({
    kind: "Interface",
    name: "e-port",
    targets: ["e1"],
    spec: { name: PORT, ...spec },
  });
  await net.write("port.yaml", port({ description: "old", enabled: true }));
  await net.write("vlan.yaml", { kind: "VLAN", name: "e-guests", targets: ["e1"], spec: { id: 60, name: "old" } });
  await net.put("--origin", "net/e");
  await net.pull();
  await net.expectSettled("e");
  const before = net.texts();
  await net.write("later.yaml", { kind: "VLAN", name: "e-later", targets: ["e1"], spec: { id: 70, name: "later" } });
  await net.apply("plan", "revert", (await net.put("--origin", "net/e")).plan);
  const stored = before["port.yaml"]!.replace("description: old", "description: console");
  await cli.apply("service put @", stored);
  await cli.apply("service remove e-guests");
  net.edit("port.yaml", "enabled: true", "enabled: false");
  await net.pull();
  expect(net.texts()["port.yaml"]).toBe(stored.replace("enabled: true", "enabled: false"));
  expect(Object.keys(net.texts())).not.toContain("later.yaml");
  expect(Object.values(net.texts()).join()).not.toContain("e-guests");
  const plan = await net.put("--origin", "net/e");
  expect([plan.operations, plan.text.includes("Not corrected")]).toEqual([1, false]);
});

test("an object that outlives its service gets a new document, which a second pull keeps", async () => {
  const net = await Network.adopted("w", ["w1"]);
  await net.apply("service", "remove", "vlan-40-w1", "--keep");
  const { lines } = await net.pull();
  expect(lines).toEqual(["-name: vlan-40-w1", expect.stringMatching(/^\+name: vlan-40-w1-/u)]);
  await net.expectSettled("w");
});

test("a pull takes back the edits of the last one if desired state no longer has them", async () => {
  const net = await Network.adopted("x", ["x1"]);
  const before = net.texts();
  const lines = `no vlan 40\nvlan 60\n name lab-x\ninterface ${PORT}\n switchport access vlan 60\n`;
  const { plan } = await net.apply("load", "x1", net.ticket(lines));
  await net.pull();
  expect((await net.pull()).lines).toEqual([]);
  await net.drift("x1", "vlan 60", "name test-x");
  expect((await net.pull()).lines).toEqual(["-  name: lab-x", "+  name: test-x"]);
  await net.drift("x1", "vlan 60", "name lab-x");
  await net.apply("plan", "revert", plan);
  net.edit("devices/x1.yaml", "name: desks-x", "name: office-x");
  await net.tenure(3, "pull", net.path, "--preview");
  await net.pull();
  expect(net.texts()["devices/x1.yaml"]).toBe(before["devices/x1.yaml"]!.replace("desks-x", "office-x"));

  net.edit("devices/x1.yaml", "vlan: 99", "vlan: 60");
  const { lines: changed, output } = await net.pull(3);
  expect(changed, "the same edit by a person").toEqual([]);
  expect(output).toContain("the edit of spec.switchport.vlan comes from an earlier pull");
  await net.put("--origin", "net/x");
  await net.pull();
});

test("a reverted change leaves the files in another checkout, and after a pull whose result was lost", async () => {
  const net = await Network.adopted("z", ["z1"]);
  const before = net.texts();
  const lines = `no vlan 40\nvlan 60\n name lab-z\ninterface ${PORT}\n description relabelled\n`;
  const { plan } = await net.apply("load", "z1", net.ticket(lines));
  await net.pull();
  await net.apply("plan", "revert", plan);
  const clone = `${net.path}-clone`;
  cpSync(net.path, clone, { recursive: true });
  const committed = net.texts()["devices/z1.yaml"]!;
  const pulledInClone = async (): Promise<string> => {
    writeFileSync(join(clone, "devices/z1.yaml"), committed);
    await net.tenure(0, "pull", clone);
    return readFileSync(join(clone, "devices/z1.yaml"), "utf8");
  };
  expect([await pulledInClone(), await pulledInClone()]).toEqual(Array(2).fill(before["devices/z1.yaml"]));
  await net.pull();
  expect(net.texts()).toEqual(before);
  await net.expectSettled("z");
});

test("a load can be reverted after it was pulled and put, and a device returns to its shared document", async () => {
  const net = await Network.adopted("y", ["y1", "y2"]);
  const before = net.texts();
  const { plan } = await net.apply(
    "load",
    "y1",
    net.ticket("no vlan 40\nvlan 60\n name lab-y\nvlan 10\n name other-y\n"),
  );
  await net.pull();
  await net.expectSettled("y");
  await net.apply("plan", "revert", plan);
  await net.pull();
  await net.expectSettled("y");
  const all = Object.values(net.texts()).join("");
  expect(all).not.toMatch(/lab-y|other-y|vlan-10\S*-y1/u);
  expect(all.match(/cameras-y/gu)).toEqual(
    Object.values(before)
      .join("")
      .match(/cameras-y/gu),
  );
});

test("a template's service gets a parameter edit, or is named", async () => {
  await site.imported(["f1"]);
  const net = new Network(site, "f");
  const rules = [
    { path: "/interfaces/interface[name='eth0']/mtu", value: "${params.mtu}" },
    { path: "/interfaces/interface[name='eth0']/description", value: "fixed" },
  ];
  const [definition, service] = ruled("f-port", ["f1"], rules, { parameters: { mtu: 1500 } });
  await net.write(
    "port.yaml",
    { ...definition, parameters: { type: "object", properties: { mtu: { type: "integer" } } } },
    service!,
  );
  await net.put("--origin", "net/f");
  await net.pull();
  await net.apply("set", "f1", "/interfaces/interface[name=eth0]/mtu", "9000");
  await net.apply("set", "f1", "/interfaces/interface[name=eth0]/description", "other");
  const { lines, output } = await net.pull(3);
  expect(lines).toEqual(["-  mtu: 1500", "+  mtu: 9000"]);
  expect(output).toMatch(/Not pulled\n {2}service f-port \(.*port\.yaml\): f1 .*description is "other", not "fixed"/u);
});

test("load --into edits the files and no device, and a put then makes the change", async () => {
  const net = await Network.adopted("g", ["g1"]);
  await net.drift("g1", "vlan 40", "name cctv");
  const file = join(site.folder, "g.cfg");
  writeFileSync(file, `vlan 80\n name voice\ninterface ${PORT}\n switchport access vlan 80\n`);
  const goal = await site.goal("g1");
  const { lines } = await net.diffOf(0, "load", "g1", file, "--into", net.path);
  expect(await site.goal("g1")).toBe(goal);
  expect(lines).toContain("+  switchport: { mode: access, vlan: 80 }");
  expect(lines.join()).not.toContain("cctv");
  expect((await net.diffOf(0, "load", "g1", file, "--into", net.path)).lines).toEqual([]);
  await net.put("--origin", "net/g");
  expect(await cli.ok("load g1 @", readFileSync(file, "utf8"))).toMatch(/no change/iu);
  await net.tenure(2, "load", "g1", file, "--into", net.path, "--record");
});

test("load --into gives each device its own file", async () => {
  const net = await Network.adopted("own", ["own1", "own2"]);
  const pairs = ["own1", "own2"].flatMap((device, index) => {
    const file = join(site.folder, `${device}.cfg`);
    writeFileSync(file, `vlan ${90 + index}\n name end${index}\n`);
    return [device, file];
  });
  await net.tenure(0, "load", ...pairs, "--into", net.path);
  await net.put("--origin", "net/own");
  const goals = await Promise.all([site.goal("own1"), site.goal("own2")]);
  expect(goals.map((goal) => goal.match(/\bend\d/gu))).toEqual([["end0"], ["end1"]]);
});

test("load --into names a line that equals desired state but contradicts an edit of the files", async () => {
  const net = await Network.adopted("l", ["l1"]);
  const file = join(site.folder, "l.cfg");
  const load = (code: number, text: string): ReturnType<Network["diffOf"]> => {
    writeFileSync(file, text);
    return net.diffOf(code, "load", "l1", file, "--into", net.path);
  };
  const edits = `interface ${PORT}\n switchport access vlan 40\n description printer\nvlan 81\n name voice\n`;
  await net.write("old.yaml", { kind: "VLAN", name: "old-l1", targets: ["l1"], spec: { id: 83, name: "old" } });
  await net.put("--origin", "net/l");
  await net.delete("old.yaml");
  await load(0, edits);
  const contradictions = [
    `interface ${PORT}\n switchport access vlan 99\n`,
    `interface ${PORT}\n no description\nvlan 82\n name other\n`,
    "no vlan 81\n",
    "vlan 83\n name old\n",
  ];
  for (const text of contradictions) {
    const { lines, output } = await load(1, text);
    expect(lines, text).toEqual([]);
    expect(output, text).toMatch(/conflict in service \S+-l1.*: the load contradicts an edit that is not applied yet/u);
  }
  expect(await load(0, edits)).toEqual({ lines: [], output: expect.stringMatching(/^No file needs an edit/u) });
  expect((await load(0, "vlan 40\n name video\n")).lines.join()).toContain("video");
});

test("no secret reaches a file", async () => {
  const net = await Network.adopted("h", ["h1"]);
  const file = join(site.folder, "h.cfg");
  writeFileSync(file, "snmp-server community c0mmunity-text ro\n");
  const refused = await net.diffOf(1, "load", "h1", file, "--into", net.path);
  expect(refused.lines).toEqual([]);
  expect(refused.output).toContain("cannot state this change");
  expect(refused.output).toContain("give a reference such as env:NAME");
  expect(refused.output).not.toContain("c0mmunity-text");
  await net.drift("h1", "snmp-server community c0mmunity-text ro");
  const pulled = (await net.pull()).lines.join("\n");
  expect(pulled).toContain("secretRef: existing");
  expect(pulled).not.toContain("c0mmunity-text");
  await net.expectSettled("h");
});

test("nothing is written through a link, and an unknown directory is refused", async () => {
  const net = await Network.adopted("i", ["i1"]);
  const outside = join(site.folder, "outside");
  renameSync(join(net.path, "devices"), outside);
  symlinkSync(outside, join(net.path, "devices"));
  const before = readFileSync(join(outside, "i1.yaml"), "utf8");
  await net.drift("i1", "vlan 40", "name cctv");
  expect(await net.tenure(1, "pull", net.path)).toContain("is a symbolic link. No file was changed");
  expect(readFileSync(join(outside, "i1.yaml"), "utf8")).toBe(before);
  mkdirSync(join(site.folder, "empty"));
  expect(await net.tenure(1, "pull", join(site.folder, "empty"))).toContain("no service was put from this directory");
});

test("a drain is not pulled, whether its procedure waits or has stopped", async () => {
  await site.imported(["j1"]);
  const net = new Network(site, "j");
  await net.tenure(0, "discover", "j1", "--out", net.path);
  await net.put("--origin", "net/j", "--adopt");
  await net.apply("set", "j1", mtuPath(), "1400");
  expect((await net.pull()).lines.join()).toContain("1400");
  const procedures = procedureLab(site);
  const plan = await procedures.untilPause({ steps: [drain("j1"), mtu("j1"), CONFIRM, UNDRAIN] });
  const held = { lines: [], output: expect.stringContaining(`j1: procedure ${plan.plan} may have temporary changes`) };
  expect(await net.pull(3)).toEqual(held);
  await procedures.cancel(plan);
  expect(await net.pull(3)).toEqual(held);
  await procedures.apply(`plan revert ${plan.plan}-1`);
  const { lines } = await net.pull();
  expect([lines.join().includes("9000"), lines.join().includes("drained")]).toEqual([true, false]);
});

test("a changed variable is not undone, and a newer template reaches its file", async () => {
  const net = await Network.of("k", ["k1"]);
  await cli.ok("device set k1 --var room=old");
  const template = (description: string): object => ({
    kind: "definition",
    name: "k",
    version: "1",
    description,
    rules: [{ lines: "ntp server 192.0.2.1" }],
  });
  await net.write("template.yaml", template("first"));
  await net.write("port.yaml", {
    kind: "Interface",
    name: "k-port",
    targets: ["k1"],
    spec: { name: PORT, description: "${vars.room}" },
  });
  await net.put("--origin", "net/k");
  await cli.ok("device set k1 --var room=new");
  await net.write("../k-template.yaml", template("second"));
  await net.apply("service", "put", join(net.path, "../k-template.yaml"));
  await net.pull();
  expect(net.texts()["port.yaml"]).toContain("description: ${vars.room}");
  expect(net.texts()["template.yaml"]).toContain("description: second");
});

test("a pull shows its progress, and gives the files of its first revision although changes are applied", async () => {
  const net = await Network.adopted("p", ["p1", "p2"]);
  for (const device of ["p1", "p2"]) await net.drift(device, "vlan 40", `name cctv-${device}`);
  const { revision } = (await site.status()).health;
  await originOf("p");
  let release;
  const held = new Promise((resolve) => (release = resolve));
  const { get } = SchemaCache.prototype;
  const schemas = vi.spyOn(SchemaCache.prototype, "get").mockImplementationOnce(async function (digest) {
    await held;
    return get.call(this, digest);
  });
  onTestFinished(() => schemas.mockRestore());
  const files = Object.entries(net.texts()).map(([name, text]) => ({ name, text }));
  const starting = site.api.post("/pulls", { files });
  await eventually("the first device", () => schemas.mock.calls.length > 0 || undefined);
  const started = await starting;
  expect(await site.api.get(`/runs/${started.run}`)).toMatchObject({
    progress: { done: 0, total: 2, step: expect.stringMatching(/^p\d: comparing$/u) },
  });
  for (const device of ["p1", "p2"]) await cli.ok(`load ${device} @ --record`, "vlan 40\n name later\n");
  release();
  const pulled = await site.api.get(`/pulls/${(await site.run(started)).files}`);
  expect(pulled).toMatchObject({ revision, notPulled: [] });
  expect(JSON.stringify(pulled.files)).toMatch(/cctv-p1/u);
  expect(JSON.stringify(pulled.files)).toMatch(/cctv-p2/u);
  expect((await net.pull()).lines.join()).toContain("later");
});
