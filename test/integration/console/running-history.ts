/** A device's running configuration and its versions, on simulated IOS switches. */
import { readFileSync } from "node:fs";
import { beforeAll, expect, test } from "vitest";
import { parseConfig } from "../../../simulator/shell/config-lines.ts";
import { ShellSimulator } from "../../../simulator/shell/shell-simulator.ts";
import { commandLine } from "../../support/cli/lab.ts";
import { axeViolations } from "../../support/console/browser.ts";
import { pageProblems } from "../../support/console/page-check.ts";
import { LOGIN } from "../../support/pipeline-site.ts";

let site, page, apply;

const button = (name) => page.getByRole("button", { name, exact: true });
const link = (name) => page.getByRole("link", { name, exact: true });
const card = (name) => page.getByRole("region", { name, exact: true });
const field = (name) => page.getByLabel(name, { exact: true });
const text = () => field("Configuration text");
const expectText = (locator, wanted) => expect.poll(() => locator.innerText()).toMatch(wanted);
const expectLayout = async (name) => expect.soft(await pageProblems(page, name)).toEqual([]);
const expectChanges = (name, removed, added) =>
  expect
    .poll(() => Promise.all([".delete code", ".create code"].map((kind) => card(name).locator(kind).allInnerTexts())))
    .toEqual([removed, added]);

async function addSwitch(name, config) {
  const shell = await ShellSimulator.start({ platform: "ios", config, user: LOGIN });
  site.atEnd(() => shell.stop());
  const options = "--provider cli --provider-option writeUntested=true";
  await commandLine(site).add(name, shell.port, { username: LOGIN.name, password: LOGIN.password }, options);
  const edit = async (from, to) => {
    shell.device.running = parseConfig(shell.device.fullText().replace(from, to));
    await site.drift([name]);
  };
  return { shell, edit };
}

/** By keyboard. */
async function download(name = "Download") {
  const [file] = await Promise.all([page.waitForEvent("download"), button(name).press("Enter")]);
  return { name: file.suggestedFilename(), text: readFileSync(await file.path(), "utf8") };
}

