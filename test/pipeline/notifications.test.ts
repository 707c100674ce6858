/** What a webhook and a chat are told about changes. The chat has the settings of the guide. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse } from "yaml";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { commandLine } from "../support/cli/lab.ts";
import { eventually } from "../support/eventually.ts";
import { underExactPolicy } from "../support/exact-approvals.ts";
import { startReceiver } from "../support/identity/webhook-receiver.ts";
import { LOGIN, interfaceXml, mtuPath, mtuService, startSite } from "../support/pipeline-site.ts";
import { CONFIRM, UNDRAIN, drain, mtu, procedureLab } from "../support/procedure-lab.ts";
import { runInProcess } from "../support/run-cli.ts";

const GUIDE = readFileSync(new URL("../../docs/guides/api-and-agents.md", import.meta.url), "utf8");
const RECIPE = parse(/## Get notifications in a chat.*?```yaml\n(.*?)```/su.exec(GUIDE)[1]);
const FORMATS = ["slack", "mattermost", "teams"];
const SATURDAY = { at: "+96h", until: "+98h" };
const POLICY = {
  kind: "approval-policy",
  name: "team",
  author: "may-approve",
  rules: [{ devices: ["core"], approvals: 2 }],
};
let site, cli, json;
const chats = {};

beforeAll(async () => {
  json = await startReceiver();
  for (const format of FORMATS) chats[format] = await startReceiver({ needsSignature: false });
  const [recipe] = RECIPE.webhooks;
  const inChats = FORMATS.map((format) => ({ ...recipe, name: format, format, url: chats[format].settings.url }));
  const policy = join(mkdtempSync(join(tmpdir(), "tenure-notifications-")), "policy.yaml");
  writeFileSync(policy, JSON.stringify(POLICY));
  const config = { ...RECIPE, approval: { policy }, webhooks: [json.settings, ...inChats] };
  site = await startSite({ skipsPauses: true, config });
  site.atEnd(async () => rmSync(dirname(policy), { recursive: true }));
  for (const receiver of [json, ...Object.values(chats)]) site.atEnd(receiver.stop);
  cli = commandLine(site);
});
afterAll(() => site.stop());

const link = ({ plan }) => `https://tenure.example.net/console/plans/${plan}`;
const approve = ({ plan, digest }, terms = {}) => site.api.post(`/plans/${plan}/approve`, { digest, ...terms });
const bodies = ({ requests }) => requests.map(({ event }) => event);
const eventsOf = ({ plan }) => bodies(json).filter(({ data }) => data.change === plan);
const typesOf = (change) => eventsOf(change).map(({ type }) => type);
const event = (change, type, index = 0) =>
  eventually(`${type} of ${change.plan}`, () => eventsOf(change).filter((each) => each.type === type)[index]);
const inChat = (format, { plan }, count = 1) =>
  eventually(`${count} messages in ${format}`, () => {
    const own = bodies(chats[format]).filter((body) => JSON.stringify(body).includes(plan));
    return own.length >= count ? own : undefined;
  });
const successor = ({ plan }, state) =>
  eventually("the new plan", async () =>
    (await site.api.get("/plans")).find((each) => each.follows === plan && each.state === state),
  );

async function jumbo(names, options = {}, before = async (_devices) => undefined) {
  const devices = await site.imported(names);
  await before(devices);
  const service = mtuService({ name: names[0], definition: `mtu-${names[0]}`, mtu: 9000, targets: names });
  const { plan } = await site.submit(service, { title: "Jumbo frames", comment: "CHG-1", ...options });
  await event(plan, "plan.waiting");
  await inChat("mattermost", plan);
  return { devices, plan };
}

test("a request names its author, title, devices and ticket, and a failure names the device and the cause", async () => {
  const { devices, plan } = await jumbo(["a1", "a2", "a3", "a4"]);
  expect(await event(plan, "plan.waiting")).toMatchObject({
    text: `${plan.author} asks for approval: Jumbo frames, 4 devices, CHG-1. ${link(plan)}`,
    data: { plan: plan.plan, digest: plan.digest, status: "needs-approval", devices: "a1 a2 a3 a4", deviceCount: "4" },
  });
  await devices[2].setNetwork("unreachable");
  await approve(plan);
  const { text, data } = await event(plan, "plan.failed");
  expect(text).toMatch(/change needs attention: Jumbo frames, 4 devices, CHG-1\. Cause: a3: .*connect/u);
  expect(data).toMatchObject({ state: "aborted", status: "needs-attention", cause: expect.stringMatching(/^a3: /u) });
});

test("a plan with carried approvals asks nobody, until the change is no longer the same", async () => {
  const { plan } = await jumbo(["b"]);
  await approve(plan, SATURDAY);
  await cli.apply("set b /system/contact noc");
  const second = await successor(plan, "held");
  await cli.apply(`set b ${mtuPath()} 1400`);
  const third = await successor(second, "waiting");
  const again = await event(plan, "plan.waiting", 1);
  expect(again.data).toMatchObject({ plan: third.plan, digest: third.digest, status: "needs-approval" });
  expect(again.text).toMatch(/asks for approval: Jumbo frames, b, CHG-1\. Cause: .*no longer apply/u);
  expect(typesOf(plan)).toEqual(["plan.waiting", "plan.spoiled", "plan.waiting"]);
  expect(await inChat("mattermost", third)).toEqual([{ text: again.text }]);
});

test("a chat is asked once for a change that is planned again between its two approvals", async () => {
  const { plan } = await jumbo(["core"]);
  const other = await cli.plan("set core /system/contact noc");
  const approveAs = ({ plan: id, digest }, actor) =>
    runInProcess(["approve", id, "--digest", digest], { TENURE_HOME: site.folder, TENURE_ACTOR: actor });
  await approveAs(plan, "reviewer1");
  for (const actor of ["reviewer1", "reviewer2"]) await approveAs(other, actor);
  const { data } = await event(plan, "plan.waiting", 1);
  expect((await approveAs(plan, "reviewer2")).code).toBe(0);
  const [applied] = await inChat("mattermost", data);
  expect(applied.text).toContain("change is applied: Jumbo frames, core, CHG-1");
});

test("a device that was down catches up without a request", async () => {
  const down = ([, device]) => device.setNetwork("unreachable");
  const { devices, plan } = await jumbo(["c1", "c2"], { policy: "per-device" }, down);
  await approve(plan);
  const { text } = await event(plan, "plan.failed");
  expect(text).toMatch(/is pending, and Tenure keeps trying: Jumbo frames, c1, c2, CHG-1\. Cause: c2: /u);
  await devices[1].setNetwork("reachable");
  await cli.tenure("drift c2");
  await event(plan, "plan.applied", 1);
  expect(typesOf(plan)).toEqual(["plan.waiting", "plan.failed", "plan.applied", "plan.applied"]);
  expect(eventsOf(plan)[2].text).toContain("change has reached another device: Jumbo frames, c2, CHG-1");
  const [, , applied] = await inChat("mattermost", plan, 3);
  expect(applied.text).toContain("change is applied: Jumbo frames, c1, c2, CHG-1");
  expect(bodies(chats.mattermost).filter((each) => each.text.includes("applied: Jumbo frames, c2"))).toEqual([]);
});

test("a pending change that a later revision replaces is announced with that revision", async () => {
  const down = ([, device]) => device.setNetwork("unreachable");
  const { plan } = await jumbo(["x1", "x2"], { policy: "per-device" }, down);
  await approve(plan);
  await event(plan, "plan.failed");
  const announced = join(site.folder, "access", "announced.jsonl");
  await eventually(
    "a look at the partial plan",
    () => readFileSync(announced, "utf8").includes(plan.plan) || undefined,
  );
  const { revision } = JSON.parse(await cli.ok(["set", "x2", mtuPath(), "1400", "--record", "--json"]));
  const { data } = await event(plan, "plan.failed", 1);
  const cause = `it is no longer needed on x2: revision ${revision} replaced it`;
  expect(data).toMatchObject({ reason: "dropped", status: "cancelled", cause });
  expect((await inChat("mattermost", plan, 3))[2].text).toContain("cancelled");
});

test("a device that returns with another value asks for approval", async () => {
  const down = ([, device]) => device.setNetwork("unreachable");
  const { devices, plan } = await jumbo(["d1", "d2"], { policy: "per-device" }, down);
  await approve(plan);
  await event(plan, "plan.failed");
  devices[1].edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  await devices[1].setNetwork("reachable");
  await cli.tenure("drift d2");
  const late = await successor(plan, "waiting");
  const { data } = await event(plan, "plan.waiting", 1);
  expect(data).toMatchObject({ plan: late.plan, devices: "d2", title: "Jumbo frames" });
});

test("of a procedure's steps, only one that its approvals do not cover asks", async () => {
  const [device] = await site.imported(["e"]);
  const paused = await procedureLab(site).untilPause({ steps: [drain("e"), CONFIRM, mtu("e"), UNDRAIN] });
  device.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  await site.api.post(`/plans/${paused.plan}/continue`, {});
  expect((await event(paused, "plan.waiting", 1)).text).toMatch(/Cause: .* do not cover this step: e: /u);
  const asked = eventsOf(paused).filter(({ type }) => type === "plan.waiting");
  expect(asked.map(({ data }) => data.plan)).toEqual([paused.plan, `${paused.plan}-2`]);
});

test("an approved change that becomes stale is announced once", async () => {
  const { plan } = await jumbo(["f"]);
  await underExactPolicy(site, () => approve(plan, { hold: "hold" }));
  await cli.apply("set f /system/contact noc");
  expect((await event(plan, "plan.spoiled")).text).toMatch(/needs attention: Jumbo frames, f, CHG-1\. Cause: /u);
  // This request comes from a later look at all changes.
  const other = (await jumbo(["g"])).plan;
  await approve(other, SATURDAY);
  await cli.apply(`set g ${mtuPath()} 1400`);
  await event(other, "plan.waiting", 1);
  expect(typesOf(plan)).toEqual(["plan.waiting", "plan.spoiled"]);
});

test("each chat tool gets its own payload, in which a title is only text", async () => {
  const { plan } = await jumbo(["h"], { title: "<!channel> R&D", comment: "@all [x](https://example.org)" });
  const sentence = `${plan.author} asks for approval: ＜!channel> R&D, h, ＠all [x]（https：//example.org).`;
  const escaped = sentence.replace("&", "&amp;").replace(">", "&gt;");
  expect(await inChat("mattermost", plan)).toEqual([{ text: `${sentence} ${link(plan)}` }]);
  expect(await inChat("slack", plan)).toEqual([
    {
      text: escaped,
      blocks: [
        { type: "section", text: { type: "plain_text", text: escaped, emoji: false } },
        { type: "context", elements: [{ type: "mrkdwn", text: `<${link(plan)}|Open in Tenure>` }] },
      ],
    },
  ]);
  const content = {
    type: "AdaptiveCard",
    body: [{ type: "RichTextBlock", inlines: [{ type: "TextRun", text: sentence }] }],
    actions: [{ type: "Action.OpenUrl", url: link(plan) }],
  };
  expect(await inChat("teams", plan)).toMatchObject([
    { type: "message", attachments: [{ contentType: "application/vnd.microsoft.card.adaptive", content }] },
  ]);
  await cli.ok("webhook test slack");
  expect(bodies(chats.slack).map(({ text }) => text)).toContain("Test event from Tenure.");
});

test("a secret reaches no receiver, in a title or in the reply of a device", async () => {
  const shell = await ShellSimulator.start({ platform: "ios", config: "hostname sw\n", user: LOGIN });
  site.atEnd(() => shell.stop());
  const login = { username: LOGIN.name, password: LOGIN.password };
  await cli.add("sw", shell.port, login, "--provider cli --provider-option writeUntested=true");
  shell.fault = (line, run) => (line.includes("hidden-word") ? `% Invalid input detected in ${line}\n` : run());
  const plan = await cli.plan("load sw @", "snmp-server community hidden-word ro");
  await approve(plan);
  const { text } = await event(plan, "plan.failed");
  expect(text).toMatch(/Cause: sw: /u);
  expect(JSON.stringify([json, ...Object.values(chats)].map(bodies))).not.toContain("hidden-word");
});
