/** The review of a harmless change is short and has no warning, on every kind of device. A risk still warns. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { exampleNetwork } from "../../client/cli/simulate/example-network.ts";
import { platformOf } from "../../simulator/shell/releases.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { startingConfig } from "../../simulator/shell/starting-config.ts";
import { readModules } from "../../simulator/simulator-config.ts";
import { commandLine } from "../support/cli/lab.ts";
import { gainLine } from "../support/cli/switch-site.ts";
import { LOGIN, interfaceXml, startSite } from "../support/pipeline-site.ts";
import { expectQuiet, reviewPart } from "../support/plan-text.ts";
import { ciSet } from "../support/resources/ci-sets.ts";

const site = await startSite({ skipsPauses: true });
afterAll(() => site.stop());
const cli = commandLine(site);
const printed = async (line, input) => {
  const { text } = await cli.tenure(line, input);
  // The progress line, which a terminal erases.
  return text.replace(/^planning\n/mu, "");
};
const [labSwitch, , labRouter] = exampleNetwork(3);

async function labDevice(name, provider = "netconf", { settings, configXml } = labSwitch, more = {}) {
  const modules = await readModules(settings.modules);
  const device = await site.start(name, { modules, initialConfigXml: configXml, gnmi: {}, restconf: {}, ...more });
  const overTls = { address: `127.0.0.1:${device.ports[provider]}`, hostKey: undefined, tls: { ca: device.tls.ca } };
  const access = { netconf: { address: `127.0.0.1:${device.port}` }, gnmi: { ...overTls, modules }, restconf: overTls };
  expect(await site.add({ name, provider, ...access[provider] })).toMatchObject({ kind: "completed" });
  await site.importOf(name);
  return device;
}

async function shell(name, release) {
  const config = startingConfig(release, name);
  const device = await ShellSimulator.start({ platform: platformOf(release), release, config, user: LOGIN });
  site.atEnd(() => device.stop());
  const login = { username: LOGIN.name, password: LOGIN.password };
  await cli.add(name, device.port, login, "--provider cli --provider-option writeUntested=true");
  return device.device;
}

async function vendorDevice(name, vendor, family, text) {
  const [folder] = ciSet(vendor).paths;
  const initialConfigXml = await cli.ok(`convert --yang ${folder} --to xml --envelope data @`, text);
  await site.imported([name], { modules: await readModules([folder]), initialConfigXml, family });
}

const resource = (kind, name, device, spec) =>
  `kind: ${kind}\nname: ${name}\ntargets: [${device}]\nspec: ${JSON.stringify(spec)}\n`;

const lab = (provider) => ({
  start: (name) => labDevice(name, provider),
  port: "Ethernet2",
  path: "interfaces interface Ethernet2 config description",
  text: `<interfaces xmlns="urn:tenure:lab:openconfig-interfaces"><interface><name>Ethernet2</name>
    <config><description>desk</description></config></interface></interfaces>`,
});
const commands = (release, port) => ({
  start: (name) => shell(name, release),
  port,
  path: `interface ${port} description`,
  text: `interface ${port}\n description desk\n`,
});
const FAMILIES = {
  netconf: lab("netconf"),
  gnmi: lab("gnmi"),
  restconf: lab("restconf"),
  ios15: commands("ios-15", "GigabitEthernet1/0/5"),
  iosxe: commands("ios-xe-17", "GigabitEthernet1/0/5"),
  eos: commands("eos-4.35", "Ethernet5"),
  junos: {
    start: (name) => vendorDevice(name, "junos", "juniper-junos", "set interfaces ge-0/0/1 description spare\n"),
    port: "ge-0/0/1",
    path: "configuration interfaces interface ge-0/0/1 description",
    text: "set interfaces ge-0/0/1 description desk\n",
  },
  srlinux: {
    start: (name) => vendorDevice(name, "srlinux", "nokia-srlinux", "set / interface ethernet-1/1 description spare\n"),
    port: "ethernet-1/1",
    path: "interface ethernet-1/1 description",
    text: "set / interface ethernet-1/1 description desk\n",
  },
};

test.for(Object.keys(FAMILIES))("%s: a new description fits in ten lines and has no warning", async (name) => {
  const { start, port, path, text } = FAMILIES[name];
  await start(name);
  const put = (description) => resource("Interface", `${name}-port`, name, { name: port, description });
  expectQuiet(await printed(["set", name, path, "desk"]), "desk");
  expectQuiet(await printed(`load ${name} @`, text), "desk");
  expectQuiet(await printed("service put @", put("desk")), "desk");
  await cli.apply("service put @", put("desk"));
  expectQuiet(await printed("service put @", put("printer")), "printer");
  expectQuiet(await printed("service put @", put(undefined)), "desk");
});

describe("in the lab of the tutorial", () => {
  test("a review has the title with its value and comment, the change and the summary", async () => {
    await labDevice("sw1");
    const text = await cli.ok("set sw1 interfaces/interface[name=Ethernet2]/config/mtu 9000 --comment CHG-7");
    expect(
      reviewPart(text).replace(/p-\w+/u, "ID"),
    ).toBe(`Change ID: set interfaces interface Ethernet2 config mtu 9000 (CHG-7)

sw1
    interfaces interface Ethernet2 config
  +   mtu 9000

1 change on 1 device.`);
    const [first] = /p-\w+/u.exec(text);
    expect(await cli.ok(`plan show ${first} --full`)).toMatch(/Plan digest: \w{64}\n[^]*Protocol netconf/u);
    expect(await cli.ok(`plan refresh ${first}`)).toMatch(new RegExp(`^Change ${first}, plan p-\\w+: set `, "u"));
  });

  test("a new VLAN is not called VLAN 1", async () => {
    const vlan = resource("VLAN", "cameras", "sw1", { id: 40, name: "cameras" });
    expectQuiet(await printed("service put @", vlan), 'vlan 40 config name "cameras"');
    expect(await cli.ok("service put @ --full", vlan)).toContain("+   kind VLAN\n");
    await cli.apply("service put @", vlan);
    expect(await cli.ok("service list")).not.toContain("VLAN 1");
  });

  test("a fix of a compliance rule knows the management access of a router", async () => {
    await labDevice("pe1", "netconf", labRouter);
    const rule = { kind: "compliance", name: "dns", devices: "pe1", resource: "DNS", required: true };
    const fix = { where: "size(value.servers) > 0", fix: { definition: "dns" } };
    const resources = [{ kind: "DNS", spec: { servers: [{ address: "192.0.2.53" }] } }];
    const documents = [
      { ...rule, ...fix },
      { kind: "definition", name: "dns", version: "1", resources },
    ];
    await cli.apply("service put @", documents.map((each) => JSON.stringify(each)).join("\n---\n"));
    const text = await cli.ok("compliance --fix dns");
    expect(text).toContain("192.0.2.53");
    expect(text).not.toMatch(/management|warning/iu);
  });

  test("a device that is down gets one warning, and its change is shown like any other", async () => {
    const down = await labDevice("down1");
    await labDevice("up1");
    await down.setNetwork("unreachable");
    const syslog = resource("Syslog", "syslog", "down1, up1", { servers: [{ address: "192.0.2.50" }] });
    const text = await printed("service put @ --policy per-device", syslog);
    expect(text).toContain('create service syslog (servers "192.0.2.50")');
    expect(text.match(/^Warning.*/gmu), text).toEqual([
      expect.stringMatching(/down1: .* gets the change when it returns/u),
    ]);
    expect(text).toContain(`down1 (not read; from desired state)
  + system logging remote-servers remote-server 192.0.2.50
  +   config host "192.0.2.50"\n`);
  });

  test("Tenure knows its management interface", async () => {
    const text = await cli.ok("set sw1 interfaces/interface[name=Management1]/config/enabled false");
    expect(text).toContain("Warning: sw1: this change may cut management access.");
    expect(await cli.ok("device show sw1")).not.toContain("cannot identify");
  });

  test("a revert is not called a rollback", async () => {
    const plan = await cli.plan("set sw1 interfaces/interface[name=Ethernet3]/config/mtu 9000");
    await site.apply(plan);
    const revert = await cli.plan(`plan revert ${plan.plan}`);
    expect(await cli.ok(`plan show ${revert.plan}`)).toMatch(new RegExp(`^sw1 +revert of plan ${plan.plan}$`, "mu"));
    expect(revert.title).toBe(`revert plan ${plan.plan}: set interfaces interface Ethernet3 config mtu 9000`);
    const { rows } = await site.api.get(`/plans/${revert.plan}/review`);
    expect(rows[0]).toMatchObject({ text: "sw1", remark: `revert of plan ${plan.plan}` });
  });
});

