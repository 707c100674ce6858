/** What a goal is silent about, and a reader should know: notes, and never a refusal. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { compileSite } from "../../../hosts/compile-site.ts";
import { valueOf } from "../../support/results.ts";
import { type Site, changed, notesOf } from "../../support/site-lab.ts";

const [WEB, MEMO] = [0, 1] as const;

type Case = readonly [name: string, change: (site: Site) => void, notes: readonly (readonly string[])[]];

const CASES: readonly Case[] = [
  ["nothing to say", () => undefined, []],
  [
    "a backup of the role",
    ({ roles }) => Object.assign(roles.roles["cache"]!, { main: "attic", backups: ["studio"] }),
    [
      ["site-standby", 'services: "role": "cache"'],
      ["site-requires", 'services: "service:memo"'],
    ],
  ],
  [
    "a peer of the role",
    ({ roles, services }) => {
      Object.assign(roles.roles["cache"]!, { main: "attic", peers: ["studio"] });
      services.services[WEB]!.requires = [];
    },
    [["site-standby", 'services: "role": "cache"']],
  ],
  [
    "a backup that has the service anyway, since it is named",
    ({ roles, services }) => {
      Object.assign(roles.roles["cache"]!, { main: "attic", backups: ["studio"] });
      services.services[MEMO]!.hosts = ["studio"];
    },
    [],
  ],
  [
    "neither hosts nor a role",
    ({ services }) => {
      delete services.services[MEMO]!.role;
      services.services[WEB]!.requires = [];
    },
    [["site-nowhere", 'services: "name": "memo"']],
  ],
  [
    "another manager, whose service is there all the same",
    ({ services }) => (services.services[MEMO]!.managed_by = "mise"),
    [["site-other-manager", 'services: "managed_by": "mise"']],
  ],
  ["a host that nobody names", (site) => (site.host = "sutdio"), [["site-unknown-host"]]],
  [
    "something required that nobody provides, by a service and by a role",
    ({ services, roles }) => {
      services.services[WEB]!.requires = ["port:8081"];
      roles.roles["cache"]!.requires = ["network:mesh"];
    },
    [
      ["site-requires", 'services: "port:8081"'],
      ["site-requires", 'roles: "network:mesh"'],
    ],
  ],
  [
    "something required that a role provides",
    ({ services, roles }) => {
      services.services[WEB]!.requires = ["network:mesh"];
      roles.roles["spare"] = { description: "held elsewhere", main: "attic", provides: ["network:mesh"] };
    },
    [],
  ],
  [
    "paths and secrets are counted",
    ({ services }) => (services.services[WEB]!.requires = ["path:/etc/a", "path:/etc/b", "secret:TOKEN"]),
    [["site-requires-counted"]],
  ],
];

it.each(CASES)("%s", (_name, change, notes) => {
  expect(notesOf(changed(change))).toEqual(notes);
});

function messages(change: (site: Site) => void): readonly string[] {
  const compiled = compileSite(changed(change));
  valueOf(compiled);
  return compiled.kind === "ok" ? compiled.warnings.map(({ message }) => message) : [];
}

it.each([
  ["port:8081", "similar: port:8080"],
  ["network:memo", "similar: service:memo"],
  ["service:far", "service far provides it but does not run on this host"],
  ["class:unheard-of", "on host studio provides"],
])("what comes near to %s: %s", (token, near) => {
  const [first] = messages(({ services }) => {
    services.services[WEB]!.requires = [token];
    services.services.push({ ...services.services[MEMO]!, name: "far", role: undefined, hosts: ["attic"] });
  });
  expect(first).toMatch(new RegExp(`${near}$`));
});

it("counts say how many of which kind", () => {
  const [counted] = messages(({ services }) => (services.services[WEB]!.requires = ["path:/a", "secret:B", "path:/c"]));
  expect(counted).toContain("2 of kind path, 1 of kind secret");
});

it("without the contract's schemas the last note says loudly that nothing was validated", () => {
  expect(messages(() => undefined).at(-1)).toContain("NOTHING WAS SCHEMA-VALIDATED");
});

it("every code of a note has its case", () => {
  const source = readFileSync(new URL("../../../hosts/site-diagnostic.ts", import.meta.url), "utf8");
  const union = /type SiteNoteDiagnosticCode =([^;]*);/.exec(source)?.[1] ?? "";
  const codes = [...union.matchAll(/"([a-z-]+)"/g)].map(([, code]) => code);
  const tested = new Set(CASES.flatMap(([, , notes]) => notes.map(([code]) => code)));
  expect(codes.filter((code) => !tested.has(code ?? ""))).toEqual(["site-not-validated"]);
});
