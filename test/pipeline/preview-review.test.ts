/** A preview with a review: what a form needs to check typed lines before it submits them. */
import { afterAll, expect, test } from "vitest";
import { parseConfig } from "../../simulator/shell/config-lines.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { readModules } from "../../simulator/simulator-config.ts";
import { FREEZE, calendarText } from "../support/calendar-site.ts";
import { commandLine } from "../support/cli/lab.ts";
import { LOGIN, failureOf, startSite } from "../support/pipeline-site.ts";
import { ciSet } from "../support/resources/ci-sets.ts";

const site = await startSite({ skipsPauses: true });
afterAll(() => site.stop());
const cli = commandLine(site);

async function addSwitch(name) {
  const config = "vlan 10\n name users\nvlan 20\n name voice\nline vty 0 4\n transport input ssh\n";
  const shell = await ShellSimulator.start({ platform: "ios", config, user: LOGIN });
  site.atEnd(() => shell.stop());
  const login = { username: LOGIN.name, password: LOGIN.password };
  await cli.add(name, shell.port, login, "--provider cli --provider-option writeUntested=true");
  return shell;
}

async function load(devices, text, options = { mode: "preview", review: true }) {
  const edit = { kind: "load", file: { name: "typed", text } };
  return site.submitted(await site.api.post("/edits", { devices, edit, ...options }));
}

const reviewOf = ({ submission }) => site.api.get(`/submissions/${submission}/review`);

async function errorLines(device, text) {
  const { diagnostics } = failureOf(await load([device], text));
  return diagnostics.map(({ places }) => places.find(({ kind }) => kind === "source")?.position.line);
}

test("it has the review of the later plan, and opens none", async () => {
  await addSwitch("same");
  const before = await site.api.get("/plans");
  const text = "configure terminal\nvlan 10\n name guests\nno vlan 99\n";
  const review = await reviewOf(await load(["same"], text));
  expect(await site.api.get("/plans")).toEqual(before);
  expect(review).toMatchObject({
    isEmpty: false,
    leavesDrift: false,
    cautions: [expect.stringMatching(/^same: line 1: /u)],
  });
  expect(review.warnings).toContainEqual(expect.stringContaining("line 4: "));
  const { plan } = await load(["same"], text, { mode: "plan" });
  const { rows, warnings, summary } = await site.api.get(`/plans/${plan.plan}/review`);
  expect(review).toMatchObject({ rows, warnings, summary });
});

test("it says when nothing changes, and when other drift remains", async () => {
  const { device } = await addSwitch("idle");
  const text = "vlan 10\n name users";
  expect(await reviewOf(await load(["idle"], text))).toMatchObject({ isEmpty: true, leavesDrift: false });
  device.running = parseConfig(device.fullText().replace("name voice", "name phones"));
  expect(await reviewOf(await load(["idle"], text))).toMatchObject({ isEmpty: true, leavesDrift: true });
  const repair = await load(["idle"], text, { mode: "preview", review: true, includeDrift: "include" });
  expect(await reviewOf(repair)).toMatchObject({ isEmpty: false, leavesDrift: false });
});

test("a refusal that a permission lifts has a code, and an ordinary preview has no review", async () => {
  await addSwitch("guarded");
  const access = "line vty 0 4\n transport input none";
  expect(failureOf(await load(["guarded"], access)).reasons).toMatchObject([{ code: "management-path" }]);
  const { diagnostics } = failureOf(await load(["guarded"], "example one\nvlan 9999"));
  expect(diagnostics.map(({ reason }) => reason)).toEqual(["unmatched-lines", undefined]);
  const unknown = failureOf(await load(["guarded"], "example one", { mode: "plan" }));
  expect(unknown.reasons).toMatchObject([{ code: "unmatched-lines" }]);
  const plain = await load(["guarded"], access, { mode: "preview" });
  expect(await site.refusal(reviewOf(plain))).toMatchObject({ code: "no-review" });
  expect((await site.refusal(load(["guarded"], access, { mode: "plan", review: true }))).message).toMatch("preview");
});

test("errors have their line in CLI text, XML, JSON and YAML", async () => {
  await addSwitch("typos");
  expect(await errorLines("typos", "vlan 10\n nmae a\n\nvlan 9999\n")).toEqual([2, 4]);
  await site.imported(["modelled"]);
  const xml = (line) =>
    `<interfaces xmlns="urn:tenure:demo:interfaces">\n<interface><name>eth0</name>\n${line}\n</interface></interfaces>`;
  for (const line of ["<mut>9000</mut>", "<mtu>large</mtu>", "<mtu>9000</mut>", '<mtu delete="delete">9000</mtu>'])
    expect.soft(await errorLines("modelled", xml(line)), line).toEqual([3]);
  const json = '{"tenure-demo-interfaces:interfaces": {"interface": [\n{"name": "eth0",\n"mtu": "large"}]}}';
  expect(await errorLines("modelled", json)).toEqual([3]);
  expect(await errorLines("modelled", "interfaces:\n  interface:\n  - name: eth0\n    mtu: large")).toEqual([4]);
});

test("errors have their line in the text of Junos", async () => {
  const [folder] = ciSet("junos").paths;
  const start = "set interfaces ge-0/0/1 mtu 9000\n";
  const initialConfigXml = await cli.ok(`convert --yang ${folder} --to xml --envelope data @`, start);
  await site.imported(["j1"], { modules: await readModules([folder]), initialConfigXml, family: "juniper-junos" });
  for (const text of [
    "set interfaces ge-0/0/1 mut 1500",
    "deactivate interfaces ge-0/0/1",
    "set snmp community wren authorization read-only",
    "interfaces { ge-0/0/2 { mtu large; } }",
  ])
    expect.soft(await errorLines("j1", `${start}\n${text}`), text).toEqual([3]);
});

test("it has the window that a calendar gives the later plan", async () => {
  await addSwitch("frozen");
  const text = "vlan 10\n name guests\n";
  expect((await reviewOf(await load(["frozen"], text))).schedule).toBeUndefined();
  await site.apply(await site.put(calendarText("frozen", { freezes: FREEZE.freezes })));
  const { schedule } = await reviewOf(await load(["frozen"], text));
  expect(schedule).toMatchObject([{ devices: ["frozen"], calendars: ["frozen"], isOpen: false, freeze: "audit" }]);
  const { plan } = await load(["frozen"], text, { mode: "plan" });
  expect(schedule).toEqual(plan.schedule);
});
