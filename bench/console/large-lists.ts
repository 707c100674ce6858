/** How long Chromium takes from a list's address to its first row, against the overview of the same server. */
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import type { SignInLink } from "../../contract/api/identity/views.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { commandLine } from "../../test/support/cli/lab.ts";
import { launchChromium, missingChromium, openPage } from "../../test/support/console/browser.ts";
import { storeCopies, storedDevices } from "../../test/support/console/crowded-site.ts";
import { DirectoryLab } from "../../test/support/directory-lab.ts";
import { LOGIN, type Site, startSite } from "../../test/support/pipeline-site.ts";
import { type BenchOptions, type Figure, median } from "../figure.ts";

const DEVICES = 1000;
const PORTS = 500;
const GOAL = 2;
const SWITCH = "access1";

/** `ready` is a selector that matches once the page can be used. */
const PAGES = {
  overview: { address: "", ready: ".page-header p:not(:empty)" },
  devices: { address: "devices", ready: "td [type=checkbox]" },
  ports: { address: `devices/${SWITCH}?view=ports`, ready: "td [type=checkbox]" },
};

export async function largeListFigures({ runs }: BenchOptions): Promise<readonly Figure[]> {
  if (missingChromium !== undefined) throw new Error(missingChromium);
  const site = await startSite({ engine: "temporal" });
  try {
    await site.imported(["original"]);
    await storeCopies(site, "original", storedDevices(DEVICES - 2));
    await adoptSwitch(site);
    const browser = await launchChromium();
    site.atEnd(() => browser.close());
    const overview: number[] = [];
    const devices: number[] = [];
    const ports: number[] = [];
    for (let run = 0; run < runs; run += 1) {
      overview.push(await secondsToOpen(site, browser, PAGES.overview));
      devices.push(await secondsToOpen(site, browser, PAGES.devices));
      ports.push(await secondsToOpen(site, browser, PAGES.ports));
    }
    const peer = median(overview);
    return [
      figure(`the list of ${DEVICES} devices`, median(devices), peer),
      figure(`a table of ${PORTS} ports`, median(ports), peer),
      { ...figure("that table, first visit after a change", ports[0] ?? NaN, peer), goal: null, met: null },
    ];
  } finally {
    await site.stop();
  }
}

function figure(name: string, ours: number, peer: number): Figure {
  const ratio = ours / peer;
  const note = "elapsed time with an empty browser cache; the peer is the overview";
  return { name, unit: "s", ours, peer, ratio, goal: `ratio at most ${GOAL}`, met: ratio <= GOAL, note };
}

async function adoptSwitch(site: Site): Promise<void> {
  const port = (index: number): string =>
    `interface GigabitEthernet${1 + Math.floor(index / 50)}/0/${1 + (index % 50)}
 description desk ${index}
 switchport access vlan 10
 switchport mode access
`;
  const config = `vlan 10\n name office\n${Array.from({ length: PORTS }, (_, index) => port(index)).join("")}`;
  const shell = await ShellSimulator.start({ platform: "ios", config, user: LOGIN });
  site.atEnd(() => shell.stop());
  const login = { username: LOGIN.name, password: LOGIN.password };
  await commandLine(site).add(SWITCH, shell.port, login, "--provider cli --provider-option writeUntested=true");
  await mkdir(join(site.folder, "input"), { recursive: true });
  const directory = new DirectoryLab(site, "network");
  await directory.tenure(0, "discover", SWITCH, "--out", directory.path);
  await directory.put("--adopt");
}

async function secondsToOpen(site: Site, browser: Browser, { address, ready }: typeof PAGES.overview): Promise<number> {
  const page = await openPage(browser, (await site.api.post<SignInLink>("/session/codes")).url);
  await page.getByRole("heading", { name: "Overview" }).waitFor();
  // A route turns the browser's cache off.
  await page.route("**/never", (route) => route.abort());
  await page.goto(address, { waitUntil: "commit" });
  const shown = await page.waitForFunction((selector) => document.querySelector(selector) && performance.now(), ready);
  const milliseconds = Number(await shown.jsonValue());
  await page.close();
  return milliseconds / 1000;
}