export function runningTests(world) {
  beforeAll(() => {
    ({ site, page, apply } = world());
  });

  test("a switch that drifted and died shows its text, its versions and what differed", async () => {
    const markup = "description <img src=x onerror=alert(1)>";
    const config = `hostname dead1\nsnmp-server community hunter2 RO\nvlan 10\n name users\ninterface Vlan10\n description a\n`;
    const { shell, edit } = await addSwitch("dead1", config);
    await edit("name users", "name guests");
    await edit("description a", markup);
    await shell.stop();
    await site.drift(["dead1"]);

    await page.goto("devices/dead1");
    await expectChanges("Drift", ["name users", "description a"], ["name guests", markup]);
    await expectText(text(), `vlan 10\n name guests\n`);
    await expectText(card("Running configuration"), /Last read \d+ \w+ ago/u);
    await expectText(card("Details"), /Software release\s+1\d\.\d/u);
    expect(await page.content()).not.toMatch(/hunter2|<img|to list the differences/u);
    await expectLayout("device-running");

    await link("Versions").press("Enter");
    await expectText(
      card("Versions"),
      /version 3[^]*unknown\s+\+1 -1\s+Restore\s+version 2[^]*version 1[^]*first read/u,
    );
    await expectLayout("device-versions");
    await link("+1 -1: changes of version 2").press("Enter");
    await expectChanges("Comparison", ["name users"], ["name guests"]);
    expect(await page.locator(":focus").innerText()).toBe("Compare");
    await field("From").selectOption("3");
    await expectChanges("Comparison", [markup], ["description a"]);
    await expectLayout("device-compare");

    await link("Desired").click();
    await expectText(card("Desired configuration"), "vlan 10\n name users\n");
    await link("Running").click();
    await field("Version").selectOption("1");
    await expectText(card("Running configuration"), /The device has changed since[^]*name users/u);
    expect(await download()).toEqual({ name: "dead1-running-1.txt", text: expect.stringContaining(" name users\n") });
    await page.goto("devices/dead1?version=4");
    await expectText(page.getByRole("alert"), "dead1 has no version 4");
  });

  test("a device that was never read says so, and shows no empty configuration", async () => {
    const { port } = await site.start("unread1");
    await site.add({ name: "unread1", address: `127.0.0.1:${port}` });
    await page.goto("devices/unread1");
    await expectText(card("Running configuration"), /No read of this device[^]*unknown[^]*Import the configuration/u);
    await expectLayout("device-never-read");
    await link("Desired").click();
    await expectText(page.getByRole("alert"), "has no import");
  });

  test("a violation in the last read offers a plan that corrects it, and names what remains", async () => {
    const line = "logging host 192.0.2.14";
    const { shell, edit } = await addSwitch("log1", `${line}\n`);
    const { port } = await site.start("log2");
    await site.add({ name: "log2", address: `127.0.0.1:${port}` });
    await apply(await site.put(`kind: compliance\nname: syslog\ndevices: log*\nseverity: warning\nlines: ${line}\n`));
    await edit(line, "");

    await page.goto("compliance");
    await expectText(page.getByRole("row", { name: /^syslog/u }), /1 fail\s+1 unknown/u);
    await link("syslog").click();
    await button("Fix this device…").press("Enter");
    await page.getByLabel("Title").press("Enter");
    await expectChanges("Changes", [], [line]);
    expect(await page.getByRole("main").innerText()).not.toContain("log2");
    await page.goBack();
    await button("Fix all…").waitFor();
    await expectLayout("rule-fix");
    await button("Fix all…").click();
    await button("Submit for approval").click();
    await expectText(page.getByRole("main"), "not fixed on log2");
    expect(shell.device.text()).not.toContain(line);
    await site.apply(await site.plan(page.url().split("/").at(-1)));
    expect(shell.device.text()).toContain(line);
    await page.goto("devices/log1?view=versions");
    await expectText(card("Versions"), /approver1 \(plan\s+p-\w+\)\s+\+1 -0/u);
  });

  test("any of 20,000 lines is found by the browser, the filter and the keyboard, and downloaded", async () => {
    // Three lines each, with the `!` that ends a block.
    const port = (number) => `interface Loopback${number}\n description old circuit ${number}\n`;
    const { edit } = await addSwitch("large1", Array.from({ length: 6700 }, (_, number) => port(number)).join(""));
    await edit(/old(?= circuit 66\d\d)/gu, "new");

    await page.goto("devices/large1");
    await expectText(card("Running configuration").getByRole("status"), /\d lines/u);
    expect.soft(await axeViolations(page, "device-large")).toEqual([]);
    await text().press("End");
    await expect
      .poll(() => text().evaluate((box) => box.scrollHeight - box.scrollTop - box.clientHeight))
      .toBeLessThan(2);
    expect(await page.evaluate(() => window.find("old circuit 5555", false, false, true))).toBe(true);
    await field("Filter lines").pressSequentially("circuit 6698");
    await expect.poll(() => text().innerText()).toBe("interface Loopback6698\n description new circuit 6698");
    await field("Filter differences").fill("circuit 6698");
    await expectChanges("Drift", ["description old circuit 6698"], ["description new circuit 6698"]);
    const lines = (await download()).text.split("\n");
    expect(lines.filter((line) => line.includes("circuit"))).toHaveLength(6700);
    expect(lines.length).toBeGreaterThan(20_000);
  });

  test("the change report downloads as HTML and CSV, and a wrong time is explained", async () => {
    const { edit } = await addSwitch("reported1", "vlan 10\n name users\n");
    await edit("name users", "name guests");
    await link("Reports").click();
    await expectText(card("Change report"), /out of band\s+reported1/u);
    expect(await download("Download HTML")).toEqual({
      name: "changes.html",
      text: expect.stringContaining("<td>reported1</td>"),
    });
    expect(await download("Download CSV")).toEqual({
      name: "changes.csv",
      text: expect.stringMatching(/,reported1,.*,out-of-band,/u),
    });
    await expectLayout("change report");
    await field("Since").fill("soon");
    await button("Show").press("Enter");
    await expectText(page.getByRole("alert"), "soon is not a time");
  });
}
