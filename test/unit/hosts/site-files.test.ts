/** The files of a site model: read with places, and refused field by field. */
import { describe, expect, it } from "vitest";
import { compileSite } from "../../../hosts/compile-site.ts";
import { diagnosticsOf, valueOf } from "../../support/results.ts";
import { type Site, changed, errorsOf } from "../../support/site-lab.ts";

const [WEB] = [0] as const;
const service = (site: Site): Record<string, unknown> => site.services.services[WEB]!;

describe("a field that is not as the inputs have it", () => {
  it.each<readonly [name: string, change: (site: Site) => void, at: string]>([
    ["an unknown one", (site) => (service(site)["laucnhd"] = {}), 'services: "laucnhd": {}'],
    ["an identifier in capitals", (site) => (service(site)["name"] = "Web"), 'services: "name": "Web"'],
    [
      "an identifier of 65",
      (site) => (service(site)["name"] = "w".repeat(65)),
      `services: "name": "${"w".repeat(65)}"`,
    ],
    ["a program as one text", (site) => (service(site)["command"] = "webd -p 80"), 'services: "command": "webd -p 80"'],
    ["no program", (site) => (service(site)["command"] = []), 'services: "command": []'],
    ["a secret for its name", (site) => (service(site)["env"] = { KEY: "s3cret" }), 'services: "KEY": "s3cret"'],
    ["a variable in small letters", (site) => (service(site)["env"] = { key: "KEY" }), 'services: "key": "KEY"'],
    ["a kind of token there is not", (site) => (service(site)["provides"] = ["prot:80"]), 'services: "prot:80"'],
    [
      "a token of 201 characters",
      (site) => (service(site)["provides"] = [`path:/${"a".repeat(195)}`]),
      `services: "path:/${"a".repeat(195)}"`,
    ],
    ["a host twice", (site) => (service(site)["hosts"] = ["a", "a"]), 'services: "hosts": ['],
    ["macos without launchd", (site) => delete service(site)["launchd"], "services: {"],
    ["linux without systemd", (site) => (service(site)["platform"] = "linux"), "services: {"],
    ["nothing at all", (site) => (service(site)["working_dir"] = null), 'services: "working_dir": null'],
    ["a fraction", (site) => (site.roles.contract_version = 1.5), 'roles: "contract_version": 1.5'],
    [
      "a domain that opts out without a reason",
      ({ services }) => (services.domains["daemons"]!.comprehensive = false),
      'services: "daemons": {',
    ],
    [
      "a reason without opting out",
      ({ writers }) => (writers.domain.opt_out_reason = "not-yet-migrated"),
      'writers: "domain": {',
    ],
    ["a prefix without its star", ({ writers }) => (writers.writers[0]!.prefix = "a.b"), 'writers: "prefix": "a.b"'],
    [
      "a silenced interlock",
      ({ services }) => Object.assign(services.bundles["front"]!.interlocks![0]!, { report: false }),
      'services: "report": false',
    ],
    [
      "a whole goal for the trust that is in it",
      (site) => Object.assign(site, { deviceTrust: { "device-trust": site.deviceTrust } }),
      'trust: "device-trust": {',
    ],
    [
      "trust that is not comprehensive",
      ({ deviceTrust }) => Object.assign(deviceTrust, { coverage: "not-yet-migrated" }),
      'trust: "coverage": "not-yet-migrated"',
    ],
  ])("%s", (_name, change, at) => {
    expect(errorsOf(changed(change))).toContainEqual(["site-field", at]);
  });
});

describe("the trust is copied, so it has to have one spelling", () => {
  it.each([null, 0.5, "cafe\u0301"])("%j has none", (value) => {
    const errors = errorsOf(
      changed(({ deviceTrust }) => (deviceTrust.entries["agent"]!["tendcf-agent"]!["version"] = value)),
    );
    expect(errors).toEqual([["site-text", `trust: "version": ${JSON.stringify(value)}`]]);
  });
});

describe("a text", () => {
  const roles = (text: string) => {
    const request = changed(() => undefined);
    return { ...request, texts: { ...request.texts, roles: { name: "roles", text } } };
  };
  const good = "contract_version: 1\nroles:\n  cache: {description: x, main: studio}\n";

  it.each([
    ["a name that stands twice", `${good}  cache: {description: y, main: attic}\n`, "yaml-duplicate-key"],
    ["a name that readers lose", `${good}  __proto__: {description: y, main: attic}\n`, "yaml-key"],
    ["an alias", `${good}  more: *cache\n`, "yaml-alias"],
    ["a second document", `${good}---\n${good}`, "site-field"],
    ["no YAML", "roles: [", "yaml-syntax"],
    ["nothing", "", "yaml-empty"],
  ])("with %s is refused with its place", (_name, text, code) => {
    const [first] = diagnosticsOf(compileSite(roles(text)));
    expect(first).toMatchObject({ code, places: [{ kind: "source", position: { source: "roles" } }] });
  });

  it("may be YAML or JSON: both give the same bytes", () => {
    expect(valueOf(compileSite(roles(good))).text).toBe(valueOf(compileSite(changed(() => undefined))).text);
  });

  it("is read with all others, so that one run names the errors of all", () => {
    const request = changed(() => undefined);
    const broken = { name: "broken", text: "[" };
    const errors = diagnosticsOf(
      compileSite({ ...request, texts: { ...request.texts, roles: broken, writers: broken } }),
    );
    expect(new Set(errors.map(({ code }) => code))).toEqual(new Set(["yaml-syntax"]));
    expect(errors.length).toBeGreaterThan(1);
  });
});
