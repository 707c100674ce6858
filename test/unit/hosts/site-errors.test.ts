/** Everything that refuses a host's goal: what it is called, and that it points at everybody who has a say in it. */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { compileSite } from "../../../hosts/compile-site.ts";
import { formatDiagnostic } from "../../../model/diagnostic.ts";
import { diagnosticsOf } from "../../support/results.ts";
import { type Site, changed, errorsOf } from "../../support/site-lab.ts";

type Case = readonly [name: string, change: (site: Site) => void, errors: readonly (readonly string[])[]];

const [WEB, MEMO] = [0, 1] as const;

const CASES: Readonly<Record<string, readonly Case[]>> = {
  "what the caller says": [
    ["a host key in capitals", (site) => (site.hostKey = site.hostKey.toUpperCase()), [["site-host-key"]]],
    ["a host key without its kind", (site) => (site.hostKey = "5c".repeat(32)), [["site-host-key"]]],
    ["a platform that the contract does not settle", (site) => (site.platform = "linux"), [["site-platform"]]],
    [
      "all of it at once, with the files",
      (site) => Object.assign(site, { platform: "android", hostKey: "", roles: { ...site.roles, roles: {} } }),
      [["site-platform"], ["site-host-key"], ["site-field", 'roles: "roles": {}']],
    ],
  ],
  "names in the model": [
    [
      "two services of one name, on whatever hosts",
      ({ services }) => services.services.push({ ...services.services[WEB]!, hosts: ["other"] }),
      [["site-service-twice", 'services: "name": "web"', 'services: "name": "web"']],
    ],
    [
      "two interlocks of one id",
      ({ services: { bundles } }) => (bundles["back"] = structuredClone(bundles["front"]!)),
      [["site-interlock-twice", 'services: "id": "disk-has-room"', 'services: "id": "disk-has-room"']],
    ],
    [
      "a domain that is nowhere, with all who name it",
      ({ services }) => {
        services.bundles["front"]!.domain = "demons";
        services.services[MEMO]!.domain = "demons";
      },
      [["site-undeclared", 'services: "domain": "demons"', 'services: "domain": "demons"']],
    ],
    [
      "a bundle that is nowhere",
      ({ services }) => (services.services[WEB]!.bundle = "fornt"),
      [["site-undeclared", 'services: "bundle": "fornt"']],
    ],
    [
      "a role that is nowhere",
      ({ services }) => (services.services[MEMO]!.role = "cahce"),
      [["site-undeclared", 'services: "role": "cahce"']],
    ],
    [
      "a name that every object has, and no file",
      ({ services }) => (services.services[MEMO]!.role = "constructor"),
      [["site-undeclared", 'services: "role": "constructor"']],
    ],
    [
      "a prefix that stands twice",
      ({ writers }) => writers.writers.push({ prefix: "com.apple.*", writer: "third-party" }),
      [["site-prefix-twice", 'writers: "prefix": "com.apple.*"', 'writers: "prefix": "com.apple.*"']],
    ],
    [
      "a prefix within another",
      ({ writers }) => writers.writers.push({ prefix: "net.harbour.lab.*", writer: "mise" }),
      [["site-prefix-nested", 'writers: "prefix": "net.harbour.*"', 'writers: "prefix": "net.harbour.lab.*"']],
    ],
  ],
  "what the host has": [
    [
      "a service for another platform, though somebody else manages it",
      ({ services }) =>
        Object.assign(services.services[WEB]!, {
          platform: "linux",
          managed_by: "external",
          systemd: { unit: "web.service" },
        }),
      [["site-wrong-platform", 'services: "platform": "linux"', 'services: "hosts": [']],
    ],
    [
      "and one that a role brings there",
      ({ services }) => (services.services[MEMO]!.platform = "android"),
      [["site-wrong-platform", 'services: "platform": "android"', 'services: "role": "cache"']],
    ],
    [
      "a service for any platform without a name for launchd",
      ({ services }) => {
        services.services[WEB]!.platform = "any";
        delete services.services[WEB]!.launchd;
      },
      [["site-no-launchd", 'services: "platform": "any"']],
    ],
  ],
  "what goes together there": [
    [
      "two domains",
      ({ services }) => {
        services.domains["agents"] = { description: "for users" };
        services.bundles["users"] = { description: "for users", domain: "agents" };
        Object.assign(services.services[MEMO]!, { domain: "agents", bundle: "users" });
      },
      [["site-two-domains", 'services: "domain": "daemons"', 'services: "domain": "agents"']],
    ],
    [
      "a service and its bundle in different domains",
      ({ services }) => {
        services.domains["agents"] = { description: "for users" };
        services.bundles["users"] = { description: "for users", domain: "agents" };
        services.services[MEMO]!.bundle = "users";
      },
      [["site-bundle-domain", 'services: "domain": "daemons"', 'services: "domain": "agents"']],
    ],
    [
      "services in a domain that is deliberately unmanaged",
      ({ services }) =>
        Object.assign(services.domains["daemons"]!, {
          comprehensive: false,
          opt_out_reason: "deliberately-unmanaged",
        }),
      [
        [
          "site-unmanaged-domain",
          'services: "opt_out_reason": "deliberately-unmanaged"',
          'services: "managed_by": "cfengine"',
          'services: "managed_by": "cfengine"',
        ],
      ],
    ],
    [
      "one unit of two services",
      ({ services }) => (services.services[MEMO]!.launchd!.label = "net.harbour.web"),
      [["site-unit-twice", 'services: "launchd": {', 'services: "launchd": {']],
    ],
    [
      "one port of two services",
      ({ services }) => (services.services[MEMO]!.provides = ["port:8080"]),
      [["site-token-twice", 'services: "port:8080"', 'services: "port:8080"']],
    ],
    [
      "a service that provides another by name",
      ({ services }) => services.services[WEB]!.provides!.push("service:memo"),
      [["site-token-twice", 'services: "service:memo"', 'services: "name": "memo"']],
    ],
    [
      "a label under no prefix",
      ({ services }) => (services.services[WEB]!.launchd!.label = "net.harbor.web"),
      [["site-no-writer", 'services: "label": "net.harbor.web"']],
    ],
    [
      "a label that is the stem of a prefix",
      ({ services }) => (services.services[WEB]!.launchd!.label = "net.harbour"),
      [["site-label-stem", 'services: "label": "net.harbour"', 'writers: "prefix": "net.harbour.*"']],
    ],
    [
      "a label of another writer",
      ({ services }) => (services.services[WEB]!.launchd!.label = "com.apple.web"),
      [["site-other-writer", 'services: "label": "com.apple.web"', 'writers: "writer": "apple"']],
    ],
    [
      "an interlock that is called as a service",
      ({ services }) => (services.bundles["front"]!.interlocks![0]!.id = "web"),
      [["site-interlock-id", 'services: "id": "web"', 'services: "name": "web"']],
    ],
    [
      "an interlock that nothing can wait for",
      ({ services }) => delete services.bundles["front"]!.interlocks![0]!.defines_class,
      [["site-interlock-class", 'services: "id": "disk-has-room"']],
    ],
  ],
  "values that reach the host": [
    ...["$(date)", "${HOME}", "@(list)", "a@{b}"].map(
      (text): Case => [
        `an argument with an expansion: ${text}`,
        ({ services }) => services.services[WEB]!.command.push(text),
        [["site-expansion", `services: "${text}"`]],
      ],
    ),
    [
      "one in a check of an interlock",
      ({ services }) => services.bundles["front"]!.interlocks![0]!.pre_action.command.push("$(x)"),
      [["site-expansion", 'services: "$(x)"']],
    ],
    [
      "one in a directory",
      ({ services }) => (services.services[WEB]!.working_dir = "/var/${name}"),
      [["site-expansion", 'services: "working_dir": "/var/${name}"']],
    ],
    [
      "an argument that is not in NFC",
      ({ services }) => services.services[WEB]!.command.push("cafe\u0301"),
      [["site-text", 'services: "cafe\u0301"']],
    ],
    [
      "half of a surrogate pair",
      ({ services }) => services.services[WEB]!.command.push("\ud83d"),
      [["site-text", 'services: "\\ud83d"']],
    ],
    ["an empty argument", ({ services }) => services.services[WEB]!.command.push(""), [["site-text", 'services: ""']]],
    ...["var/web", "/var//web", "/var/web/", "/var/./web", "/var/..", "//", `/${"a".repeat(1024)}`].map(
      (path): Case => [
        `a directory with a second spelling, or none: ${path.slice(0, 20)}`,
        ({ services }) => (services.services[WEB]!.working_dir = path),
        [["site-working-dir", `services: "working_dir": "${path}"`]],
      ],
    ),
    [
      "an exit code that no program has, a time-out that is no bound",
      ({ services }) =>
        Object.assign(services.bundles["front"]!.interlocks![0]!.pre_action, {
          expect_exit: 256,
          timeout_seconds: 3601,
        }),
      [
        ["site-range", 'services: "expect_exit": 256'],
        ["site-range", 'services: "timeout_seconds": 3601'],
      ],
    ],
    [
      "a label and a user that are too long",
      ({ services }) => {
        services.services[WEB]!.launchd!.label = `net.harbour.${"a".repeat(117)}`;
        services.services[WEB]!.runs_as = "u".repeat(33);
      },
      [
        ["site-range", `services: "label": "net.harbour.${"a".repeat(117)}"`],
        ["site-range", `services: "runs_as": "${"u".repeat(33)}"`],
      ],
    ],
  ],
};

