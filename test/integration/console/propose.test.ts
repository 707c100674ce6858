/** Proposing typed lines and restoring a version in Chromium, on simulated IOS switches. */
import { readFileSync } from "node:fs";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { parseConfig } from "../../../simulator/shell/config-lines.ts";
import { ShellSimulator } from "../../../simulator/shell/shell-simulator.ts";
import { FREEZE, calendarText } from "../../support/calendar-site.ts";
import { commandLine } from "../../support/cli/lab.ts";
import { launchChromium, missingChromium, openPage } from "../../support/console/browser.ts";
import { pageProblems } from "../../support/console/page-check.ts";
import { describePeer } from "../../support/peer-suite.ts";
import { LOGIN, startSite } from "../../support/pipeline-site.ts";
import { rawApi } from "../../support/raw-api.ts";

const CONFIG = "vlan 10\n name users\ninterface Vlan10\n description old\nline vty 0 4\n transport input ssh\n";
const MARKUP = "<img src=x onerror=alert(1)>";

let site, browser, page, approver;
const shells = {};
const problems = [];

const button = (name) => page.getByRole("button", { name, exact: true });
const link = (name, within = "main") => page.getByRole(within).getByRole("link", { name, exact: true });
const card = (name) => page.getByRole("region", { name, exact: true });
const field = (name) => page.getByLabel(name, { exact: true });
const editor = () => page.getByRole("textbox", { name: "Configuration lines" });
const lines = () => page.locator(".cm-line").allTextContents();
const storage = () => page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }]));
const expectText = (locator, text) => expect.poll(() => locator.innerText()).toMatch(text);
const expectLayout = async (name) => expect.soft(await pageProblems(page, name)).toEqual([]);