test("a port's new VLAN is one line, and missing protections follow the summary", async () => {
  await shell("c1", "ios-xe-17");
  await cli.apply(
    "load c1 @",
    "interface GigabitEthernet1/0/5\n switchport mode access\n switchport access vlan 10\n no shutdown\nvlan 40\n",
  );
  const text = await cli.ok("load c1 @", "interface GigabitEthernet1/0/5\n switchport access vlan 40\n");
  expectQuiet(text, "  ~   switchport access vlan 10 -> 40 ");
  expect(text).toContain("! disruptive");
  const trunk = await cli.ok(
    "load c1 @",
    "interface GigabitEthernet1/0/5\n switchport mode trunk\n switchport trunk allowed vlan 40\n",
  );
  expect(trunk).toContain("Warning: c1: GigabitEthernet1/0/5 no longer carries");
  expect(text).toMatch(/^1 change on 1 device\. c1: .*not atomic; no lock\.$/mu);
});

test.for(["eos", "gnmi", "restconf"])(
  "%s: the lack of a lock is on the device's page, not in outcomes",
  async (kind) => {
    const name = `unlocked-${kind}`;
    if (kind === "restconf") await labDevice(name, kind, labSwitch, { restconf: { entityTags: "none" } });
    else await FAMILIES[kind].start(name);
    const { outcomes } = await site.apply(await cli.plan(`load ${name} @`, FAMILIES[kind].text));
    expect(outcomes.map(({ kind }) => kind)).toEqual(["applied"]);
    expect(JSON.stringify(outcomes)).not.toContain("unguarded");
    expect(await cli.ok(`device show ${name}`)).toContain("no lock");
  },
);

