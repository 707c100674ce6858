/** The page of a change, the overview and the last contact, in Chromium against a real server. */
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { readApiAccess } from "../../../runtime/api/api-access.ts";
import { commandLine } from "../../support/cli/lab.ts";
import { launchChromium, missingChromium, openPage } from "../../support/console/browser.ts";
import { pageProblems } from "../../support/console/page-check.ts";
import { describePeer } from "../../support/peer-suite.ts";
import { mtuOn, mtuService, startSite, writesTo } from "../../support/pipeline-site.ts";
import { ETH0 } from "../../support/procedure-lab.ts";
import { rawApi } from "../../support/raw-api.ts";

let site, browser, page, approver;
const problems = [];

const button = (name) => page.getByRole("button", { name, exact: true });
const link = (name, on = page) => on.getByRole("link", { name, exact: true });
const card = (name) => page.getByRole("region", { name, exact: true });
const header = () => page.locator(".page-header");
const column = async (label) =>
  (await page.locator(`td[data-label="${label}"]`).allInnerTexts()).map((text) => text.trim());
const expectText = (locator, text) => expect.poll(() => locator.innerText()).toMatch(text);
const expectColumn = (label, texts) => expect.poll(() => column(label)).toEqual(texts);
const expectLayout = async (name) => expect.soft(await pageProblems(page, name)).toEqual([]);
const mtuPlan = (name, targets, options) =>
  site.put(mtuService({ name, definition: name, mtu: 9000, targets }), options);

async function apply({ plan, digest }) {
  await approver.post(`/plans/${plan}/approve`, { digest });
  return (await site.waitForPlan(plan)).state;
}

async function signInAs(name, roles) {
  await site.api.post("/users", { name, ...roles });
  const { token } = await site.api.post("/tokens", { user: name });
  await page.context().clearCookies();
  await page.goto("");
  await page.getByLabel("Personal token").fill(token);
  await button("Sign in").click();
}

