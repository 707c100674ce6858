/** Two colleagues who have only the browser, on adopted IOS switches. The devices judge the result. */
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { timestampText } from "../../../plan/text/time-text.ts";
import { launchChromium, missingChromium, openPage } from "../../support/console/browser.ts";
import { pageProblems } from "../../support/console/page-check.ts";
import { describePeer } from "../../support/peer-suite.ts";
import { startSite } from "../../support/pipeline-site.ts";
import { PORTS, PortNetwork } from "../../support/ports/port-network.ts";
import { rawApi } from "../../support/raw-api.ts";

const { desk: DESK } = PORTS.ios;
const MARKUP = "<img src=x onerror=alert(1)>";
const START_DELAY_MS = 20_000;

let site, browser, east, west;
const pages = {};
const problems = [];

const button = (page, name) => page.getByRole("button", { name, exact: true });
const field = (page, name) => page.getByLabel(name, { exact: true });
const link = (page, name) => page.getByRole("link", { name, exact: true });
const expectText = (locator, text) => expect.poll(() => locator.innerText()).toMatch(text);

const configurations = () =>
  [east, west].flatMap((network) =>
    network.devices.flatMap((device) =>
      network
        .running(device)
        .split("\n")
        .map((line) => `${device}: ${line}`),
    ),
  );

async function signIn(name, roles) {
  await site.api.post("/users", { name, ...roles });
  const { token } = await site.api.post("/tokens", { user: name });
  const { url } = await rawApi({ dataFolder: site.folder, actor: name, token }).post("/session/codes");
  pages[name] = await openPage(browser, url, problems);
  await button(pages[name], "Sign out").waitFor();
}

async function submit(page, title) {
  await field(page, "Title").fill(title);
  await field(page, "Ticket").fill(`CHG-7 ${MARKUP}`);
  await button(page, "Submit for approval").click();
  await page.waitForURL("**/plans/*");
  return new URL(page.url()).pathname.split("/").at(-1);
}

async function approveForWindow(page, title) {
  await page.goto("");
  await link(page.getByRole("region", { name: "Needs you" }), title).click();
  await expectText(page.locator(".page-header"), `CHG-7 ${MARKUP}`);
  await page.getByText("Set a window").click();
  const start = timestampText(Date.now() + START_DELAY_MS);
  await field(page, "Start (UTC)").fill(start);
  await button(page, /^Approve for \d/u).click();
  await expectText(page.locator(".page-header").getByRole("status"), /^(?:scheduled|applying|applied)/u);
  return Date.parse(start);
}

async function expectAppliedFrom(plan, start) {
  await expect.poll(async () => (await site.plan(plan)).change.status).toBe("applied");
  const { runs } = (await site.plan(plan)).change;
  expect(Date.parse(runs.at(-1).started)).toBeGreaterThanOrEqual(start);
}