describe("a procedure on adopted ports", () => {
  const set = (port, leaf, value) => ({ set: { path: `interfaces interface ${port} config ${leaf}`, value } });
  const DRAIN = { name: "drain", ...set("Ethernet2", "enabled", false) };
  const MTU = { name: "mtu", ...set("Ethernet1", "mtu", 9000) };
  const review = (steps, more = "") =>
    printed(
      `plan create --procedure @${more}`,
      `kind: procedure\nname: jumbo\neach: [r1, r2]\nsteps: ${JSON.stringify(steps)}\n`,
    );

  test("warns of its drain for as long as it lasts, advises no edit, and folds its ways back", async () => {
    for (const name of ["r1", "r2"]) await labDevice(name, "netconf", labRouter);
    for (const name of ["r1", "r2"]) {
      const office = { name: "Ethernet2", description: "office", enabled: true };
      await cli.apply("service put @ --adopt", resource("Interface", `${name}-office`, name, office));
    }
    const text = await review([DRAIN, MTU, { revert: "drain" }]);
    expect(text.match(/^Warning.*/gmu)).toEqual([
      "Warning: r1, r2: Ethernet2 is shut down from step 1 (drain) until step 3 (revert drain).",
    ]);
    expect(text).toContain("until then it overrides services r1-office, r2-office.");
    expect(text).not.toMatch(/agree|way back|consistent/u);
    expect(await review([DRAIN, MTU, { revert: "drain" }], " --full")).toContain("The way back of step 2 (mtu)");
  });

  test("counts an undrain that is written out", async () => {
    const text = await review([DRAIN, MTU, { name: "undrain", ...set("Ethernet2", "enabled", true) }]);
    expect(text.match(/^Warning.*/gmu)).toEqual([expect.stringContaining("until step 3 (undrain).")]);
  });

  test("warns of a harm that its undo does only because of a step in between", async () => {
    await shell("c2", "eos-4.35");
    const load = (text) => ({ load: { device: "c2", text } });
    const steps = [
      { name: "list", ...load("ip access-list GUESTS\n 10 permit ip any any\n") },
      load("interface Ethernet1\n ip access-group GUESTS in\n"),
      { revert: "list" },
    ];
    const file = `kind: procedure\nname: guests\nsteps: ${JSON.stringify(steps)}\n`;
    expect(await printed("plan create --procedure @", file)).toMatch(
      /^Warning: step 3 \(revert list\): c2: .*GUESTS/mu,
    );
  });

  test("warns of what remains, also if the drain has broken that service first", async () => {
    const text = await review([DRAIN, set("Ethernet2", "description", "lab"), { revert: "drain" }]);
    expect(text).toMatch(
      /^Warning: breaks services r1-office, r2-office\n {2}r1: overrides .* description "office" of service r1-office\.\n/mu,
    );
    expect(text).not.toMatch(/(?:overrides|requires) .* enabled|spec\.enabled/u);
    const lasting = await review([DRAIN]);
    expect(lasting).toMatch(/^Warning: breaks services r1-office, r2-office\n[^]*set spec\.enabled: false/mu);
  });
});