describe.each(Object.entries(CASES))("%s", (_stage, cases) => {
  it.each(cases)("%s", (_name, change, errors) => {
    expect(errorsOf(changed(change))).toEqual(errors);
  });
});

it("a conflict names what it is about, every writer with file, line and value, and a way out", () => {
  const [error] = diagnosticsOf(
    compileSite(changed(({ services }) => (services.services[MEMO]!.provides = ["port:8080"]))),
  );
  const text = formatDiagnostic(error!);
  expect(text).toMatch(/provides port:8080: service web provides port:8080 \(services:\d+:\d+\), service memo .*\d+\)/);
  expect(text).toMatch(/\n {2}try: \S/);
});

it("every code of an error has its case here or in the tests of files and schemas", () => {
  const source = readFileSync(new URL("../../../hosts/site-diagnostic.ts", import.meta.url), "utf8");
  const union = /type SiteErrorDiagnosticCode =([^;]*);/.exec(source)?.[1] ?? "";
  const codes = [...union.matchAll(/"([a-z-]+)"/g)].map(([, code]) => code);
  const tested = new Set(
    Object.values(CASES).flatMap((cases) => cases.flatMap(([, , errors]) => errors.map(([code]) => code))),
  );
  expect(codes.filter((code) => !tested.has(code ?? ""))).toEqual(["site-schema", "site-goal", "site-contract"]);
});
