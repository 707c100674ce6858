// The screenshots of the web console and of Temporal's UI.
import { chromium } from "playwright-core";

const CHROMIUM = process.env.TENURE_CHROMIUM ?? "/usr/bin/chromium";
const GUEST_VLAN = `vlans:
  vlan:
    - vlan-id: 40
      config: { vlan-id: 40, name: guests }`;
const VIEWPORT = { width: 1280, height: 760 };

/** `image` returns the path for a file name. */
export async function takeScreenshots(lab, image) {
  const retried = await applyWithDeniedLocks(lab);
  const waiting = await planRenaming(lab);
  const browser = await chromium.launch({ executablePath: CHROMIUM });
  try {
    const page = await browser.newPage({ viewport: VIEWPORT, timezoneId: "UTC" });
    // Temporal's UI would ask its makers for the newest release.
    await page.route(
      (url) => url.hostname !== "127.0.0.1",
      (route) => route.abort(),
    );
    await captureConsole(lab, page, waiting, image);
    await captureTimeline(lab, page, retried, image);
  } finally {
    await browser.close();
  }
}

/** The device denies its lock three times, so the fourth attempt succeeds. */
async function applyWithDeniedLocks(lab) {
  lab.edit("network/services/devices/ams-pe1.yaml", "description: office", "description: office LAN");
  const made = await lab.plan("tenure service put network/ --origin net/network --policy per-device");
  const action = { kind: "deny-lock", session: 42 };
  const faults = [1, 2, 3].map((occurrence) => ({ id: `lock-${occurrence}`, operation: "lock", occurrence, action }));
  await lab.setFaults("ams-pe1", faults);
  await lab.approve(made);
  return made.plan;
}

async function planRenaming(lab) {
  lab.edit("network/services/shared/vlan.yaml", "name: printers", "name: print-room");
  const options = "--check interfaces --comment 'The printers have moved into one room.'";
  const made = await lab.plan(`tenure service put network/ --origin net/network ${options}`);
  return made.plan;
}

async function captureConsole(lab, page, plan, image) {
  await lab.run("tenure drift --all");
  const signIn = JSON.parse(await lab.run("tenure console --json"));
  await page.goto(signIn.url);
  const planLink = page.locator(`a[href$="/plans/${plan}"]`).first();
  await planLink.waitFor();
  await finishLoading(page);
  await page.screenshot({ path: image("console-overview.png") });

  await planLink.click();
  await page.getByRole("button", { name: "Approve and apply now" }).waitFor();
  await finishLoading(page);
  await page.screenshot({ path: image("console-plan.png") });

  await page.goto(new URL("/console/devices/ams-sw1?view=ports", signIn.url).href);
  await page
    .getByRole("button", { name: /^Edit /u })
    .first()
    .waitFor();
  await page.screenshot({ path: image("console-ports.png") });

  await page.getByRole("main").getByRole("link", { name: "Propose a change" }).first().click();
  await page.getByRole("textbox", { name: "Configuration lines" }).fill(GUEST_VLAN);
  await page.getByRole("button", { name: "Check", exact: true }).click();
  await page.getByRole("region", { name: "Changes" }).getByText("guests").waitFor();
  await page.screenshot({ path: image("console-propose.png"), fullPage: true });
}

async function finishLoading(page) {
  await page.waitForFunction(() => !document.body.innerText.includes("Loading…"));
}

async function captureTimeline(lab, page, plan, image) {
  const [temporalUi] = /(?<=web UI )\S+/u.exec(await lab.run("tenure status"));
  const workflow = encodeURIComponent(`rollout/${plan}`);
  await page.setViewportSize({ width: 1400, height: 1400 });
  await page.goto(`${temporalUi}/namespaces/default/workflows/${workflow}`);
  await page.getByText("attempt 4").first().waitFor();
  await page.locator("#event-history-timeline-graph").screenshot({ path: image("temporal-attempts.png") });
}
