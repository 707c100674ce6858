/** A small site that compiles, to be changed by tests, and what its errors point at. */
import { type SiteRequest, compileSite } from "../../hosts/compile-site.ts";
import type { DeviceTrust, RolesFile, ServicesFile, WritersFile } from "../../hosts/input-forms.ts";
import type { SiteText } from "../../hosts/read-site-model.ts";
import type { Diagnostic } from "../../model/diagnostic.ts";
import { valueOf } from "./results.ts";

/** Every part may be changed in place; what the type forbids is a cast away. */
type Mutable<T> = T extends object ? { -readonly [Key in keyof T]: Mutable<T[Key]> } : T;

export interface Site {
  services: Mutable<ServicesFile>;
  roles: Mutable<RolesFile>;
  writers: Mutable<WritersFile>;
  deviceTrust: Mutable<DeviceTrust>;
  host: string;
  platform: SiteRequest["platform"];
  hostKey: string;
}

export const HOST_KEY = `ed25519:${"5c".repeat(32)}`;

/** Host `studio` runs `web` and, as the main host of role `cache`, `memo`; both in bundle `front`. */
export function smallSite(): Site {
  return {
    services: {
      contract_version: 1,
      domains: { daemons: { description: "what launchd keeps running" } },
      bundles: {
        front: {
          description: "what visitors see",
          domain: "daemons",
          interlocks: [
            {
              id: "disk-has-room",
              description: "The log disk is not full.",
              pre_action: { command: ["/usr/local/bin/disk-room", "/var/log"] },
              defines_class: "disk_has_room",
              blocks: "enclosing-bundle",
              report: true,
            },
          ],
        },
      },
      services: [
        {
          name: "web",
          domain: "daemons",
          bundle: "front",
          platform: "macos",
          hosts: ["studio"],
          runs_as: "_www",
          command: ["/usr/local/bin/webd", "--port", "8080"],
          managed_by: "cfengine",
          launchd: { label: "net.harbour.web" },
          provides: ["port:8080"],
          requires: ["service:memo"],
        },
        {
          name: "memo",
          domain: "daemons",
          bundle: "front",
          platform: "macos",
          role: "cache",
          runs_as: "_memo",
          command: ["/usr/local/bin/memod"],
          managed_by: "cfengine",
          launchd: { label: "net.harbour.memo" },
        },
      ],
    },
    roles: { contract_version: 1, roles: { cache: { description: "keeps answers", main: "studio" } } },
    writers: {
      contract_version: 1,
      domain: { description: "labels of launchd" },
      writers: [
        { prefix: "net.harbour.*", writer: "cfengine" },
        { prefix: "com.apple.*", writer: "apple" },
      ],
    },
    deviceTrust: {
      coverage: "comprehensive",
      entries: {
        "policy-tree": { tree: { state: "present", sha256: `sha256:${"11".repeat(32)}` } },
        "trust-policy": { consent: { state: "present", tier: "operator", local_yes_required: false } },
        agent: { "tendcf-agent": { state: "present", version: "a1", sha256: `sha256:${"22".repeat(32)}` } },
      },
    },
    host: "studio",
    platform: "macos",
    hostKey: HOST_KEY,
  };
}

/** The site as files, one field a line, which is YAML too. */
export function requestOf(site: Site, contract?: SiteRequest["contract"]): SiteRequest {
  const file = (name: string, content: unknown) => ({ name, text: JSON.stringify(content, undefined, 1) });
  const { host, platform, hostKey } = site;
  const texts = {
    services: file("services", site.services),
    roles: file("roles", site.roles),
    writers: file("writers", site.writers),
    deviceTrust: file("trust", site.deviceTrust),
  };
  return { texts, host, platform, hostKey, contract };
}

/** The small site after a change. */
export function changed(change: (site: Site) => void, contract?: SiteRequest["contract"]): SiteRequest {
  const site = smallSite();
  change(site);
  return requestOf(site, contract);
}

/** The errors that refuse it, each as its code and what stands at its places: `services: "name": "web"`. */
export function errorsOf(request: SiteRequest): readonly (readonly string[])[] {
  const compiled = compileSite(request);
  if (compiled.kind === "ok") throw new Error(`it compiles: ${compiled.value.text}`);
  return compiled.diagnostics.map((each) => [each.code, ...linesAt(each, request)]);
}

/** The notes on a site that compiles, in the same form; that nothing was validated is left out. */
export function notesOf(request: SiteRequest): readonly (readonly string[])[] {
  const compiled = compileSite(request);
  valueOf(compiled);
  return compiled.kind === "error"
    ? []
    : compiled.warnings
        .filter(({ code }) => code !== "site-not-validated")
        .map((each) => [each.code, ...linesAt(each, request)]);
}

function linesAt({ places }: Diagnostic, { texts }: SiteRequest): readonly string[] {
  return places.map((place) => {
    if (place.kind !== "source") return place.path;
    const { source, line } = place.position;
    const text = Object.values(texts).find(({ name }: SiteText) => name === source) as SiteText | undefined;
    return `${source}: ${text?.text.split("\n")[line - 1]?.trim().replace(/,$/, "") ?? ""}`;
  });
}
