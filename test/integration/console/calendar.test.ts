/** The calendar and the form for a new device, in Chromium. The team is in Berlin, and the browser in New York. */
import { afterAll, afterEach, beforeAll, expect, test, vi } from "vitest";
import { ShellSimulator } from "../../../simulator/shell/shell-simulator.ts";
import { calendarText, weekly } from "../../support/calendar-site.ts";
import { launchChromium, missingChromium, openPage } from "../../support/console/browser.ts";
import { DESKTOP, PHONE, pageProblems } from "../../support/console/page-check.ts";
import { countedUser } from "../../support/counted-logins.ts";
import { describePeer } from "../../support/peer-suite.ts";
import { LOGIN, mtuOn, mtuPath, startSite, writesTo } from "../../support/pipeline-site.ts";

let site;
let browser;
let page;
const problems = [];

const button = (name, on = page) => on.getByRole("button", { name, exact: true });
const link = (name, on = page) => on.getByRole("link", { name, exact: true });
const card = (name, on = page) => on.getByRole("region", { name, exact: true });
const field = (name) => page.getByLabel(name, { exact: true });
const dayCell = (name) => page.getByRole("cell").filter({ has: button(name) });
const expectText = (locator, text) => expect.poll(() => locator.innerText()).toMatch(text);
const expectSound = async (name) => expect.soft(await pageProblems(page, name)).toEqual([]);

async function change(device, options = {}) {
  const edit = { kind: "set", path: mtuPath(), value: "9000" };
  return site.planOf(await site.api.post("/edits", { devices: [device], edit, mode: "plan", ...options }));
}

async function applyOpenedPlan() {
  await page.waitForURL("**/plans/*");
  const plan = await site.plan(page.url().split("/").at(-1));
  expect(await site.apply(plan)).toMatchObject({ state: "applied" });
}

async function enterDevice(name, port) {
  await field("Name").fill(name);
  await field("Address").fill(`127.0.0.1:${port}`);
  await button("Continue").click();
}

