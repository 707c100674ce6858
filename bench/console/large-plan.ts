/** How long Chromium takes from a plan's address to its diff. */
import type { Browser } from "playwright-core";
import type { SignInLink } from "../../contract/api/identity/views.ts";
import { launchChromium, missingChromium, openPage } from "../../test/support/console/browser.ts";
import { type Site, startSite } from "../../test/support/pipeline-site.ts";
import { type BenchOptions, type Figure, median } from "../figure.ts";

const SMALL = 100;
const GOAL = 3;
const MODULE = `module ports { namespace "urn:tenure:bench:ports"; prefix p;
  container ports { list port { key name; leaf name { type string; } leaf mtu { type uint16; } } } }`;

export async function largePlanFigures({ runs, leafs }: BenchOptions): Promise<readonly Figure[]> {
  if (missingChromium !== undefined) throw new Error(missingChromium);
  const site = await startSite({ engine: "temporal" });
  try {
    const browser = await launchChromium();
    site.atEnd(() => browser.close());
    const plans = { small: await driftPlan(site, SMALL), large: await driftPlan(site, leafs) };
    const [small, large]: [number[], number[]] = [[], []];
    for (let run = 0; run < runs; run += 1) {
      small.push(await secondsToOpen(site, browser, plans.small));
      large.push(await secondsToOpen(site, browser, plans.large));
    }
    await site.api.post(`/plans/${plans.large}/cancel`, {});
    await site.worker().shutDown();
    await site.restart();
    const closed = await secondsToOpen(site, browser, plans.large);
    return [
      figure(`${leafs} operations, first visit`, large[0] ?? NaN, median(small)),
      figure(`${leafs} operations, median`, median(large), median(small)),
      { ...figure("the same plan, closed, first visit after a restart", closed, median(small)), goal: null, met: null },
    ];
  } finally {
    await site.stop();
  }
}

function figure(name: string, ours: number, peer: number): Figure {
  const ratio = ours / peer;
  const note = `elapsed time; the peer is a plan of ${SMALL} operations`;
  return { name, unit: "s", ours, peer, ratio, goal: `ratio at most ${GOAL}`, met: ratio <= GOAL, note };
}

async function driftPlan(site: Site, operations: number): Promise<string> {
  const config = (mtu: number): string => {
    const ports = Array.from(
      { length: operations },
      (_, index) => `<port><name>p${index}</name><mtu>${mtu}</mtu></port>`,
    );
    return `<ports xmlns="urn:tenure:bench:ports">${ports.join("")}</ports>`;
  };
  const modules = [{ name: "ports.yang", text: MODULE }];
  const [device] = await site.imported([`r${operations}`], { modules, initialConfigXml: config(9000) });
  device.edit(config(1500));
  const plan = await site.createPlan({ direction: "enforce", devices: [device.name] });
  if (plan.operations !== operations) throw new Error(`the plan has ${plan.operations} operations`);
  return plan.plan;
}

async function secondsToOpen(site: Site, browser: Browser, plan: string): Promise<number> {
  const page = await openPage(browser, (await site.api.post<SignInLink>("/session/codes")).url);
  await page.getByRole("heading", { name: "Overview" }).waitFor();
  await page.goto(`plans/${plan}`, { waitUntil: "commit" });
  const shown = await page.waitForFunction(() => document.querySelector(".diff .update") && performance.now());
  const milliseconds = Number(await shown.jsonValue());
  await page.close();
  return milliseconds / 1000;
}
