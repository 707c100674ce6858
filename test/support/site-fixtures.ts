/** The sites of `test/golden/site`, as the compiler is asked about them. */
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import type { SiteRequest } from "../../hosts/compile-site.ts";
import type { SiteText } from "../../hosts/read-site-model.ts";

const folder = join(import.meta.dirname, "..", "golden", "site");

export const SITES: readonly string[] = readdirSync(folder).filter((name) => name !== "common");

/** One request for each host of a site. */
export function siteRequests(site: string, contract?: SiteRequest["contract"]): readonly SiteRequest[] {
  const texts = {
    services: input(site, "01-input-services."),
    roles: input(site, "02-input-roles."),
    writers: input(site, "03-input-writers."),
    deviceTrust: input(site, "04-input-trust."),
  };
  const hosts = JSON.parse(input(site, "05-input-hosts.").text) as Readonly<Record<string, string>>;
  return Object.entries(hosts).map(([host, hostKey]) => ({ texts, host, hostKey, platform: "macos", contract }));
}

function input(site: string, start: string): SiteText {
  for (const from of [site, "common"]) {
    const name = readdirSync(join(folder, from)).find((each) => each.startsWith(start));
    if (name !== undefined) return { name, text: readFileSync(join(folder, from, name), "utf8") };
  }
  throw new Error(`site ${site} has no ${start}`);
}