async function paste(text, into = editor()) {
  await into.press("ControlOrMeta+a");
  await into.evaluate((element, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", pasted);
    element.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}

async function submit() {
  await button("Submit for approval").click();
  await page.waitForURL("**/plans/*");
  return site.plan(new URL(page.url()).pathname.split("/").at(-1));
}

async function apply({ plan, digest }) {
  await approver.post(`/plans/${plan}/approve`, { digest });
  expect(await site.waitForPlan(plan)).toMatchObject({ state: "applied" });
}

async function addSwitch(name, place, config) {
  const shell = await ShellSimulator.start({ platform: "ios", config, user: LOGIN });
  site.atEnd(() => shell.stop());
  shells[name] = shell;
  const options = `--provider cli --provider-option writeUntested=true --label site=${place}`;
  await commandLine(site).add(name, shell.port, { username: LOGIN.name, password: LOGIN.password }, options);
}

async function signIn(user) {
  const { token } = await site.api.post("/tokens", { user });
  await page.getByLabel("Personal token").fill(token);
  await button("Sign in").click();
  await button("Sign out").waitFor();
}

describePeer("proposing a change", missingChromium, () => {
  beforeAll(async () => {
    site = await startSite({ actor: "operator1", skipsPauses: true });
    approver = rawApi({ dataFolder: site.folder, actor: "approver1" });
    for (const [name, place] of Object.entries({ sw1: "ams", sw2: "ams", sw3: "fra", sw4: "fra" }))
      await addSwitch(name, place, CONFIG);
    browser = await launchChromium();
    page = await openPage(browser, (await site.api.post("/session/codes")).url, problems);
    await button("Sign out").waitFor();
  });
  afterEach(() => expect(problems.splice(0)).toEqual([]));
  afterAll(async () => {
    await browser?.close();
    await site?.stop();
  });

  test("lines for selected devices are corrected at their error, checked and submitted", async () => {
    const before = shells.sw1.device.text();
    await page.goto("devices");
    await field("Select sw1").check();
    await field("Select sw2").check();
    await expectLayout("propose-selection");
    await link("Propose a change").click();
    await expectText(card("Configuration"), /2 devices: sw1, sw2[^]*lines of configuration mode/u);
    await paste("vlan 10\n nmae guests");
    await editor().press("Tab");
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await expectText(page.getByRole("alert"), /Line 2[^]*nmae/u);
    expect(await page.locator(".cm-lintRange-error").allTextContents()).toEqual([" nmae guests"]);
    await expectLayout("propose-errors");

    await button("Line 2").press("Enter");
    await page.keyboard.press("Shift+Home");
    await page.keyboard.type("name users");
    await button("Check").click();
    await expectText(card("Changes"), "These lines change nothing.");
    expect(await button("Submit for approval").isEnabled()).toBe(false);

    await paste("interface Vlan10\n description first");
    await button("Check").click();
    await expectText(card("Changes"), "first");
    await paste(`interface Vlan10\n description ${MARKUP}\nno vlan 99`);
    await expectText(card("Changes"), "out of date");
    expect(await button("Submit for approval").isEnabled()).toBe(false);
    await button("Check").click();
    await expectText(card("Changes"), MARKUP);
    await expectText(page.getByRole("main"), /line 3: /u);
    expect(await site.api.get("/plans")).toEqual([]);

    await field("Title").fill(MARKUP);
    await field("Ticket").fill("CHG-1042");
    await field("End (UTC)").fill("soon");
    await button("Submit for approval").click();
    await expectText(card("Request").getByRole("alert"), "soon is not a time");
    await expectLayout("propose-checked");
    await field("End (UTC)").fill("+2h");
    const plan = await submit();
    expect(plan).toMatchObject({ title: MARKUP, comment: "CHG-1042", requestedWindow: { until: expect.any(String) } });
    expect(await storage()).not.toContain("Vlan10");
    await apply(plan);
    const after = before.replace("description old", `description ${MARKUP}`);
    expect(Object.values(shells).map(({ device }) => device.text())).toEqual([after, after, before, before]);
  });

  test("a version is restored from the list of versions", async () => {
    const { device } = shells.sw3;
    device.running = parseConfig(device.fullText().replace("name users", "name guests"));
    await site.drift(["sw3"]);
    await page.goto("devices/sw3?view=versions");
    await link("Restore version 1").waitFor();
    await expectLayout("restore-versions");
    await link("Restore version 1").click();
    await expectText(card("Changes"), /guests.*users/u);
    await field("Ticket").fill("INC-7");
    await expectLayout("restore");
    const plan = await submit();
    expect(plan.comment).toBe("INC-7");
    await apply(plan);
    expect(device.fullText().match(/name (?:users|guests)/gu)).toEqual(["name users"]);
  });

  test("the reports show these changes for chosen devices, and lead to the compliance report", async () => {
    await link("Reports", "navigation").click();
    await expectText(card("Change report"), /INC-7[^]*CHG-1042/u);
    await expectLayout("reports");
    await field("Devices").fill("site=ams");
    await button("Show").click();
    await expectText(card("Change report"), "on site=ams: 1 applied");
    await expectText(card("Change report"), MARKUP);
    const saved = async (name) => {
      const [file] = await Promise.all([page.waitForEvent("download"), button(name).click()]);
      return readFileSync(await file.path(), "utf8");
    };
    expect((await saved("Download CSV")).match(/CHG-1042|INC-7/gu)).toEqual(["CHG-1042"]);
    await link("Compliance report").click();
    await page.getByRole("heading", { name: "Compliance", exact: true }).waitFor();
    expect(await saved("Download HTML")).toMatch(/<h1>Compliance report[^]*site=ams/u);
  });

  test("each refusal that an option lifts offers that option", async () => {
    const option = (name) => page.getByRole("checkbox", { name });
    const { device } = shells.sw3;
    device.running = parseConfig(device.fullText().replace("name users", "name guests"));
    await shells.sw4.stop();
    await page.goto("devices/sw3");
    await link("Propose a change").click();
    await expectText(card("Configuration"), "1 device: sw3");
    await field("Devices").fill("site=fra");
    await paste("line vty 0 4\n transport input none\nexample one");
    await button("Check").click();
    for (const name of ["does not know", "on its own", "management access", "undo the drift"])
      await option(name).check();
    await expectText(card("Changes"), /guests.*users/u);
    await expectLayout("propose-options");
    expect(await submit()).toMatchObject({ policy: "per-device", devices: ["sw3", "sw4"], state: "waiting" });
  });

  test("a draft survives a reload without its secret, and cannot be sent until that is entered again", async () => {
    await link("Propose a change", "navigation").click();
    await field("Devices").fill("sw1");
    await paste("vlan 30\nsnmp-server community wren RO");
    await field("Ticket").fill("CHG-1043");
    expect(await storage()).not.toContain("wren");
    await page.reload();
    await expect.poll(lines).toEqual(["vlan 30", "snmp-server community __SECRET_OMITTED__"]);
    expect(await field("Ticket").inputValue()).toBe("CHG-1043");
    await expectText(page.getByRole("alert"), /without its secrets\s+Line 2/u);
    expect([await button("Check").isEnabled(), await button("Submit for approval").isEnabled()]).toEqual([
      false,
      false,
    ]);
    await expectLayout("propose-draft");
    await paste("vlan 30\nsnmp-server community wren RO");
    await button("Check").click();
    await expectText(card("Changes"), "vlan 30");

    await page.goto("propose?devices=sw2");
    await expectText(page.getByRole("main"), "You wrote it for sw1.");
    await button("Discard draft").click();
    await expect.poll(lines).toEqual([""]);
    expect(await storage()).not.toContain("vlan 30");
  });

  test("each end of a link gets its own lines, with its own errors and without secrets in the draft", async () => {
    const text = (number) => page.getByRole("group", { name: `Text ${number}`, exact: true });
    const box = (number) => text(number).getByRole("textbox", { name: "Configuration lines" });
    const address = (host) => `interface Vlan10\n ip address 192.0.2.${host} 255.255.255.252`;
    await page.goto("propose?devices=sw1");
    await paste(address(1));
    await button("Add lines for other devices").click();
    await expectText(card("Configuration"), "Choose the devices of text 2 first.");
    await page.keyboard.type("site=ams");
    await expectText(text(2), "there is one above for sw1");
    await text(2).getByLabel("Devices").fill("sw3");
    await button("Add lines for other devices").click();
    await page.keyboard.type("sw2");
    await paste("vlan 70", box(2));
    await paste(`${address(2)}\nsnmp-server community wren RO`, box(3));
    await expect.poll(storage).toContain("192.0.2.2");
    expect(await storage()).not.toContain("wren");

    await page.reload();
    await expectText(text(3).getByRole("alert"), /without its secrets\s+Line 3/u);
    expect(await button("Check").isEnabled()).toBe(false);
    await button("Remove text 2").click();
    await paste(`${address(2)}\nvlan 9999`, box(2));
    await button("Check").click();
    await expectText(text(2).getByRole("alert"), /Line 3\s+on sw2: /u);
    expect(await page.getByRole("alert").count()).toBe(1);
    expect(await page.locator(".cm-lintRange-error").allTextContents()).toEqual(["vlan 9999"]);
    await expectLayout("propose-two-errors");

    await paste(address(2), box(2));
    await button("Check").click();
    await expectText(card("Changes"), /sw1[^]*192\.0\.2\.1 [^]*sw2[^]*192\.0\.2\.2 /u);
    await expectLayout("propose-two-checked");
    const plan = await submit();
    expect(plan).toMatchObject({ policy: "all-or-nothing", devices: ["sw1", "sw2"] });
    await apply(plan);
    const hosts = [shells.sw1, shells.sw2].map(({ device }) => device.text().match(/192\.0\.2\.\d+/gu));
    expect(hosts).toEqual([["192.0.2.1"], ["192.0.2.2"]]);
  });

  test("a tick box states the loss for which a plan was refused", async () => {
    const port = "interface GigabitEthernet0/1";
    for (const host of [1, 2]) {
      const routed = `${port}\n no switchport\n ip address 10.0.0.${host} 255.255.255.252\n ip ospf 1 area 0`;
      await addSwitch(`r${host}`, "lon", `archive\n path flash:backup\nip routing\n${routed}\nrouter ospf 1\n`);
    }
    const neighbor = "192.0.2.2   1   FULL/DR   00:00:35   10.0.0.2   GigabitEthernet0/1\n";
    shells.r1.fault = (line, run) => (line === "show ip ospf neighbor" ? neighbor : run());
    await page.goto("propose?devices=r1");
    await paste(`${port}\n ip ospf 1 area 1`);
    await button("Check").click();
    await expectText(page.getByRole("alert"), "would have OSPF area 0.0.0.1");
    await page.getByRole("checkbox", { name: "The loss of r1:GigabitEthernet0/1 is intended" }).check();
    await expectText(card("Changes"), "area 1");
    await submit();
    await expectText(page.getByRole("main"), "Expected loss: r1:GigabitEthernet0/1");
  });

  test("a check shows when a calendar lets the change run", async () => {
    await apply(await site.put(calendarText("sw2", { freezes: FREEZE.freezes })));
    await page.goto("propose?devices=sw2");
    await paste("vlan 60");
    await button("Check").click();
    await expectText(card("Changes"), /sw2: from .*2090.*\(calendar sw2; freeze: audit\)/u);
    await submit();
  });

  // Last: the first user ends the unverified names that the other tests use.
  test("each user is offered only their devices, and never sees another's draft", async () => {
    await site.api.post("/users", { name: "viewer1", roles: ["viewer"] });
    const scopedRoles = [{ role: "operator", selector: "site=ams" }];
    await site.api.post("/users", { name: "ams1", roles: ["viewer"], scopedRoles });
    await page.context().clearCookies();
    await page.goto("propose?devices=sw1,sw3");
    await signIn("ams1");
    await expectText(card("Configuration"), "You do not have the operator role on sw3.");
    await paste("vlan 40");
    await expect.poll(storage).toContain("vlan 40");
    await page.goto("devices");
    expect([await field("Select sw1").isEnabled(), await field("Select sw3").isEnabled()]).toEqual([true, false]);
    await page.goto("devices/sw3/restore/1");
    await expectText(page.getByRole("main"), "You need the operator role on this device");
    await button("Sign out").click();
    await page.getByLabel("Personal token").waitFor();
    expect(await storage()).not.toContain("vlan 40");

    await page.goto("propose");
    await signIn("ams1");
    await paste("vlan 50");
    await expect.poll(storage).toContain("vlan 50");
    await page.context().clearCookies();
    await page.reload();
    await signIn("viewer1");
    await expectText(page.getByRole("main"), "You need the operator role");
    expect(await storage()).not.toContain("vlan 50");
    await page.goto("devices/sw1?view=versions");
    await link("version 1").waitFor();
    expect(await page.getByRole("link", { name: /Propose|Restore/u }).count()).toBe(0);
  });
});