describePeer("a day in the console", missingChromium, () => {
  beforeAll(async () => {
    site = await startSite({ skipsPauses: true });
    east = await PortNetwork.adopted(site, "east", "ios");
    west = await PortNetwork.imported(site, "west", "ios");
    browser = await launchChromium();
    await site.api.post("/users", { name: "admin1", roles: ["admin"] });
    await signIn("operator1", { roles: ["operator"] });
    await signIn("approver1", { roles: ["approver"] });
    await signIn("viewer1", { roles: ["viewer"] });
    await signIn("local1", { roles: ["viewer"], scopedRoles: [{ role: "operator", selector: "net=west" }] });
  });
  afterEach(() => expect(problems.splice(0)).toEqual([]));
  afterAll(async () => {
    await browser?.close();
    await site?.stop();
  });

  test("the first page loads no editor, table or date picker", async () => {
    const page = pages.viewer1;
    const loaded = await page.evaluate(() => {
      const assets = performance.getEntriesByType("resource").filter(({ name }) => name.includes("/assets/"));
      return Promise.all(assets.map(async ({ name }) => (await fetch(name)).text()));
    });
    expect(loaded.join()).toContain("Needs you");
    expect(loaded.join().match(/cm-editor|rowSelectionFeature|rdp-/gu)).toBeNull();
  });

  test("the date picker changes the day of a typed time, and keeps its time of day", async () => {
    const page = pages.operator1;
    await link(page, "Propose a change").click();
    await field(page, "Start (UTC)").fill("2060-03-10 21:30");
    await button(page, "Pick a date for start").click();
    await button(page, / 27 March 2060/u).click();
    expect(await pageProblems(page, "date-picker")).toEqual([]);
    await button(page, "Done").click();
    expect(await field(page, "Start (UTC)").inputValue()).toBe("2060-03-27 21:30");
    await field(page, "Start (UTC)").fill("");
  });

  test("one user changes a port and pastes lines for three switches, and another approves them for a window", async () => {
    const { operator1: author, approver1: approver } = pages;
    const before = configurations();
    await link(author, "Devices").click();
    await author.getByRole("heading", { name: "Devices", exact: true }).waitFor();
    await link(author, "east1").click();
    await link(author, "Ports").click();
    await button(author, `Edit ${DESK}`).click();
    await field(author, "Access VLAN").selectOption({ label: "30 printers-east" });
    await field(author, "Description").fill(MARKUP);
    const port = await submit(author, `Move a desk ${MARKUP}`);

    await link(author, "Devices").click();
    for (const device of ["east2", "west1", "west2"]) await field(author, `Select ${device}`).check();
    await link(author.getByRole("main"), "Propose a change").click();
    await author.getByRole("textbox", { name: "Configuration lines" }).fill("vlan 40\n name guests");
    await button(author, "Check").click();
    await expectText(author.getByRole("region", { name: "Changes" }), "guests");
    const lines = await submit(author, "Add the guest VLAN");
    expect(await author.getByRole("button", { name: "Approve" }).count()).toBe(0);

    const portStart = await approveForWindow(approver, `Move a desk ${MARKUP}`);
    expect(await approver.locator("img").count()).toBe(0);
    const linesStart = await approveForWindow(approver, "Add the guest VLAN");
    await expectAppliedFrom(port, portStart);
    await expectAppliedFrom(lines, linesStart);

    const after = configurations();
    expect(before.filter((line) => !after.includes(line))).toEqual([
      `east1: interface ${DESK} > description desks east`,
      `east1: interface ${DESK} > switchport access vlan 10`,
    ]);
    expect(after.filter((line) => !before.includes(line))).toEqual([
      `east1: interface ${DESK} > description ${MARKUP}`,
      `east1: interface ${DESK} > switchport access vlan 30`,
      ...["east2", "west1", "west2"].flatMap((name) => [`${name}: vlan 40`, `${name}: vlan 40 > name guests`]),
    ]);
  });

  test("a viewer is offered no change, and a scoped operator only changes of their devices", async () => {
    const offers = async (page, device) => {
      await page.goto(`devices/${device}?view=ports`);
      await page.getByRole("row").filter({ hasText: DESK }).waitFor();
      const main = page.getByRole("main");
      return (await button(main, `Edit ${DESK}`).count()) + (await link(main, "Propose a change").count()) > 0;
    };
    expect(await offers(pages.viewer1, "west1")).toBe(false);
    expect(await link(pages.viewer1, "Propose a change").count()).toBe(0);
    expect(await offers(pages.local1, "east1")).toBe(false);
    expect(await offers(pages.local1, "west1")).toBe(true);
    await pages.local1.goto("services/vlan-10/edit");
    await pages.local1.getByText("You need the operator role on all devices").waitFor();
    await pages.local1.goto("devices");
    expect(await field(pages.local1, "Select west1").isEnabled()).toBe(true);
    expect(await field(pages.local1, "Select east1").isEnabled()).toBe(false);
    expect(await link(pages.local1, "Add a device").count()).toBe(0);
  });
});
