import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { expect, onTestFinished, test } from "vitest";
import type { ListeningDevice } from "../../../client/cli/simulate/run-simulator.ts";
import { readInventory } from "../../../client/inventory/read-inventory.ts";
import { testFolder } from "../../support/graph-bodies.ts";
import { runInProcess } from "../../support/run-cli.ts";

async function simulate(inventory: string, ...devices: string[]) {
  const args = ["bin/tenure", "simulate", ...devices, "--inventory", inventory, "--control", "--json"];
  const child = spawn(process.execPath, args);
  const closed = once(child, "close");
  const stop = async (): Promise<void> => {
    child.kill("SIGINT");
    expect(await closed).toEqual([0, null]);
  };
  onTestFinished(stop);
  const [line] = await Promise.race([once(createInterface(child.stdout), "line"), closed]);
  const { devices: listening, warnings } = JSON.parse(line);
  return { ...(listening[0] as Required<ListeningDevice>), warnings, stop };
}

test("a restart keeps the port, host key, password and configuration, and an edited inventory", async () => {
  const inventory = join(testFolder(), "lab.csv");
  const first = await simulate(inventory, "--devices", "1");
  const { port, fingerprint, credentials } = first;
  const { hosts } = await readInventory(inventory, { columns: new Map() });
  expect(hosts).toMatchObject([
    { labels: { site: "ams", role: "access" }, settings: { host_key: fingerprint, credentials } },
  ]);
  const loginFile = credentials.slice("file:".length);
  const login = readFileSync(loginFile, "utf8");
  expect(statSync(loginFile).mode & 0o777).toBe(0o600);
  const body =
    '<system xmlns="urn:tenure:lab:openconfig-system"><config><hostname>renamed</hostname></config></system>';
  await fetch(`${first.control}/edit`, { method: "POST", body });
  await first.stop();

  writeFileSync(inventory, "edited");
  const second = await simulate(inventory, "--devices", "3");
  expect(second).toMatchObject({ port, fingerprint, credentials });
  expect(await (await fetch(`${second.control}/running`)).text()).toContain("renamed");
  expect([readFileSync(loginFile, "utf8"), readFileSync(inventory, "utf8")]).toEqual([login, "edited"]);
});

test("lists shells as CLI devices, named after their release or file", async () => {
  const folder = testFolder();
  const inventory = join(folder, "lab.csv");
  writeFileSync(join(folder, "leaf1.cfg"), "hostname leaf1");
  await simulate(inventory, "--shell", "ios-15", `eos-4.35=${join(folder, "leaf1.cfg")}`);
  expect(readFileSync(inventory, "utf8")).toMatch(/\nios-15,.*,cli,SHA256:.*\s+leaf1,.*,cli,.*\s*$/u);
  expect(readFileSync(inventory, "utf8")).toMatch(/,provider_options\s+ios-15,.*,managementAddress=192\.0\.2\.10\s/u);
  expect((await runInProcess(["simulate", "--shell", "nx-os"], {})).err).toContain("The releases are ios-15");
});

test("the JSON result names the nodes of a saved configuration that were not loaded", async () => {
  const folder = testFolder();
  const file = join(folder, "r1.xml");
  const config = "<config><hostname>r1</hostname><colour>red</colour></config>";
  writeFileSync(file, `<system xmlns="urn:tenure:lab:openconfig-system">${config}</system>`);
  const { warnings } = await simulate(join(folder, "lab.csv"), "--yang", "examples/lab/yang", "--from", file);
  expect(warnings).toMatchObject([
    { message: expect.stringMatching(/^r1: left out/u), places: [{ path: expect.stringContaining("colour") }] },
  ]);
});

test("refuses an inventory that it did not write", async () => {
  const inventory = join(testFolder(), "lab.csv");
  writeFileSync(inventory, "mine");
  const { err } = await runInProcess(["simulate", "--inventory", inventory, "--json"], {});
  expect([JSON.parse(err).code, readFileSync(inventory, "utf8")]).toEqual(["file-exists", "mine"]);
});
