/** `service refresh`, `upgrade` and `export` through the API; the submissions that they start are compiled here. */
import { readFileSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { Registry } from "prom-client";
import { beforeEach, describe, expect, test } from "vitest";
import { readServiceFiles } from "../../../client/cli/services/service-files.ts";
import type { SubmissionDocument } from "../../../contract/documents.ts";
import { dueServices } from "../../../server/integrations/sources/plans/due-services.ts";
import { addStoreMetrics } from "../../../server/operations/system/store-metrics.ts";
import { type TestApi, openTestApi } from "../../support/api-server.ts";
import { body, commit, testFolder } from "../../support/graph-bodies.ts";
import { ServiceLab } from "../../support/service-lab.ts";

const HOSTNAME = "/lab:system/hostname";
let api: TestApi;
let lab: ServiceLab;

beforeEach(async () => {
  api = await openTestApi();
  lab = new ServiceLab(api.store);
  await lab.add("r1", { labels: { role: "leaf" }, variables: { a: "x" } });
  await lab.add("r2");
});

const definition = (version: string, value: string): string =>
  `kind: definition\nname: host\nversion: "${version}"\nrules: [{ path: "${HOSTNAME}", value: "${value}" }]\n---\n`;
const instance = (name: string, targets: string, more = ""): string =>
  `kind: service\nname: ${name}\ndefinition: host\ntargets: [${targets}]\n${more}\n---\n`;

/** Runs a command that starts a change, and returns what it submitted and its warnings. */
async function submitted(...args: readonly string[]): Promise<{ document: SubmissionDocument; err: string }> {
  const { code, err } = await api.cli("service", ...args, "--no-wait");
  expect(code, err).toBe(0);
  const run = api.temporal.started.at(-1);
  if (run?.workflow !== "changeService" || run.input.submission.kind !== "put") throw new Error("no put was started");
  const text = await api.store.documents.getText(run.input.submission.document);
  return { document: JSON.parse(text) as SubmissionDocument, err };
}

async function apply(...args: readonly string[]): Promise<string> {
  const { document, err } = await submitted(...args);
  await lab.record(document);
  return err;
}

const list = async (): Promise<string> => (await api.cli("service", "list")).out;

/** Rewrites the instance as an older release stored it. */
async function forgetInputs(name: string): Promise<void> {
  const { definition: used, parameters, targets } = (await api.store.service(name))!;
  const services = [{ kind: "put" as const, name, definition: used, parameters, targets }];
  await api.store.commitRevision(commit(body({ services }), `older ${name}`));
}

describe("refresh", () => {
  test("case 232: a later device is reported, and --all covers it and nothing else", async () => {
    await lab.add("r3");
    await lab.record(definition("1", "h") + instance("s", "role=leaf") + instance("t", "r3"));
    await lab.set("r2", { labels: { role: "leaf" } });
    await lab.set("new", { labels: { role: "leaf" } });
    expect(await list()).toMatch(/^s .* consistent, outdated /mu);
    expect((await api.cli("status")).out).toContain(
      "outdated services:\n  s: targeted but not covered: r2\n  s: targeted but not imported yet: new\nnext: tenure import new\nnext: tenure service refresh --all\n",
    );
    const shown = (await api.cli("service", "show", "s")).out;
    expect(shown).toContain("selector role=leaf\n");
    // A refresh by name would also undo overrides.
    expect(shown).toContain("not covered: r2. Run: tenure service refresh --all\n");
    const { document, err } = await submitted("refresh", "--all");
    expect(document.refresh).toEqual(["s"]);
    expect(err).toContain("service s stays outdated: targeted but not imported yet: new");
    await lab.record(document);
    expect(await lab.value("r2", HOSTNAME)).toBe("h");
    expect(await list()).not.toContain("not covered");
  });

  test("a selector that matches nothing is refused by a put and by a refresh, until it matches again", async () => {
    const files = definition("1", "h") + instance("s", "role=leaf");
    await lab.record(files);
    await lab.set("r1", { labels: { role: "spine" } });
    await expect(lab.compile(files)).rejects.toThrow();
    await expect(lab.compile({ refresh: ["s"] })).rejects.toThrow("selector role=leaf matches no device");
    await lab.set("r2", { labels: { role: "leaf" } });
    await apply("refresh", "--all");
    expect([await lab.value("r1", HOSTNAME), await lab.value("r2", HOSTNAME)]).toEqual([undefined, "h"]);
  });

  test("--all, an upgrade and a sync leave out a service whose selector has lost its last device", async () => {
    await lab.set("r2", { labels: { role: "spine" } });
    await lab.record(definition("1", "h") + instance("s", "role=leaf") + instance("t", "role=spine"));
    await lab.set("r1", { labels: { role: "typo" } });
    await lab.add("r3", { labels: { role: "spine" } });
    const warning = "service s is left out, because no device matches role=leaf";
    const owned = { labels: ["role"], variables: [] };
    const bindings = ["d-r1", "d-r3"].map((device) => ({ device, owned, dropped: owned }) as never);
    expect(await dueServices(lab.context, bindings, await api.store.devices())).toMatchObject({
      services: ["t"],
      notes: [{ service: "s", kind: "left-out", message: expect.stringContaining("no device matches role=leaf") }],
    });
    expect(await apply("refresh", "--all")).toContain(warning);
    await lab.record(definition("2", "i"));
    expect(await apply("upgrade", "host", "--to", "2")).toContain(warning);
    expect([await lab.value("r1", HOSTNAME), await lab.value("r3", HOSTNAME)]).toEqual(["h", "i"]);
  });

  test("uses the parameters at the time of the compile, with their spellings, and keeps the origin", async () => {
    const put = (type: string): Promise<void> =>
      lab.record({
        directories: ["/net"],
        files: [
          {
            name: "s.yaml",
            directory: "/net",
            text: definition("1", "${vars.a}-${params.type}") + instance("s", "r1", `parameters: { type: ${type} }`),
          },
        ],
      });
    await put("1");
    const { document } = await submitted("refresh", "s");
    await put("0x8100");
    await lab.set("r1", { name: "r9", formerNames: ["r1"], variables: { a: "y" } });
    await lab.record(document);
    expect(await lab.value("r1", HOSTNAME)).toBe("y-0x8100");
    expect((await api.store.service("s"))?.details?.origin).toBe("/net");
  });

  test("keeps the key order of a map parameter; another order is a change only by its result", async () => {
    const files = (value: string, map: string): string =>
      definition("1", value) + instance("s", "r1", `parameters: { m: { ${map} } }`);
    const keys = "${params.m.map(k, k).join('-')}";
    await lab.record(files(keys, "b: 1, a: 2"));
    expect((await lab.compile({ refresh: ["s"] })).empty).toBe(true);
    await lab.record(files("${params.m.a}", "b: 1, a: 2"));
    expect((await lab.compile(files("${params.m.a}", "a: 2, b: 1"))).empty).toBe(true);
  });

  test("an instance of an older release keeps its spellings, and --all says that it is left out", async () => {
    const parameters = "parameters: { type: 0x8100, phone: +1555, n: 7 }";
    await lab.record(definition("1", "${params.type} ${params.phone} ${params.n}") + instance("s", "r1", parameters));
    await forgetInputs("s");
    expect((await submitted("refresh", "--all")).err).toContain("recorded no inputs: s. They may be outdated");
    const { document } = await submitted("refresh", "s", "--all-targets");
    expect(document.allTargets).toBe(true);
    await lab.record(document);
    expect(await lab.value("r1", HOSTNAME)).toBe("0x8100 +1555 7");
  });

  test("the metric counts outdated services", async () => {
    const metrics = new Registry();
    addStoreMetrics(metrics, api.context);
    await lab.record(definition("1", "h") + instance("s", "role=leaf"));
    expect(await metrics.metrics()).toContain("\ntenure_services_outdated 0\n");
    await lab.set("r2", { labels: { role: "leaf" } });
    expect(await metrics.metrics()).toContain("\ntenure_services_outdated 1\n");
  });

  test("--all leaves out paused and pinned services, and says so", async () => {
    await lab.record(definition("1", "one") + instance("s", "r1", "version: 1") + instance("t", "r2"));
    await lab.record(definition("2", "two"));
    await api.cli("service", "pause", "t");
    const { document, err } = await submitted("refresh", "--all");
    expect(err).toContain("tenure service upgrade host s --to 2");
    expect(err).toContain("service t is paused and is left out");
    expect((await lab.compile(document)).empty).toBe(true);
  });

  test.each([
    [["refresh"], "either service names or --all"],
    [["refresh", "s", "--all"], "either service names or --all"],
    [["refresh", "nope"], "there is no service nope"],
    [["upgrade", "nope", "--to", "1"], "there is no definition nope"],
    [["upgrade", "host", "--to", "7"], "has no version 7; available: 1"],
    [["export", "nope", "--out", "unused"], "there is no service nope"],
  ])("%j is refused", async (args, message) => {
    await lab.record(definition("1", "h") + instance("s", "r1"));
    expect((await api.cli("service", ...args)).err).toContain(message);
    expect(api.temporal.started).toEqual([]);
  });
});

describe("upgrade", () => {
  test("moves named or all instances, also to a version that only the history has", async () => {
    await lab.record(definition("1", "one") + instance("s", "r1", "version: 1") + instance("t", "r2"));
    await lab.record(definition("2", "two"));
    await lab.record(definition("3", "three"));
    const values = async () => [await lab.value("r1", HOSTNAME), await lab.value("r2", HOSTNAME)];
    await apply("upgrade", "host", "s", "--to", "2");
    expect(await values()).toEqual(["two", "one"]);
    await apply("upgrade", "host", "--to", "3");
    expect(await values()).toEqual(["three", "three"]);
    expect((await api.store.services()).map(({ details }) => details?.inputs?.pinned)).toEqual([true, undefined]);
    await apply("upgrade", "host", "t", "--to", "1");
    await apply("refresh", "t");
    expect(await values()).toEqual(["three", "one"]);
    expect(await api.store.definitions()).toMatchObject([{ version: "3" }]);
  });

  test("only an upgrade changes the version of an instance of an older release", async () => {
    await lab.record(definition("1", "one") + instance("s", "role=leaf"));
    await forgetInputs("s");
    await lab.record(definition("2", "two"));
    expect((await api.cli("service", "show", "s")).out).toContain("inputs unknown");
    const { document, err } = await submitted("refresh", "s");
    expect(err).toContain("kept no selector");
    expect((await lab.compile(document)).empty).toBe(true);
    await apply("upgrade", "host", "--to", "2");
    expect(await lab.value("r1", HOSTNAME)).toBe("two");
  });
});

describe("export", () => {
  const PORTS = `kind: pool
name: mtus
range: { from: 1000, to: 1100 }
---
kind: providerConfig
name: site
family: junos
spec: {}
---
kind: definition
name: port
version: 1
description: "a: b\\n# c \\u202e"
parameters:
  type: object
  properties: { name: {}, speed: { type: integer }, tag: { default: 0x10 }, note: {}, secret: {} }
rules:
  - path: /lab:ports/port[name='\${params.name}-\${params.tag}']
    value: { speed: "\${params.speed}", mtu: "\${allocate('mtus')}" }
---
`;
  const port = (name: string, parameters: string): string =>
    `kind: service\nname: ${name}\ndefinition: port\ndescription: "yes"\ntargets: ["*"]\nparameters: ${parameters}\n---\n`;

  async function exported(...names: readonly string[]): Promise<{ out: string; files: string[] }> {
    const out = join(testFolder(), "out");
    const { code, err } = await api.cli("service", "export", ...names, "--out", out);
    expect(code, err).toBe(0);
    const files = readdirSync(out, { recursive: true, encoding: "utf8" }).filter((each) => each.endsWith(".yaml"));
    return { out, files: files.map((each) => each.replace(/-\w{8}\./u, ".")).sort() };
  }

  async function expectNoChange(...paths: readonly string[]): Promise<void> {
    const read = JSON.parse(JSON.stringify(await readServiceFiles(paths))) as SubmissionDocument;
    expect((await lab.compile(read)).empty).toBe(true);
  }

  test("writes files that put without change", async () => {
    await lab.add("r3");
    const text =
      PORTS +
      port("a", `{ name: 0x8100, speed: 18446744073709551615, note: ["007", "true", "", TRUE, {}] }`) +
      port("b", `{ name: "18446744073709551615", speed: +5, secret: { secretRef: "env:X" } }`) +
      port("old", "{ name: old, speed: 18446744073709551614 }") +
      definition("1/x", "one") +
      instance("pinned", "r1", `version: "1/x"`) +
      instance("behind", "r2");
    await lab.record({ directories: ["/net"], files: [{ name: "s.yaml", directory: "/net", text }] });
    await lab.record(definition("2", "two") + instance("newest", "r3"));
    await lab.set("r3", { name: "r9", formerNames: ["r3"] });
    const { out, files } = await exported();
    expect(files).toEqual([
      ".earlier/host-1_x.yaml",
      "definitions/host.yaml",
      "definitions/port.yaml",
      "pools/mtus.yaml",
      "provider-configs/site.yaml",
      ...["a", "b", "behind", "newest", "old", "pinned"].map((name) => `services/${name}.yaml`),
    ]);
    const file = join(out, "services/a.yaml");
    expect(readFileSync(file, "utf8")).toContain("name: 0x8100\n");
    expect(statSync(file).mode & 0o077).toBe(0);
    await expectNoChange(out);
    await expectNoChange(file);
    expect((await api.cli("service", "export", "--out", out)).err).toContain("No file was written");
    expect((await exported("a")).files).toEqual(["definitions/port.yaml", "pools/mtus.yaml", "services/a.yaml"]);
  });

  test("also after a pool has grown", async () => {
    await lab.record(PORTS + port("a", "{ name: a, speed: 1 }"));
    await lab.record(PORTS.replace("1100", "1200"));
    await expectNoChange((await exported()).out);
  });

  test("also for instances of an older release", async () => {
    const rule = `{ path: "/lab:ports/port[name='p']/speed", value: "\${params.n}" }`;
    await lab.record(
      `kind: definition\nname: host\nversion: 1\nparameters: { properties: { n: { type: integer } } }\nrules: [${rule}]\n---\n` +
        instance("s", "role=leaf", "parameters: { n: 18446744073709551615 }"),
    );
    await forgetInputs("s");
    await expectNoChange((await exported()).out);
    await lab.record(definition("2", "two"));
    await expectNoChange((await exported("s")).out);
  });
});