describePeer("changes in the console", missingChromium, () => {
  beforeAll(async () => {
    site = await startSite({ actor: "operator1", config: { approval: { author: "may-not-approve" } } });
    approver = rawApi({ dataFolder: site.folder, actor: "approver1" });
    browser = await launchChromium();
    page = await openPage(browser, (await approver.post("/session/codes")).url, problems);
    await button("Sign out").waitFor();
  });
  afterEach(() => expect(problems.splice(0)).toEqual([]));
  afterAll(async () => {
    await browser?.close();
    await site?.stop();
  });

  test("a quiet overview has no counters, and an edit outside Git counts only its device", async () => {
    await site.imported(["git1", "git2"]);
    const text = mtuService({ name: "filed", definition: "filed", mtu: 9000, targets: ["git1", "git2"] });
    const files = [{ name: "filed.yaml", text, directory: "network" }];
    await apply(await site.planOf(await site.api.post("/services", { files, directories: ["network"], mode: "plan" })));
    await page.goto("");
    await expectText(card("Network"), "Every device is in sync. Git is up to date.");
    await expectText(card("Needs you"), "Nothing needs you.");
    await page.getByText("Git: network").click();
    expect(await card("Network").innerText()).not.toMatch(/Last applied|\b0\b|compliance/u);
    await expectLayout("overview-quiet");

    await apply(await commandLine(site).plan(`set git2 ${ETH0}/mtu 1400`));
    await page.reload();
    await link("Not in Git 1 device").click();
    await expectColumn("Device", ["git2"]);
    await expectLayout("devices-not-in-git");
  });

  test("a change that reaches a device later has one page and one row, and its title and ticket stay text", async () => {
    const [first, second] = await site.imported(["late1", "late2"]);
    const request = { title: "<img src=x> jumbo", comment: "<b>CHG-1042</b>", policy: "per-device" };
    await second.setNetwork("unreachable");
    const { plan } = await mtuPlan("jumbo", ["late1", "late2"], request);
    await page.goto(`plans/${plan}`);
    await button("Approve and apply now").waitFor();
    await expectLayout("change-needs-approval");
    await button("Approve and apply now").click();
    await expectText(header(), /pending\s+on late2/u);
    await expectLayout("change-pending");

    await second.setNetwork("reachable");
    await button("Retry failed devices").click();
    await expectText(header().getByRole("status"), /^applied/u);
    expect([mtuOn(first), mtuOn(second)]).toEqual(["9000", "9000"]);
    await page.goto(`plans/${(await site.plan(plan)).change.plans.at(-1).plan}`);
    await expectText(header(), new RegExp(`Change\\s+${plan}, requested by\\s+operator1`, "u"));
    await expectText(
      card("Activity"),
      /Requested by operator1[^]*Approved by approver1[^]*Partly applied[^]*late2: Applied/u,
    );
    await expectText(card("Devices"), "2 of 2 applied");
    await expectLayout("change-applied");

    await page.goto("plans?q=chg-1042");
    await expectColumn("Change", [expect.stringContaining(`${request.title}\n${plan}`)]);
    await expectColumn("Ticket", [request.comment]);
    expect(await page.locator("img, b").count()).toBe(0);
  });

  test("a change for a manual start says so, is found by its status, and starts below its changes", async () => {
    const [device] = await site.imported(["manual1"]);
    const { plan, title } = await mtuPlan("manual", ["manual1"]);
    await page.goto(`plans/${plan}`);
    await button("Approve for a manual start").click();
    await expectText(header(), /scheduled\s+until somebody applies it/u);
    await page.goto("plans?status=scheduled");
    await expectColumn("Change", [expect.stringContaining(`${title}\n${plan}`)]);
    await page.getByLabel("Status").selectOption("");
    await expect.poll(async () => (await column("Change")).length).toBe(4);
    await expectLayout("changes");
    await link(title).click();
    expect(writesTo(device)).toEqual([]);
    await card("Review").getByRole("button", { name: "Apply now" }).click();
    await expectText(header().getByRole("status"), /^applied/u);
    expect(mtuOn(device)).toBe("9000");
  });

  test("a device that a preflight could not reach is unreachable everywhere, until it answers", async () => {
    const [, down] = await site.imported(["up1", "down1"]);
    const plan = await mtuPlan("storage", ["up1", "down1"], { title: "Storage MTU" });
    await down.setNetwork("unreachable");
    expect(await apply(plan)).toBe("aborted");
    await page.goto("");
    await link("Storage MTU", card("Needs you")).waitFor();
    await expectLayout("overview-unreachable");
    await link("Unreachable 1 device").click();
    await expectColumn("Device", ["down1"]);
    await expectColumn("State", ["unreachable"]);
    await expectColumn("Last contact", [expect.stringMatching(/^\d{4}-[^]*not reachable/u)]);
    await expectLayout("devices-unreachable");
    const { address, token } = await readApiAccess(site.folder);
    const metrics = await fetch(`${address}/metrics`, { headers: { authorization: `Bearer ${token}` } });
    expect(await metrics.text()).toMatch(/^tenure_devices_unreachable 1$/mu);

    await down.setNetwork("reachable");
    await commandLine(site).plan(`set down1 ${ETH0}/description back`);
    await expect.poll(async () => (await site.show("down1")).isUnreachable).toBeUndefined();
    await page.goto("devices?q=down1");
    await expectColumn("State", ["unchecked"]);
  });

  test("an author sees a rejection with its lines, and a cancel asks first and keeps its reason", async () => {
    await site.imported(["denied1", "dropped1"]);
    const denied = await mtuPlan("denied", ["denied1"], { title: "Unwanted MTU" });
    await approver.post(`/plans/${denied.plan}/reject`, { comment: "Not this week.\nAsk again in May." });
    const dropped = await mtuPlan("dropped", ["dropped1"], { at: "+48h" });
    await approver.post(`/plans/${dropped.plan}/approve`, { digest: dropped.digest });
    const author = await openPage(browser, (await site.api.post("/session/codes")).url, problems);
    const rejected = author.getByRole("region", { name: "Your rejected changes" });
    await expectText(rejected, /Unwanted MTU[^]*rejected by approver1: Not this week\.\nAsk again in May\./u);
    expect.soft(await pageProblems(author, "overview-rejected")).toEqual([]);
    await author.close();
    await page.goto("plans?q=rejected");
    await expectColumn("Change", [expect.stringContaining("Unwanted MTU")]);

    await page.goto(`plans/${dropped.plan}`);
    await button("Cancel the change…").click();
    await page.getByLabel("Reason", { exact: true }).fill("The customer has left");
    await expectLayout("cancel-question");
    expect((await site.plan(dropped.plan)).change.status).toBe("scheduled");
    await button("Cancel the change").click();
    await expectText(card("Activity"), /Cancelled by approver1[^]*The customer has left/u);
  });

  test("an unchanged form makes no change, and an applied change names its approver and its revert", async () => {
    await site.imported(["undone1"]);
    const first = await mtuPlan("undone", ["undone1"]);
    await apply(first);
    const count = await site.api.get("/plan-count");
    await page.goto("services/undone/edit");
    await button("Submit for approval").click();
    await expectText(page.getByRole("alert"), "Nothing to change");
    expect(await site.api.get("/plan-count")).toEqual(count);

    const revert = await commandLine(site).plan(`plan revert ${first.plan}`);
    await apply(revert);
    await page.goto(`plans/${first.plan}`);
    await expectText(card("Review"), "Approved by approver1.");
    expect(await page.getByRole("main").innerText()).not.toMatch(/Needs 1 approval|Plan a revert/u);
    await link(revert.plan, header()).click();
    await expectText(header(), new RegExp(`It reverts\\s+${first.plan}`, "u"));
  });

  // Last: the first user ends the unverified names that the other tests use.
  test("a change that needs attention needs the operators of its devices, and no other user", async () => {
    await signInAs("responsible", { roles: ["viewer"], scopedRoles: [{ role: "operator", selector: "down*" }] });
    await link("Storage MTU", card("Needs you")).click();
    await expectText(card("Activity"), /Not applied[^]*down1/u);
    await expectLayout("change-needs-attention");
    await signInAs("elsewhere", { roles: ["viewer"], scopedRoles: [{ role: "operator", selector: "git*" }] });
    await expectText(card("Needs you"), "Nothing needs you.");
    await link("Needs attention 1 change").waitFor();
  });
});