describe("an adopted device with Native documents", () => {
  const TERM = "set firewall family inet filter edge term";
  const RUNNING = `set system syslog host 192.0.2.14 any notice
set system syslog host 192.0.2.14 transport tcp
set system syslog host 192.0.2.14 log-prefix core
set interfaces irb unit 60 family inet address 10.60.0.1/24
${TERM} one from protocol-except udp\n${TERM} one then next term\n${TERM} two then accept\n`;
  const folder = join(site.folder, "j1");
  const put = `service put ${folder} --origin net/j1 --prune`;
  const file = join(folder, "devices", "j1.yaml");
  let documents;
  const review = (edit) => {
    writeFileSync(file, documents.flatMap(edit).join("---\n"));
    return printed(put);
  };
  const without = (text) => (document) => (document.includes(text) ? [] : document);

  beforeAll(async () => {
    await vendorDevice("j1", "junos", "juniper-junos", RUNNING);
    await cli.ok(`discover j1 --out ${folder}`);
    await cli.apply(`${put} --adopt`);
    documents = readFileSync(file, "utf8").split(/^---\n/mu);
    expect(documents.filter((each) => each.includes("kind: Native"))).toHaveLength(2);
  });

  test("a paste over adopted values has one line about their services and files", async () => {
    const text = await printed("load j1 @", "set system syslog host 192.0.2.14 log-prefix edge\n");
    expect(text).toMatch(/^This change overrides service \S+, and is not in the files of net\/j1\. .* pull j1$/mu);
    expect(text).not.toMatch(/breaks|agree/u);
    const full = await printed(`plan show ${/p-\w+/u.exec(text)[0]} --full`);
    expect(full).toMatch(/^Warning: breaks service \S+\n {2}j1: overrides .* log-prefix "core"/mu);
  });

  test("a server's new address gets one line, and no advice on removing services", async () => {
    const text = await review((document) => document.replace("192.0.2.14", "192.0.2.15"));
    expect(text.match(/existed before/gu), text).toHaveLength(1);
    expect(text).not.toContain("onRemove");
  });

  test("a Native filter counts as read when an interface is deleted", async () => {
    const text = await review(without("irb"));
    expect(text).toContain("interface irb.60 is removed");
    expect(text).not.toMatch(/incomplete|not read/u);
  });

  test("a deleted filter gets one line", async () => {
    const text = await review(without("protocol-except"));
    expect(text.match(/existed before/gu), text).toHaveLength(1);
    expect(text).not.toContain("onRemove");
  });
});

describe("accepted drift", () => {
  const accept = (name) => printed(`plan create --device ${name} --direction accept`);

  test.for(["ios-15", "eos-4.35"])(
    "on %s warns that it is not saved, and the printed command saves it",
    async (release) => {
      const name = `unsaved-${platformOf(release)}`;
      const device = await shell(name, release);
      expect(await accept(name)).not.toContain("device save");
      gainLine(device.running, "ntp server 192.0.2.77");
      const [, command] = /^Warning: .*a reboot may lose it\. Run: tenure (.*)\.$/mu.exec(await accept(name));
      expect(await cli.apply(`plan create --device ${name} --direction accept`)).toMatch(/^applied/u);
      expect(device.startup).not.toContain("192.0.2.77");
      await cli.ok(command);
      expect(device.startup).toContain("192.0.2.77");
    },
  );

  test("has no warning on a device whose commits survive a reboot", async () => {
    const [device] = await site.imported(["lasting"], { offer: { startup: "none" } });
    device.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
    const review = await accept("lasting");
    expect(review).toContain("mtu 1400");
    expect(review).not.toContain("Warning");
  });
});
