/** The table of ports and its form in Chromium, on adopted IOS switches. */
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { launchChromium, missingChromium, openPage } from "../../support/console/browser.ts";
import { pageProblems } from "../../support/console/page-check.ts";
import { describePeer } from "../../support/peer-suite.ts";
import { type Site, startSite } from "../../support/pipeline-site.ts";
import { PORTS, PortNetwork } from "../../support/ports/port-network.ts";
import { type RawApi, rawApi } from "../../support/raw-api.ts";

const { desk: DESK, uplink: UPLINK } = PORTS.ios;
const NEXT_DESK = "GigabitEthernet1/0/3";
const MARKUP = "<img src=x onerror=alert(1)>";

let site: Site;
let network: PortNetwork;
let browser: Browser;
let page: Page;
const problems: string[] = [];

const button = (name: string): Locator => page.getByRole("button", { name, exact: true });
const field = (name: string): Locator => page.getByLabel(name, { exact: true });
const row = (port: string): Locator => page.getByRole("row").filter({ hasText: port });
const expectText = (locator: Locator, text: RegExp | string) => expect.poll(() => locator.innerText()).toMatch(text);

async function signIn(api: RawApi): Promise<Page> {
  const opened = await openPage(browser, (await api.post<{ url: string }>("/session/codes")).url, problems);
  await opened.getByRole("button", { name: "Sign out" }).waitFor();
  return opened;
}

/** Gives the lines that the device loses and gains. */
async function submitAndApply(device: string): Promise<string[]> {
  const before = network.running(device).split("\n");
  await button("Submit for approval").click();
  await page.waitForURL(/\/(?:plans|changes)\/p-/u);
  const plan = await site.plan(/p-\w+$/u.exec(new URL(page.url()).pathname)![0]);
  expect(await site.apply(plan)).toMatchObject({ state: "applied" });
  const after = network.running(device).split("\n");
  return [
    ...before.filter((line) => !after.includes(line)).map((line) => `-${line}`),
    ...after.filter((line) => !before.includes(line)).map((line) => `+${line}`),
  ];
}

describePeer("ports in the console", missingChromium, () => {
  beforeAll(async () => {
    site = await startSite({ skipsPauses: true });
    network = await PortNetwork.adopted(site, "sw", "ios", "--share-ports");
    browser = await launchChromium();
    page = await signIn(site.api);
  });
  afterEach(() => expect(problems.splice(0)).toEqual([]));
  afterAll(async () => {
    await browser?.close();
    await site?.stop();
  });

  test("an adopted port moves to another VLAN, and markup in its description stays text", async () => {
    const other = network.running("sw2");
    await page.goto("devices/sw1");
    await page.getByRole("link", { name: "Ports", exact: true }).click();
    await expectText(row(DESK), /desks sw\s+access 10 office-sw\s+enabled/u);
    await expectText(row("GigabitEthernet1/0/4"), /template[^]*unknown[^]*Propose a change/u);
    await button(`Edit ${DESK}`).click();
    await field("Access VLAN").selectOption({ label: "30 printers-sw" });
    await field("Description").fill(MARKUP);
    await field("Ticket").fill("CHG-7");
    expect(await pageProblems(page, "port-form")).toEqual([]);
    expect(await submitAndApply("sw1")).toEqual([
      `-interface ${DESK} > description desks sw`,
      `-interface ${DESK} > switchport access vlan 10`,
      `+interface ${DESK} > description ${MARKUP}`,
      `+interface ${DESK} > switchport access vlan 30`,
    ]);
    expect(network.running("sw2")).toBe(other);
    await page.goto("devices/sw1?view=ports");
    await expectText(row(DESK), MARKUP);
  });

  test("several ports change only in the touched field", async () => {
    await page.goto("devices/sw1?view=ports");
    await field("Filter ports").fill("access");
    await page.getByLabel("Select all 2").check();
    await button("Edit 2 ports").click();
    await field("State").selectOption({ label: "Shut down" });
    expect(await pageProblems(page, "ports-form")).toEqual([]);
    expect(await submitAndApply("sw1")).toEqual([
      `+interface ${DESK} > shutdown`,
      `+interface ${NEXT_DESK} > shutdown`,
    ]);
  });

  test("a refusal returns to the filled form, and a concurrent edit is kept", async () => {
    await page.goto("devices/sw2?view=ports");
    await button(`Edit ${UPLINK}`).click();
    await field("Trunk VLANs").fill("10, 5000");
    await field("Title").fill("Less on the uplink");
    await button("Submit for approval").click();
    await expectText(page.getByRole("alert"), "invalid VLANs: 10, 5000");
    expect(await pageProblems(page, "trunk-form")).toEqual([]);
    await network.edit("sw2", UPLINK, { description: "by a colleague" });
    await field("Trunk VLANs").fill("10");
    await field("VLANs of the device").selectOption({ label: "30 printers-sw" });
    await button("Submit for approval").click();
    await button("Load the present values").click();
    await expect.poll(() => field("Description").inputValue()).toBe("by a colleague");
    expect(await field("Title").inputValue()).toBe("Less on the uplink");
    expect(await submitAndApply("sw2")).toEqual([
      `-interface ${UPLINK} > switchport trunk allowed vlan 10,20,30`,
      `+interface ${UPLINK} > switchport trunk allowed vlan 10,30`,
    ]);
  });

  test("drift is shown beside the desired value, and link state only after a read", async () => {
    network.type("sw2", `interface ${DESK}`, "switchport access vlan 20");
    await site.drift(["sw2"]);
    await page.goto("devices/sw2?view=ports");
    await expectText(row(DESK), /differs[^]*access 10[^]*On the device: access 20/u);
    expect(await page.getByRole("columnheader", { name: "Link" }).count()).toBe(0);
    await button("Read link state").click();
    await expectText(page.getByRole("main"), "Link state was read at");
    await expectText(row(UPLINK), /enabled\s+up/u);
    expect(await pageProblems(page, "ports")).toEqual([]);
  });

  test("a device without ports points to a proposal, and an operator of another device is offered no edit", async () => {
    await site.imported(["plain"]);
    await page.goto("devices/plain?view=ports");
    const link = page.getByRole("region", { name: "Ports" }).getByRole("link", { name: "Propose a change" });
    expect(await link.getAttribute("href")).toBe("/console/propose?devices=plain");

    await site.api.post("/users", { name: "admin1", roles: ["admin"] });
    await site.api.post("/users", {
      name: "local",
      roles: ["viewer"],
      scopedRoles: [{ role: "operator", selector: "sw1" }],
    });
    const { token } = await site.api.post<{ token: string }>("/tokens", { user: "local" });
    page = await signIn(rawApi({ dataFolder: site.folder, actor: "local", token }));
    await page.goto("devices/sw1?view=ports");
    await button(`Edit ${DESK}`).waitFor();
    await page.goto("devices/sw2?view=ports");
    await row(DESK).waitFor();
    expect(await page.getByRole("button", { name: /^Edit|link state/u }).count()).toBe(0);
    expect(await page.getByRole("checkbox").count()).toBe(0);
  });
});
