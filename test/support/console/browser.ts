/** The system's Chromium, and what every page of the console must satisfy. */
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import axe from "axe-core";
import { type Browser, type Page, chromium } from "playwright-core";
import { PATIENCE_MS } from "../eventually.ts";

const executablePath =
  process.env["TENURE_CHROMIUM"] ??
  (process.env["PATH"] ?? "")
    .split(delimiter)
    .flatMap((folder) => [join(folder, "chromium"), join(folder, "chromium-browser")])
    .find(existsSync);

export const missingChromium =
  executablePath === undefined ? "needs Chromium: run scripts/install-peers, or set TENURE_CHROMIUM" : undefined;

export function launchChromium(): Promise<Browser> {
  return chromium.launch({ executablePath, args: ["--disable-gpu", "--disable-quic"] });
}

/** Opens a link in a new profile. Adds script errors, CSP violations and external requests to `problems`. */
export async function openPage(browser: Browser, link: string, problems: string[] = []): Promise<Page> {
  const { origin } = new URL(link);
  const page = await browser.newPage({ baseURL: `${origin}/console/`, viewport: { width: 1280, height: 760 } });
  page.setDefaultTimeout(PATIENCE_MS);
  page.on("pageerror", ({ message }) => problems.push(message));
  page.on("console", (message) => {
    if (message.type() === "error" && !/status of 4\d\d/u.test(message.text())) problems.push(message.text());
  });
  page.on("request", (request) => {
    if (new URL(request.url()).origin !== origin) problems.push(`request to ${request.url()}`);
  });
  await page.goto(link);
  return page;
}

/** Runs axe in both colour schemes. With TENURE_SCREENSHOTS=DIR, also saves the page there. */
export async function axeViolations(page: Page, name: string): Promise<string[]> {
  await page.waitForFunction(() => !document.body.innerText.includes("Loading…"));
  if (await page.evaluate(() => !("axe" in window))) await page.evaluate(axe.source);
  const found: string[] = [];
  for (const colorScheme of ["dark", "light"] as const) {
    await page.emulateMedia({ colorScheme });
    const folder = process.env["TENURE_SCREENSHOTS"];
    const path = join(folder ?? "", `${name}-${colorScheme}.png`);
    if (folder !== undefined) await page.screenshot({ path, fullPage: true, caret: "initial" });
    const options = colorScheme === "dark" ? { runOnly: ["color-contrast"] } : {};
    const { violations } = await page.evaluate((each) => window.axe.run(each), options);
    found.push(...violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${colorScheme}: ${id}: ${html}`)));
  }
  return found;
}
