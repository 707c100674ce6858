/** The overview and the list pages with much data, on a phone and on a desktop. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { APPROVER, AUTHOR, DOCUMENTS, STORED, TENANTS, UNUSUAL } from "../../../support/console/crowded-site.ts";
import { DESKTOP, PHONE, pageProblems } from "../../../support/console/page-check.ts";

let site, page, problems;

const button = (name) => page.getByRole("button", { name, exact: true });
const link = (name, on = page) => on.getByRole("link", { name, exact: true });
const card = (name) => page.getByRole("region", { name, exact: true });
const field = (name) => page.getByLabel(name, { exact: true });
const column = (label, on = page) => on.locator(`td[data-label="${label}"]`);
const stored = (positions) => positions.map((position) => STORED[position].name).sort();
const expectText = (locator, text) => expect.poll(() => locator.innerText()).toMatch(text);
const expectColumn = (label, texts, on) =>
  expect.poll(async () => (await column(label, on).allInnerTexts()).map((text) => text.trim())).toEqual(texts);
const expectFieldError = async (name, text) => {
  await expect.poll(() => field(name).getAttribute("aria-invalid")).toBe("true");
  await expectText(page.locator(`[id="${await field(name).getAttribute("aria-describedby")}"]`), text);
  expect(await page.getByRole("table").count()).toBe(0);
};
const expectLayout = async (name) => expect.soft(await pageProblems(page, name)).toEqual([]);

const MTU = "/interfaces/interface/mtu";
const RULES = [
  {
    name: "minimum-mtu-on-ethernet-ports",
    description: "Every port must carry full Ethernet frames, or path MTU discovery fails for tenant traffic.",
    devices: "role=leaf",
    path: MTU,
    condition: "value >= 1500",
    severity: "error",
    waivers: [
      { devices: STORED[4].name, reason: "Carrier link, replaced under CHG-2030-001177 <b>", expires: "2999-01-31" },
      { devices: STORED[90].name, reason: "Migration of the old tunnel", expires: "2020-01-31" },
    ],
  },
  { name: "tenant-vlans-have-short-names", path: "/vlans/vlan/name", condition: "size(value) < 28" },
  { name: "ntp-server-is-configured", path: "/system/ntp/server", required: true },
].map((rule) => ({ kind: "compliance", devices: "ams-dc1-*", severity: "warning", ...rule }));

export async function putRules(site, approver) {
  const documents = [{ ...DOCUMENTS[1], version: "2" }, ...RULES];
  const { plan, digest } = await site.put(documents.map((each) => JSON.stringify(each)).join("\n---\n"));
  await approver.post(`/plans/${plan}/approve`, { digest });
  expect(await site.waitForPlan(plan)).toMatchObject({ state: "applied" });
}

export function pageTests(world) {
  beforeAll(async () => {
    ({ site, problems } = world);
    page = await world.signIn(site.approver);
  });
  afterAll(() => page?.close());

  test.each(["inbox", "plans", "devices", "services", "revisions"])("case 241: %s breaks no word", async (name) => {
    await page.goto(name);
    await page.getByRole("table").waitFor();
    await expectLayout(name);
  });

  test("the check finds the layout of case 241", async () => {
    await page.evaluate(() => {
      document.querySelector("td .ident").style.width = "3ch";
      document.querySelector("h1").style.minWidth = "500px";
    });
    const found = (await pageProblems(page, "broken")).join("\n");
    expect(found).toMatch(/at 390 px: the page is \d+ px too wide[^]*at 1280 px: broken word: revision/u);
  });

  test("each count on the overview opens the list that it counts", async () => {
    await page.goto("");
    await link(site.longTitle.title, card("Needs you")).waitFor();
    await expectLayout("overview");
    for (const [count, label, names] of [
      ["Drifted 4 devices", "Device", stored(UNUSUAL.drifted)],
      ["Quarantined 1 device", "Device", stored(UNUSUAL.quarantined)],
      [
        "Needs approval 2 changes",
        "Change",
        [site.longTitle, site.manyWarnings].map((each) => expect.stringContaining(`${each.title}\n${each.plan}`)),
      ],
      ["Outdated 3 services", "Service", TENANTS.toSorted()],
      ["Not imported 1 device", "Device", stored(UNUSUAL.notImported)],
      ["Not compliant 2 rules", "Rule", ["minimum-mtu-on-ethernet-ports", "tenant-vlans-have-short-names"]],
    ]) {
      await link(count).click();
      await page.getByRole("heading", { name: "Overview" }).waitFor({ state: "detached" });
      await expectColumn(label, names);
      await page.goBack();
    }
  });

  test("counts that cannot be refreshed are unknown, not zero", async () => {
    await expectText(card("Network"), /\d+ of 200 devices are in sync/u);
    expect(await card("Network").innerText()).not.toMatch(/Inconsistent|Unreachable/u);
    await link("Pools").click();
    await page.route("**/v1/status", (route) => route.abort());
    await link("Overview").click();
    await expectText(card("Network"), "The state of the devices and services is unknown");
    expect(await card("Network").innerText()).not.toMatch(/\d devices?|in sync/u);
    await expectText(page.getByRole("alert").first(), /Cannot load the status\s+The Tenure server does not respond/u);
    await page.unrouteAll();
    expect(problems.splice(0).filter((text) => !text.includes("ERR_FAILED"))).toEqual([]);
  });

  test("on a phone the menu reaches the pages, and filters survive a reload", async () => {
    await page.setViewportSize(PHONE);
    await page.goto("");
    await link("Awaiting me 2").waitFor();
    await button("Menu").click();
    await expectLayout("menu");
    await link("Devices").click();
    await expect.poll(() => button("Menu").getAttribute("aria-expanded")).toBe("false");
    await page.getByRole("searchbox").pressSequentially("site=fra");
    await field("State").selectOption("drift");
    await expectText(page.locator(".page-header"), "2 of 200 devices");
    await page.reload();
    await expectColumn("Device", stored([1, 31]));
    expect(await page.getByRole("searchbox").inputValue()).toBe("site=fra");
    await page.setViewportSize(DESKTOP);
  });

  test("a pool lists the holders of its values", async () => {
    await page.goto("pools");
    await expectColumn("Used", ["3 of 100"]);
    await expectLayout("pools");
    await link("tenant-vlan-identifiers").click();
    await expectColumn("Value", ["100", "101", "102"]);
    expect((await column("Service").allInnerTexts()).sort()).toEqual(TENANTS.toSorted());
    await expectLayout("pool");
    await page.goto("pools/missing");
    await expectText(page.getByRole("alert"), /no pool missing/u);
  });

  test("a definition shows its parameters, instances and versions", async () => {
    await page.goto("definitions");
    await expectColumn("Name", ["tenant-network-attachment"]);
    await expectColumn("Instances", ["0 of the newest, 3 of version 1"]);
    await expectLayout("definitions");
    await link("tenant-network-attachment").click();
    await expectColumn("Service", TENANTS.toSorted());
    await expectColumn("Parameter", ["gateways", "subnet required", "tenant required"]);
    await expectColumn("Instances", ["0", "3"]);
    expect(await link("New service").getAttribute("href")).toBe(
      "/console/services/new?definition=tenant-network-attachment",
    );
    await card("Versions").getByRole("link").click();
    await expectText(page.locator(".page-header"), "version 1");
    await page.getByText("Document", { exact: true }).last().click();
    await expectText(page.locator("pre"), '"version": "1"');
    await expectLayout("definition");
  });

  test("the search box finds a word without a path", async () => {
    await page.goto("search");
    await page.getByLabel("Word, address or prefix").fill("eth1");
    await button("Find").click();
    await expectText(card("In configuration"), "interfaces interface eth1");
    await expectLayout("search-text");
  });

  test("a search starts from an example, names devices that cannot answer, and pages", async () => {
    await page.goto("search");
    await card("Examples").waitFor();
    await expectLayout("search-examples");
    await link("Which MTUs are in use?").click();
    await expectColumn("Value", ["1500", "1400"]);
    await expectText(column("Matches").first(), "594 (398 by default)");
    await page.getByText("1 device could not answer").click();
    await expectColumn("Device", stored(UNUSUAL.notImported), page.locator("details[open]"));
    await expectLayout("search-groups");

    await field("Group by").selectOption("");
    await field("Devices").fill("site=lon");
    await button("Search").click();
    await expectText(card("Results"), "195 matches; 65 devices searched");
    const first = await column("Device", card("Results")).allInnerTexts();
    await expectLayout("search");
    await button("Next").click();
    await expectText(column("Device", card("Results")).first(), first.at(-1));
    await page.reload();
    await button("Previous").click();
    await expectColumn("Device", first, card("Results"));

    await field("Devices").fill("");
    await field("Where (CEL, optional)").fill("value < 1500");
    await page.keyboard.press("Enter");
    await expectColumn("Device", stored(UNUSUAL.mtu), card("Results"));
    await link("interfaces interface eth1 mtu").first().click();
    await expectText(page.locator(".node[aria-current=true]"), "mtu 1400");
  });

  test("a wrong query gets its error beside the field, and no result", async () => {
    await page.goto(`search?path=${MTU}&where=value+>`);
    await expectFieldError("Where (CEL, optional)", "invalid condition");
    await field("Where (CEL, optional)").fill("");
    for (const [name, wrong, error, right] of [
      ["Devices", "rol=leaf", "rol", ""],
      ["Revision or time", "9999", "there is no revision 9999", ""],
      ["Path", "/interfaces/interface/mut", "no selected device has the path"],
    ]) {
      await field(name).fill(wrong);
      await button("Search").click();
      await expectFieldError(name, error);
      if (right !== undefined) await field(name).fill(right);
    }
    await expectLayout("search-error");
  });

  test("compliance shows results, waivers, and who introduced a violation", async () => {
    await page.goto("compliance?running=false");
    await expectText(column("Results").first(), /2 fail\s+1 unknown\s+1 waived\s+194 pass/u);
    await expectLayout("compliance");
    await link("minimum-mtu-on-ethernet-ports").click();
    await expectColumn("Device", [...stored([90, 150]), STORED[4].name], card("Violations"));
    await expectText(column("Violation").last(), /waived until 2999-01-31: Carrier link.* <b>/u);
    await expectColumn("Expires", ["2999-01-31", "2020-01-31 expired"]);
    await expectLayout("rule");
    await field("Result").selectOption("unknown");
    await expectColumn("Device", stored(UNUSUAL.notImported), card("Devices"));

    await page.goto("compliance/tenant-vlans-have-short-names");
    await expectColumn("Owners", [TENANTS[0]]);
    await expectText(column("Introduced"), new RegExp(`p-\\w{8}\\s+by ${AUTHOR}\\s+approved by ${APPROVER}`, "u"));
    await expectLayout("rule-plan");
  });

  test("the audit log filters and pages", async () => {
    for (let count = 0; count < 30; count += 1) await site.refusal(site.api.post(`/services/gone-${count}/pause`));
    await page.goto("audit");
    await expect.poll(() => column("Action").count()).toBe(50);
    const [{ subject }] = (await site.api.get("/audit", { limit: 51 })).slice(50);
    await expectLayout("audit");
    await button("Next").click();
    await expect.poll(() => column("Subject").first().innerText()).toBe(subject ?? "");
    await button("Previous").click();
    await expectText(column("Subject").first(), "gone-29");
    await field("Actor").fill(APPROVER);
    await field("Action").fill("plan.approve");
    await button("Filter").click();
    await expectColumn("Action", ["plan.approve", "plan.approve"]);
    await field("Since").fill("last week");
    await button("Filter").click();
    await expectFieldError("Since", "last week is not a time");
  });
}
