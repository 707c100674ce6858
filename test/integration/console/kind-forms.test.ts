/** The forms of built-in kinds in Chromium, on adopted IOS switches. */
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { CORE_KINDS } from "../../../resources/kinds.ts";
import { launchChromium, missingChromium, openPage } from "../../support/console/browser.ts";
import { pageProblems } from "../../support/console/page-check.ts";
import { describePeer } from "../../support/peer-suite.ts";
import { type Site, startSite } from "../../support/pipeline-site.ts";
import { PortNetwork } from "../../support/ports/port-network.ts";

let site: Site;
let network: PortNetwork;
let browser: Browser;
let page: Page;
const problems: string[] = [];

const button = (name: string): Locator => page.getByRole("button", { name, exact: true });
const link = (name: string): Locator => page.getByRole("main").getByRole("link", { name, exact: true });
const field = (name: string): Locator => page.getByLabel(name, { exact: true });
const expectAlert = (text: RegExp) => expect.poll(() => page.getByRole("alert").innerText()).toMatch(text);
const lines = (): string[] =>
  network.devices.flatMap((device) => network.running(device).replaceAll(/^/gmu, `${device} `).split("\n"));

/** Gives the lines that the devices lose and gain. */
async function submitAndApply({ isBehind = true } = {}): Promise<string[]> {
  const before = lines();
  await button("Submit for approval").click();
  await page.waitForURL(/\/plans\/p-/u);
  const plan = await site.plan(/p-\w+$/u.exec(new URL(page.url()).pathname)![0]);
  expect(plan.leavesBehind, "whether Git will be behind").toEqual(isBehind ? [network.origin] : undefined);
  expect(await site.apply(plan)).toMatchObject({ state: "applied" });
  const after = lines();
  return [
    ...before.filter((line) => !after.includes(line)).map((line) => `-${line}`),
    ...after.filter((line) => !before.includes(line)).map((line) => `+${line}`),
  ];
}

async function expectSettled(): Promise<void> {
  expect((await network.putFiles()).operations).toBe(0);
  expect(await network.pull()).toEqual([]);
}

describePeer("forms of built-in kinds", missingChromium, () => {
  beforeAll(async () => {
    site = await startSite({ skipsPauses: true });
    network = await PortNetwork.adopted(site, "kf", "ios");
    browser = await launchChromium();
    page = await openPage(browser, (await site.api.post<{ url: string }>("/session/codes")).url, problems);
    await button("Sign out").waitFor();
  });
  afterEach(() => expect(problems.splice(0)).toEqual([]));
  afterAll(async () => {
    await browser?.close();
    await site?.stop();
  });

  test("an edit changes the adopted service, and the pull one line", async () => {
    await page.goto("devices/kf1?view=services");
    await link("vlan-20").click();
    await link("Edit").click();
    await field("Name").fill("phones");
    await field("Ticket").fill("CHG-8");
    expect(await pageProblems(page, "kind-edit")).toEqual([]);
    expect(await submitAndApply()).toEqual([
      "-kf1 vlan 20 > name voice-kf",
      "-kf2 vlan 20 > name voice-kf",
      "+kf1 vlan 20 > name phones",
      "+kf2 vlan 20 > name phones",
    ]);
    expect(await network.pull()).toEqual(["-  name: voice-kf", "+  name: phones"]);
    await expectSettled();
  });

  test("a new service is refused for an object that has one, and is otherwise pulled into the files", async () => {
    await page.goto("devices/kf1?view=services");
    await link("New service").click();
    expect(await pageProblems(page, "kind-choice")).toEqual([]);
    await link("VLAN").click();
    await field("ID").fill("10");
    await field("Name").fill("rival");
    await button("Submit for approval").click();
    await expectAlert(/VLAN 10 on kf1 already belongs to service vlan-10/u);

    await field("ID").fill("40");
    await field("Name").fill("cameras");
    expect(await submitAndApply()).toEqual(["+kf1 vlan 40", "+kf1 vlan 40 > name cameras"]);
    expect((await network.putFiles()).operations, "a put of the old files").toBe(0);
    expect(await network.pull()).toEqual(expect.arrayContaining(["+name: vlan-40-kf1", "+targets: [kf1]"]));
    await expectSettled();
  });

  test("a list takes entries, and the server's error stands at its field", async () => {
    await page.goto("services/new?definition=Syslog&devices=kf2");
    await button("Add entry: servers").click();
    await field("Address").fill("192.0.2.300");
    await button("Submit for approval").click();
    await expect.poll(() => field("Address").getAttribute("aria-invalid")).toBe("true");
    expect(await pageProblems(page, "kind-list")).toEqual([]);
    await field("Address").fill("192.0.2.30");
    expect(await submitAndApply()).toEqual(["+kf2 logging host 192.0.2.30"]);
  });

  test("the files of a pull do not undo a later edit, and an edit can be repeated after its revert", async () => {
    const rename = async (name: string): Promise<string[]> => {
      await page.goto("services/vlan-30/edit");
      await field("Name").fill(name);
      return submitAndApply();
    };
    await rename("first");
    await network.pull();
    const lines = await rename("second");
    await network.apply("plan", "revert", /p-\w+$/u.exec(new URL(page.url()).pathname)![0]);
    expect(await rename("second")).toEqual(lines);
    expect((await network.putFiles()).operations).toBe(0);
    expect(await network.pull()).toEqual(["-  name: first", "+  name: second"]);
    await expectSettled();
  });

  test("an edit keeps an override until the service's values are restored, and a service can be removed", async () => {
    const edit = { kind: "load", file: { name: "paste", text: "vlan 40\n name pasted\n" } };
    const body = { devices: ["kf1"], edit, mode: "plan" };
    const paste = await site.planOf(await site.api.post("/edits", body));
    await page.goto(`plans/${paste.plan}`);
    await page.getByText("Overrides the values of service vlan-40-kf1.").waitFor();
    expect(await page.getByRole("main").innerText()).not.toContain("breaks");
    await site.apply(paste);
    await page.goto("services/vlan-40-kf1/edit");
    await field("Devices").fill("kf1\nkf2");
    expect(await submitAndApply()).toEqual(["+kf2 vlan 40", "+kf2 vlan 40 > name cameras"]);

    await page.goto("services/vlan-40-kf1");
    await button("Restore its values…").click();
    expect(await pageProblems(page, "service-refresh")).toEqual([]);
    expect(await submitAndApply({ isBehind: false })).toEqual([
      "-kf1 vlan 40 > name pasted",
      "+kf1 vlan 40 > name cameras",
    ]);

    await page.goto("services/vlan-40-kf1");
    await button("Remove…").click();
    expect(await submitAndApply()).toEqual(
      ["kf1", "kf2"].flatMap((device) => [`-${device} vlan 40`, `-${device} vlan 40 > name cameras`]),
    );
  });

  test("a device's configuration can be saved", async () => {
    await page.goto("devices/kf1");
    await button("Save as startup configuration").click();
    await page.getByText("Saved.").waitFor();
    expect(await pageProblems(page, "device-saved")).toEqual([]);
  });

  test("every kind has a form with fields", async () => {
    await page.goto("services/new");
    for (const kind of Object.keys(CORE_KINDS)) {
      await link(kind).click();
      await page.locator('[id^="field/parameters/"]').first().waitFor();
      expect(await page.locator("main").innerText(), kind).not.toMatch(/List of \{|Unsupported field/u);
      await page.goBack();
    }
  });
});
