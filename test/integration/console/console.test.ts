/** The console in Chromium, against a real server and simulated devices. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { SimulatedNetwork } from "../../../simulator/operational/network.ts";
import { TWO_PHASE } from "../../faults/device-kinds.ts";
import { commandLine } from "../../support/cli/lab.ts";
import { BGP, ROUTER_MODULES, routerXml } from "../../support/health/routers.ts";
import { rawApi } from "../../support/raw-api.ts";
import { axeViolations, launchChromium, missingChromium, openPage } from "../../support/console/browser.ts";
import { pageProblems } from "../../support/console/page-check.ts";
import { describePeer } from "../../support/peer-suite.ts";
import { interfaceXml, mtuOn, mtuService, startSite, writesTo } from "../../support/pipeline-site.ts";
import { CONFIRM, ETH0, UNDRAIN, drain, historyOf, mtu, procedureLab, refuseMtu } from "../../support/procedure-lab.ts";
import { runningTests } from "./running-history.ts";

let site, browser, page, approver;
const problems = [];

/** It has no summer time, so the tests hold on any date. */
const ZONE = "Asia/Kolkata";
const STARTED = Date.now();
const inDays = (days) => new Date(STARTED + days * 86_400_000).toISOString().slice(0, 10);

const button = (name, on = page) => on.getByRole("button", { name, exact: true });
const link = (name) => page.getByRole("link", { name, exact: true });
const card = (name, on = page) => on.getByRole("region", { name, exact: true });
const expectText = (locator, text) => expect.poll(() => locator.innerText()).toMatch(text);
const expectStatus = (status) =>
  expect.poll(() => page.locator(".page-header .badge").allInnerTexts()).toEqual([status]);
const expectAccessible = async (name, on = page) => expect.soft(await axeViolations(on, name)).toEqual([]);
const mtuPlan = (name, targets, options) =>
  site.put(mtuService({ name, definition: name, mtu: 9000, targets }), options);
const example = (name, targets) =>
  readFileSync(new URL(`../../../examples/services/${name}.yaml`, import.meta.url), "utf8").replace(
    /^targets: .*$/mu,
    `targets: [${targets}]`,
  );

async function signIn(api) {
  const opened = await openPage(browser, (await api.post("/session/codes")).url, problems);
  await button("Sign out", opened).waitFor();
  return opened;
}

async function apply({ plan, digest }) {
  await approver.post(`/plans/${plan}/approve`, { digest });
  expect(await site.waitForPlan(plan)).toMatchObject({ state: "applied" });
}