describePeer("console: calendar and new devices", missingChromium, () => {
  beforeAll(async () => {
    vi.stubEnv("LAB_USERNAME", LOGIN.name);
    vi.stubEnv("LAB_PASSWORD", LOGIN.password);
    const auth = { credentialRefs: ["env:LAB*"] };
    site = await startSite({
      actor: "admin1",
      config: { timeZone: "Europe/Berlin", auth, approval: { author: "may-approve" } },
    });
    browser = await launchChromium();
    page = await openPage(browser, (await site.api.post("/session/codes")).url, problems);
    const devTools = await page.context().newCDPSession(page);
    await devTools.send("Emulation.setTimezoneOverride", { timezoneId: "America/New_York" });
    await button("Sign out").waitFor();
  });
  afterEach(() => expect(problems.splice(0)).toEqual([]));
  afterAll(async () => {
    vi.unstubAllEnvs();
    await browser?.close();
    await site?.stop();
  });

  test("a device gets no password before its key is confirmed, and is added with that key", async () => {
    const { users, seen } = countedUser();
    const device = await site.start("new1", { users });
    seen.logins = 0;
    await page.goto("devices");
    await link("Add a device").click();
    await field("Labels").fill("site=<b>ams</b> role=access");
    await expectSound("add-device");
    await enterDevice("new1", device.port);
    await page.getByText(device.fingerprint).waitFor();
    await expectSound("add-device-key");
    expect(seen.logins).toBe(0);
    await button("Confirm and log in").click();
    await expectText(page.getByRole("main"), /NETCONF[^]*netconf-generic[^]*site=<b>ams<\/b>, role=access/u);
    await expectSound("add-device-review");
    await button("Add and import").click();
    await page.waitForURL("**/devices/new1");
    expect(await site.show("new1")).toMatchObject({
      hostKey: { kind: "pinned", sha256: device.fingerprint },
      credentials: "env:LAB",
      labels: { site: "<b>ams</b>", role: "access" },
      sync: { kind: "in-sync" },
    });
    expect(writesTo(device)).toEqual([]);
  });

  test("each failure returns to the filled form, and says what to do", async () => {
    const locked = await site.start("locked1", countedUser("another password"));
    const alert = page.getByRole("alert");
    await page.goto("add-device");
    await enterDevice("new1", locked.port);
    await expectText(alert, "Choose another name");

    await locked.setNetwork("unreachable");
    await enterDevice("locked1", locked.port);
    await expectText(alert, /No answer[^]*Check the address/u);
    await expectSound("add-device-failure");
    await locked.setNetwork("reachable");
    await button("Continue").click();
    await button("Confirm and log in").click();
    await expectText(alert, /The login failed[^]*Choose other credentials/u);
    expect(await field("Name").inputValue()).toBe("locked1");

    const first = await site.start("first");
    await enterDevice("swapped1", first.port);
    await page.getByText(first.fingerprint).waitFor();
    await first.stop();
    const { users, seen } = countedUser();
    await site.start("second", { users, port: first.port });
    seen.logins = 0;
    await button("Confirm and log in").click();
    await expectText(alert, "The key is not trusted");
    expect(seen.logins).toBe(0);

    await field("Credentials").selectOption("env:LAB*");
    await field("Reference").fill("Tr0ub4dor&3");
    await button("Continue").click();
    await expectText(alert, "Do not type a password");
    expect(await field("Reference").inputValue()).toBe("env:LAB");
    expect((await site.api.get("/devices")).map(({ name }) => name)).toEqual(["new1"]);
  });

  test("a switch that has only a CLI is found, and an unknown platform needs a profile", async () => {
    const shell = await ShellSimulator.start({ platform: "ios", config: "hostname sw1", user: LOGIN });
    site.atEnd(() => shell.stop());
    shell.fault = (line, run) => (line === "show version" ? "Acme Switch 1.0\n" : run());
    await page.goto("add-device");
    await enterDevice("sw1", shell.port);
    await button("Confirm and log in").click();
    await expectText(page.getByRole("alert"), /Unknown platform[^]*Choose its profile/u);
    await field("Profile").selectOption("cisco-ios-cli");
    await button("Continue").click();
    await button("Confirm and log in").click();
    await button("Add and import").click();
    await page.waitForURL("**/devices/sw1");
    expect(await site.show("sw1")).toMatchObject({
      provider: "cli",
      profile: { name: "cisco-ios-cli" },
      sync: { kind: "in-sync" },
    });
  });

  test("the month shows windows, freezes and changes in the team's zone or the browser's", async () => {
    await site.imported(["edge1", "edge2"]);
    const windows = [{ days: ["sat"], from: "22:00", for: "4h" }];
    const freezes = [{ from: "2060-02-20T00:00", to: "2060-03-10T06:00", reason: "<i>audit</i>" }];
    await site.apply(
      await site.put(calendarText("edge", { devices: ["edge*"], zone: "Europe/Berlin", windows, freezes })),
    );
    const { plan } = await change("edge1", { at: "2060-03-27 22:30", title: "<b>Jumbo</b> frames" });
    await page.goto("calendar?month=2060-02");
    await button("Next").click();
    await expectText(
      dayCell("Saturday 27 March"),
      /Requested 22:30\s+<b>Jumbo<\/b> frames\s+edge1\s+Window from 22:00/u,
    );
    await expectText(dayCell("Sunday 28 March"), "Window until 03:00");
    await expectText(dayCell("Saturday 6 March"), /^6\s+Freeze all day\s+<i>audit<\/i>\s+edge1\S* ?\S*$/u);
    await expectText(dayCell("Wednesday 10 March"), "Freeze until 06:00");
    await button("Saturday 27 March").press("Enter");
    await expectText(
      card("Saturday 27 March"),
      /Sat 27 Mar 2060 22:00 CET until Sun 28 Mar 2060 03:00 CEST\s+edge1, edge2/u,
    );
    expect(await link("<b>Jumbo</b> frames").first().getAttribute("href")).toBe(`/console/plans/${plan}`);
    await expectSound("calendar");

    await page.setViewportSize(PHONE);
    await expectText(card("March 2060"), /Monday 1 March[^]*<i>audit<\/i>[^]*Saturday 13 March/u);
    expect(await link("<i>audit</i>", card("March 2060")).count()).toBe(1);
    await page.setViewportSize(DESKTOP);
    await field("Time zone").selectOption("browser");
    await expectText(dayCell("Saturday 27 March"), "Window 17:00–21:00");
    await field("Filter by device").selectOption("new1");
    await expectText(dayCell("Saturday 27 March"), /^27\s*$/u);
  });

  test("a freeze is proposed from a day, holds changes, lets one pass by exception, and is ended", async () => {
    const [urgent, ordinary] = await site.imported(["shop1", "shop2"]);
    await page.goto("devices");
    await link("Calendar").click();
    await page.locator("[aria-current=date]").click();
    await link("Propose a freeze from this day").click();
    await field("Devices").fill("shop*");
    await field("Reason").fill("<b>stocktaking</b>");
    await field("End (Europe/Berlin)").fill("2020-01-01 06:00");
    await button("Submit for approval").click();
    await expectText(page.getByRole("alert"), "is in the past");
    await expectSound("freeze");
    await field("End (Europe/Berlin)").fill("+3d");
    await button("Submit for approval").click();
    await applyOpenedPlan();

    const plans = [await change("shop1", { title: "Stop the loop" }), await change("shop2")];
    for (const plan of plans) await site.approve(plan);
    await page.goto("calendar");
    const held = card("Held by a freeze or a closed window").getByRole("listitem").filter({ hasText: "Stop the loop" });
    await expectText(held, /scheduled\s+Freeze: <b>stocktaking<\/b>/u);
    await button("Grant an exception…", held).click();
    await field("Reason, for the audit log").fill("INC-1");
    await expectSound("calendar-held");
    await button("Grant an exception").click();
    await page.getByText("Exception granted").waitFor();
    await site.waitForPlan(plans[0].plan);
    expect([mtuOn(urgent), mtuOn(ordinary)]).toEqual(["9000", undefined]);

    const freeze = card("Active and coming freezes").getByRole("listitem").filter({ hasText: "stocktaking" });
    await button("End this freeze…", freeze).click();
    await button("Submit for approval").click();
    await applyOpenedPlan();
    await site.waitForPlan(plans[1].plan);
    expect(mtuOn(ordinary)).toBe("9000");
  });

  test("a change outside its weekly window offers the exception before its approval", async () => {
    await site.imported(["urgent1"]);
    const day = new Date(Date.now() + 3 * 86_400_000).toUTCString().slice(0, 3).toLowerCase();
    await site.apply(await site.put(calendarText("urgent1", { ...weekly(day), exceptions: { role: "admin" } })));
    await page.goto(`plans/${(await change("urgent1")).plan}`);
    await field("Reason, for the audit log").fill("INC-2");
    await button("Grant an exception").click();
    await button("Approve and apply now").waitFor();
  });

  // Last: the first user ends the session of the other tests.
  test("an operator of some devices is offered no freeze, exception or new device", async () => {
    await site.apply(
      await site.planOf(await site.api.post("/freezes", { devices: ["new1"], until: "+1d", reason: "audit" })),
    );
    await site.approve(await change("new1"));
    const scopedRoles = [{ role: "operator", selector: "role=access" }];
    await site.api.post("/users", { name: "operator1", roles: ["viewer"], scopedRoles });
    await button("Sign out").click();
    await field("Personal token").fill((await site.api.post("/tokens", { user: "operator1" })).token);
    await button("Sign in").click();
    await link("Calendar").click();
    await page.getByText("ask an admin to grant an exception").waitFor();
    expect(await page.getByRole("main").innerText()).not.toMatch(
      /Propose a freeze|End this freeze|Grant an exception/u,
    );
    await link("Devices").click();
    await page.getByRole("heading", { name: "Devices", exact: true }).waitFor();
    await link("new1").waitFor();
    expect(await link("Add a device").count()).toBe(0);
    for (const address of ["add-device", "calendar/freeze"]) {
      await page.goto(address);
      await expectText(page.getByRole("main"), "Not allowed");
    }
  });
});