describePeer("console", missingChromium, () => {
  beforeAll(async () => {
    const config = { approval: { author: "may-not-approve" }, timeZone: ZONE };
    site = await startSite({ actor: "operator1", config });
    approver = rawApi({ dataFolder: site.folder, actor: "approver1" });
    browser = await launchChromium();
    page = await signIn(approver);
  });
  afterEach(() => expect(problems.splice(0)).toEqual([]));
  afterAll(async () => {
    await browser?.close();
    await site?.stop();
  });

  test("a plan is approved by keyboard, with the digest shown", async () => {
    const devices = await site.imported(["edge1", "edge2", "edge3"]);
    await apply(await site.put(example("legacy-peer", "edge1, edge2, edge3").replaceAll("1500", "1400")));
    const { title, digest } = await site.put(example("jumbo", "edge1, edge2, edge3"), { repair: true });
    await page.goto("");
    await card("Needs you").getByRole("link", { name: title }).waitFor();
    await expectAccessible("inbox");
    await card("Needs you").getByRole("link", { name: title }).press("Enter");
    await expectText(card("Changes"), /edge1\.\.edge3 \(3 devices, same changes\)[^]*mtu 1400 -> 9000/u);
    await page.locator("summary", { hasText: "Details" }).press("Enter");
    await expectText(page.getByRole("main"), digest);
    await page.locator("summary", { hasText: "breaks service" }).press("Enter");
    await expectText(card("Risks"), /breaks service[^]*edge1\.\.edge3: [^]*1400/u);
    await expectAccessible("plan");

    await page.getByLabel("Comment").fill("checked in the lab");
    await page.keyboard.press("Tab");
    const [sent] = await Promise.all([page.waitForRequest("**/approve"), page.keyboard.press("Enter")]);
    expect(sent.postDataJSON()).toEqual({ digest, comment: "checked in the lab" });
    await expectStatus("applied");
    await expectText(card("Activity"), /Approved by approver1[^]*checked in the lab/u);
    expect(devices.map((device) => mtuOn(device))).toEqual(["9000", "9000", "9000"]);
  });

  test("the author cannot approve, and a rejection needs a comment", async () => {
    const [device] = await site.imported(["access1"]);
    const { plan } = await mtuPlan("unwanted", ["access1"]);
    const author = await signIn(site.api);
    await author.goto("inbox");
    await expectText(author.getByRole("main"), "No change needs your approval.");
    await author.goto(`plans/${plan}`);
    await expectText(card("Review", author), "another person must approve it");
    expect(await author.getByRole("button", { name: "Approve" }).count()).toBe(0);
    await expectAccessible("author-refused", author);
    await author.close();

    await page.goto(`plans/${plan}`);
    await button("Reject").click();
    await expectText(page.getByRole("alert"), "Add a comment");
    await page.getByLabel("Comment").fill("not this week");
    await button("Reject").click();
    await expectStatus("cancelled");
    await expectText(page.getByRole("main"), "not this week");
    expect(writesTo(device)).toEqual([]);
  });

  test("the approval of a stale plan does not apply a change that is no longer the same", async () => {
    const [device] = await site.imported(["access2"]);
    const { plan } = await mtuPlan("overtaken", ["access2"]);
    await page.goto(`plans/${plan}`);
    await button("Approve and apply now").waitFor();
    device.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
    await site.drift(["access2"]);
    await expectText(page.getByRole("main"), /needs approval[^]*This plan is out of date/u);
    await expectText(card("Review"), "only if it is still the same");
    await button("Plan again").waitFor();
    await expectAccessible("stale");
    await button("Approve and apply if unchanged").click();
    await expectText(page.getByRole("alert"), "This change has a new plan, which needs approval");
    await expectText(card("Changes"), "mtu 1400 -> 9000");
    expect(await button("Approve and apply now").isDisabled()).toBe(true);
    expect.soft(await pageProblems(page, "new-plan")).toEqual([]);
    expect(writesTo(device)).toEqual([]);

    await page.getByLabel("I have read the new plan above").check();
    const [sent] = await Promise.all([page.waitForRequest("**/approve"), button("Approve and apply now").click()]);
    const current = await site.plan((await site.plan(plan)).change.plan);
    expect([current.follows, sent.postDataJSON().digest]).toEqual([plan, current.digest]);
    await expectStatus("applied");
    await card("Activity").getByRole("link", { name: plan }).click();
    await expectText(page.getByRole("main"), "This is not the current plan of its change");
    expect(await card("Changes").innerText()).not.toContain("1400");
  });

  test("one approval applies a change that an unrelated one has made stale", async () => {
    const [device] = await site.imported(["access4"]);
    const { plan } = await commandLine(site).plan(`set access4 ${ETH0}/mtu 9000`);
    await apply(await commandLine(site).plan(`set access4 ${ETH0}/description uplink`));
    await page.goto(`plans/${plan}`);
    await button("Approve and apply if unchanged").click();
    await expectStatus("applied");
    await expectText(card("Activity"), /Approved by approver1[^]*Planned again by Tenure, under the same approval/u);
    expect(mtuOn(device)).toBe("9000");
  });

  test("a requested window is shown in the team's zone, moved by its author, and approved with the change", async () => {
    const [device] = await site.imported(["timed1"]);
    const { plan } = await commandLine(site).plan(`set timed1 ${ETH0}/mtu 9000 --at ${inDays(3)}T22:00`);
    await page.goto(`plans/${plan}`);
    await expectText(card("Review"), /Window: from .* 22:00 UTC\+5:30 until .* 02:00 UTC\+5:30/u);
    await button(/^Approve for .* 22:00 UTC\+5:30$/u).waitFor();
    expect(await page.getByRole("button", { name: "Approve" }).count()).toBe(1);

    const author = await signIn(site.api);
    await author.goto(`plans/${plan}`);
    await author.getByText("Move the window").click();
    expect(await author.getByLabel(`Start (${ZONE})`).inputValue()).toBe(`${inDays(3)} 22:00`);
    await author.getByLabel(`Start (${ZONE})`).fill(`${inDays(4)} 23:00`);
    expect.soft(await pageProblems(author, "move-window")).toEqual([]);
    await button("Request this window", author).click();
    await expectText(card("Review", author), /Window: from .* 23:00 .* until .* 03:00/u);
    await author.close();

    await page.getByLabel("I have read the new plan above").check();
    await button(/^Approve for .* 23:00 UTC\+5:30$/u).click();
    await expectStatus("scheduled");
    const moved = await site.plan((await site.plan(plan)).change.plan);
    expect(moved).toMatchObject({ window: { at: `${inDays(4)}T17:30:00.000Z` }, change: { status: "scheduled" } });
    expect(writesTo(device)).toEqual([]);
  });

  test("an approver sets a window, and a time that is not complete applies nothing", async () => {
    const [device] = await site.imported(["timed2"]);
    const { plan } = await mtuPlan("tonight", ["timed2"]);
    await page.goto(`plans/${plan}`);
    await page.getByText("Set a window").click();
    await page.getByLabel(`Start (${ZONE})`).fill("sat");
    await button("Approve for sat").click();
    await expectText(page.getByRole("alert"), "sat is not a time");
    expect.soft(await pageProblems(page, "set-window")).toEqual([]);
    await page.getByLabel(`Start (${ZONE})`).fill(`${inDays(3)} 22:00`);
    await page.getByLabel(`End (${ZONE})`).fill("23:30");
    await button(`Approve for ${inDays(3)} 22:00`).click();
    await expectStatus("scheduled");
    await expectText(page.locator(".page-header"), /scheduled\s+for \w{3} 22:00 UTC\+5:30/u);
    await expectText(card("Review"), /Window: from .* 22:00 .* until .* 23:30/u);
    expect((await site.plan(plan)).window).toEqual({
      at: `${inDays(3)}T16:30:00.000Z`,
      until: `${inDays(3)}T18:00:00.000Z`,
    });
    expect(writesTo(device)).toEqual([]);
  });

  test("progress is live for each device, and a failed device is retried", async () => {
    const [slow, failing] = await site.imported(["leaf1", "leaf2"]);
    const { plan } = await mtuPlan("storage", ["leaf1", "leaf2"], { policy: "per-device" });
    slow.setFaults([{ id: "slow", operation: "write", occurrence: 1, action: { kind: "hold", when: "before" } }]);
    const action = { kind: "fail", tag: "invalid-value", message: "line card is offline" };
    failing.setFaults([{ id: "no", operation: "edit-config", occurrence: "every", action }]);
    await page.goto(`plans/${plan}`);
    await button("Approve and apply now").click();
    await expect.poll(() => slow.heldBy("slow")).toBe(1);
    await expectText(card("Devices"), /leaf1\s+(preparing|writing)/u);
    await expectAccessible("progress");
    slow.releaseFault("slow");
    await expectStatus("needs attention");
    await expectText(card("Devices"), /leaf2\s+not applied[^]*line card is offline[^]*leaf1\s+applied/u);
    await expectAccessible("partial");
    const workflows = `${site.temporal.uiUrl}/namespaces/default/workflows`;
    await page.locator("summary", { hasText: "Details" }).click();
    await expect
      .poll(() => link("This plan").getAttribute("href"))
      .toMatch(new RegExp(`^${workflows}/plan%2F${plan}/[^/]+/user-metadata$`, "u"));
    failing.setFaults([]);
    await button("Retry failed devices").click();
    await expectStatus("applied");
    expect(mtuOn(failing)).toBe("9000");
    await expectText(
      card("Activity"),
      /Started by approver1[^]*Partly applied[^]*card is offline[^]*Retried by approver1[^]*Applied/u,
    );
    expect(await link("Steps and attempts").first().getAttribute("href")).toBe(`${workflows}/rollout%2F${plan}`);
  });

  test("drift is enforced or accepted, and markup in a description stays text", async () => {
    const [device] = await site.imported(["border1"]);
    const markup = "<img src=x onerror=alert(1)><b>up</b>";
    device.edit(interfaceXml("eth0", `<description><![CDATA[${markup}\u202e]]></description>`));
    const shown = String.raw`description "${markup}\u{202e}"`;
    const expectLiteral = async (locator) => {
      await expectText(locator, shown);
      expect(await page.locator("img, b").count()).toBe(0);
    };
    await page.goto("devices/border1");
    await expectText(card("Conditions"), "Imported");
    const { conditions } = await site.api.get("/devices/border1");
    expect(conditions).toContainEqual(expect.objectContaining({ type: "Seen", describes: "current", internal: true }));
    expect(await card("Conditions").innerText()).not.toContain("Seen");
    await button("Check for drift").click();
    await expectLiteral(page.locator(".diff .delete"));
    await expectAccessible("drift");
    await button("Enforce…").click();
    await page.getByLabel("Ticket").fill("INC-7");
    await expectAccessible("request-dialog");
    await button("Submit for approval").click();
    await expectText(page.locator(".page-header"), "INC-7");
    await expectLiteral(card("Changes").locator(".delete"));
    await button("Cancel the change…").click();
    await button("Cancel the change").click();
    await expectStatus("cancelled");

    await link("Devices").click();
    await page.getByRole("heading", { name: "Devices", exact: true }).waitFor();
    await link("border1").waitFor();
    await expectAccessible("devices");
    await button("Accept…", page.getByRole("group", { name: "Drift on border1" })).click();
    await button("Submit for approval").click();
    await expectLiteral(card("Changes").locator(".create"));
    await site.apply(await site.plan(page.url().split("/").at(-1)));
    await page.goto("devices/border1");
    await expectLiteral(card("Running configuration"));
    await link("Desired").click();
    await expectLiteral(card("Desired configuration"));
    await page.getByLabel("Format").selectOption("XML");
    await expectText(card("Desired configuration"), "<name>eth0</name>");
    await link("Owners").click();
    await button("interface eth0").click();
    await expectLiteral(card("Desired configuration"));
  });

  test("a service's graph leads to blame, history and the revision diff", async () => {
    await site.imported(["core1"]);
    await apply(await site.put(example("trunks", "core1")));
    await apply(await site.put(example("jumbo", "core1").replace("core-jumbo", "uplinks")));
    await page.goto("services");
    await link("floor-2").waitFor();
    await expectAccessible("services");
    await link("floor-2").click();
    await page.getByRole("link", { name: /interface eth0.*uplinks depends on it/u }).waitFor();
    await expectAccessible("service");
    await page
      .getByRole("link", { name: /^uplinks/u })
      .first()
      .click();
    await page.getByRole("link", { name: /interface eth0 mtu/u }).click();
    await expectText(page.locator(".node[aria-current=true]"), /mtu 9000\s+owned by uplinks/u);
    await expectText(card("History"), /9000 in revision[^]*service uplinks/u);
    await expectAccessible("device");
    await card("History").getByRole("link").click();
    await expectText(card("Changes"), /service uplinks[^]*\+\s+mtu 9000/u);
    await expectAccessible("revision-diff");
    for (const name of ["Revisions", "Changes"]) {
      await link(name).click();
      await page.getByRole("heading", { name, level: 1 }).waitFor();
      await expectAccessible(name.toLowerCase());
    }
    expect(await link("Failed plans in Temporal").getAttribute("href")).toContain("TenurePhase");
  });

  test("an outdated service shows its reason and the command", async () => {
    await site.imported(["late1"]);
    await apply(await mtuPlan("late", ["late*"]));
    await site.imported(["late2"]);
    await page.goto("services");
    await expectText(page.getByRole("row", { name: /^late /u }), /outdated[^]*targeted but not covered: late2/iu);
    await link("late").click();
    await expectText(page.locator(".notice.warn"), /not covered: late2\. Run: tenure service refresh --all/u);
    await expectAccessible("outdated-service");
  });

  test("a search by resource kind lists objects without their secrets", async () => {
    const namespace = "urn:tenure:test:system";
    const text = `module ietf-system { namespace "${namespace}"; prefix s; container system { leaf hostname { type string; }
      container authentication { list user { key name; leaf name { type string; } leaf password { type string; } } } } }`;
    const users = "<user><name>ops</name><password>hunter2</password></user><user><name>guest</name></user>";
    await site.imported(["jump1"], {
      modules: [{ name: "ietf-system.yang", text }],
      initialConfigXml: `<system xmlns="${namespace}"><authentication>${users}</authentication></system>`,
    });
    await page.goto("search?selector=jump1&path=/left/over");
    await page.getByLabel("Look for").selectOption("User");
    await button("Search").click();
    await expectText(card("Results"), /2 matches[^]*User guest[^]*User ops/u);
    expect(await page.content()).not.toContain("hunter2");
    expect(await card("Results").getByRole("link").allInnerTexts()).not.toContain("User ops");
    expect.soft(await pageProblems(page, "search-kind")).toEqual([]);
    await page.getByLabel("Look for").selectOption("LAG");
    await button("Search").click();
    await expect.poll(() => page.getByLabel("Look for").getAttribute("aria-invalid")).toBe("true");
  });

  test("the policy refuses inline scripts, and the theme is remembered", async () => {
    await page.getByLabel("Theme").selectOption("dark");
    const policy = (await page.reload()).headers()["content-security-policy"];
    expect(policy).toContain("default-src 'none'; script-src 'self';");
    expect(policy).not.toContain("unsafe");
    await expect.poll(() => page.evaluate(() => getComputedStyle(document.body).colorScheme)).toBe("dark");
    await page.getByLabel("Theme").selectOption("system");
  });

  test("case 360: the service page and the overview list an override, with its comment as text", async () => {
    const [device] = await site.imported(["shut1"]);
    await apply(await mtuPlan("shut", ["shut1"]));
    device.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
    await apply(await site.createPlan({ devices: ["shut1"], direction: "accept", comment: "<b>drops</b> frames" }));
    const row = /eth0 mtu\s+shut1\s+9000\s+1400\s+revision \d+\s+operator1\s+<b>drops<\/b> frames/u;
    await page.goto("services/shut");
    await expectText(card("Overridden nodes"), row);
    await button("Restore its values…").waitFor();
    await expectText(card("Overridden nodes"), "set parameters.mtu: 1400");
    await expectAccessible("service-overrides");
    await page.goto("");
    await page.locator("summary", { hasText: "overridden node" }).click();
    await expectText(card("Network"), row);
    await expectAccessible("overview-overrides");
  });

  test("the overview shows the server's alert about a suspended credential", async () => {
    const account = { name: "rotated", password: "first word" };
    const file = join(site.folder, "rotated.json");
    writeFileSync(file, JSON.stringify({ username: account.name, password: account.password }), { mode: 0o600 });
    const names = ["locked1", "locked2", "locked3"];
    for (const name of names) {
      const { port } = await site.start(name, { users: [account] });
      await site.add({ name, address: `127.0.0.1:${port}`, credentials: `file:${file}` });
    }
    account.password = "second word";
    await site.importOf(...names);
    await page.goto("");
    await expectText(page.getByRole("main"), /The server needs attention\s+credential file:.*rotated\.json/u);
  });

  test("the state before and after is shown with its device, and each line says whose it is", async () => {
    const network = new SimulatedNetwork();
    for (const [at, name] of ["peer1", "peer2"].entries()) {
      const initialConfigXml = routerXml(at + 1, 2 - at);
      const device = await site.start(name, { modules: ROUTER_MODULES, initialConfigXml, network });
      await site.add({ ...TWO_PHASE.settings(device), name, modules: ROUTER_MODULES });
    }
    await site.importOf("peer1", "peer2");
    const options = "--check state --witness peer2 --check-delay 0s --settle 0s --check-hold 0s";
    const change = `set peer1 ${BGP}/neighbors/neighbor[neighbor-address=192.0.2.2]/config/enabled false`;
    const { plan, digest } = await commandLine(site).plan(`${change} ${options}`);
    await approver.post(`/plans/${plan}/approve`, { digest });
    expect(await site.waitForPlan(plan)).toMatchObject({ state: "aborted" });
    await page.goto(`plans/${plan}`);
    await expectText(card("Devices"), "state before and after");
    expect(await card("Devices").innerText()).toMatch(
      /state: expected: BGP session 192\.0\.2\.2[^]*state: not compared: .*OSPF[^]*witness peer2: lost: BGP session 192\.0\.2\.1/u,
    );
    await expectAccessible("state");
  });

  test("a procedure is reviewed, confirmed, reported while it leaves a drain, and sent back", async () => {
    const [first, second] = await site.imported(["spine1", "spine2"]);
    const steps = [drain(), CONFIRM, mtu(), UNDRAIN];
    const { plan } = await procedureLab(site).create({ each: ["spine1", "spine2"], checkEach: false, steps });
    refuseMtu(first);
    await page.goto(`plans/${plan}`);
    await expectText(card("Changes"), /Step 1 \(drain\)[^]*description "drained"[^]*Step 4 \(revert drain\)/u);
    expect(await card("Changes").innerText()).not.toContain("The way back");
    await page.getByLabel("All details").check();
    await expectText(card("Changes"), "The way back");
    await button("Approve and apply now").click();
    await expectText(card("Steps"), /device 1 of 2[^]*Replace the optic[^]*1\. drain\s+done[^]*waiting[^]*spine2/u);
    await expectAccessible("procedure");
    await button("Continue").click();
    await expectStatus("needs attention");
    await expectText(card("Steps"), /on spine1, which is not reverted yet[^]*3\. mtu\s+failed/u);
    await link(`${plan}-2`).click();
    await expectText(page.getByRole("main"), `a step of procedure ${plan}`);

    await page.goto(`audit?subject=${plan}-1`);
    await link(`${plan}-1`).first().waitFor();
    await page.goto(`plans?q=${plan}`);
    await expectText(page.getByRole("table"), new RegExp(`Procedure\\s+${plan}`, "u"));
    expect(await page.locator("tbody tr").count()).toBe(1);
    await page.goto(`plans/${plan}-1`);
    await card("Steps").waitFor();
    await link("Overview").click();
    const alert = page.getByRole("alert").filter({ hasText: "not reverted" });
    await expectText(alert, `step 1 (drain) is not reverted on spine1: procedure ${plan} has stopped`);
    await expectAccessible("unreverted");
    await alert.getByRole("link").click();
    await button("Go back").click();
    await expectStatus("needs attention");
    await expectText(
      card("Activity"),
      /Started by approver1[^]*Partly applied[^]*Continued by approver1[^]*Not applied/u,
    );
    expect([historyOf(first), writesTo(second)]).toEqual([["drained -", "- -"], []]);
  });

  test("a freeze is on the overview, and an admin grants an exception on the page of a plan", async () => {
    const [device] = await site.imported(["frozen1"]);
    const body = { devices: ["frozen1"], until: "+1h", reason: "<b>stocktaking</b>" };
    await apply(await site.planOf(await site.api.post("/freezes", body)));
    const { plan } = await mtuPlan("urgent", ["frozen1"]);
    await page.goto(`plans/${plan}`);
    await button(/^Approve for \w{3} \d\d:\d\d UTC\+5:30, after the freeze$/u).click();
    await expectText(page.locator(".page-header"), /scheduled\s+for \w{3} \d\d:\d\d/u);
    await page.goto("");
    await expectText(card("Coming up"), /<b>stocktaking<\/b>\s+frozen1\s+frozen until/u);
    expect.soft(await pageProblems(page, "overview-busy")).toEqual([]);
    await page.goto(`plans/${plan}`);
    await page.getByLabel("Reason, for the audit log").fill("INC-1");
    await expectAccessible("exception");
    await button("Grant an exception").click();
    await expectStatus("applied");
    await expectText(card("Activity"), /granted by approver1 until .*INC-1/u);
    expect(mtuOn(device)).toBe("9000");
  });

  describe("running history", () => runningTests(() => ({ site, page, apply })));

  // Last: the first user ends the unverified names that the other tests use.
  test("a viewer signs in with a token, gets no buttons, and is signed out by its revocation", async () => {
    await site.imported(["access3"]);
    const { plan } = await mtuPlan("read-only", ["access3"]);
    await site.api.post("/users", { name: "viewer1", roles: ["viewer"] });
    const { id, token } = await site.api.post("/tokens", { user: "viewer1" });
    await page.goto(`plans/${plan}`);
    await button("Sign out").click();
    await page.getByLabel("Personal token").fill(token);
    await expectAccessible("sign-in");
    await button("Sign in").click();
    await expectText(card("Review"), "You need the approver role");
    expect(await page.getByRole("main").getByRole("button").count()).toBe(0);
    await site.api.delete(`/tokens/${id}`);
    await page.getByLabel("Personal token").waitFor();
  });
});
