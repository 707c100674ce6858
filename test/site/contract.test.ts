/** The compiler beside the tendcf contract: its schemas, its examples, its lint, its projector, and other people's tools. */
import { mkdtempSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { z } from "zod";
import { readYaml, roundedData } from "../../codec/yaml/read-yaml.ts";
import { processTerminal } from "../../client/cli/output/terminal.ts";
import { createSession } from "../../client/cli/session.ts";
import { projectGoal } from "../../client/cli/site/projector.ts";
import { compileSite, type SiteRequest } from "../../hosts/compile-site.ts";
import { CONTRACT_DOCUMENTS, type ContractDocument } from "../../hosts/contract-schemas.ts";
import { rolesForm, servicesForm, writersForm } from "../../hosts/input-forms.ts";
import { type Json, withChange } from "../support/changed-json.ts";
import { valueOf } from "../support/results.ts";
import { runInProcess } from "../support/run-cli.ts";
import { SITES, siteRequests } from "../support/site-fixtures.ts";
import { smallSite, requestOf } from "../support/site-lab.ts";
import { describeTendcf } from "../support/tendcf.ts";

const NAME = "schemas, rfc8785 and jsonschema, the contract's lint and projector";

describeTendcf(NAME, (tendcf) => {
  const requests = SITES.flatMap((site) => siteRequests(site, tendcf.schemas));
  const goals = requests.flatMap((request) => {
    const compiled = compileSite(request);
    return compiled.kind === "ok"
      ? [{ name: `${request.host} ${request.texts.services.text.split("\n")[0]}`, ...compiled.value }]
      : [];
  });

  it("the schemas change no goal and no verdict of the golden sites", () => {
    for (const request of requests) {
      const [with_, without] = [request, { ...request, contract: undefined }].map(compileSite);
      expect(with_?.kind).toBe(without?.kind);
      if (with_?.kind === "ok" && without?.kind === "ok") expect(with_.value).toEqual(without.value);
    }
    expect(goals.length).toBeGreaterThan(12);
  });

  it("rfc8785 writes the same bytes, jsonschema takes every goal, lint and projector find nothing", () => {
    const answers = tendcf.judge(
      goals.flatMap(({ text, goal }) => [
        { ask: "canonical", text },
        { ask: "valid", schema: "goal-file", document: goal },
        { ask: "lint", text },
        { ask: "projection", text },
      ]),
    );
    expect(answers).toEqual(goals.flatMap(({ text }) => [text, true, [], []]));
  });

  describe("--project", () => {
    const session = createSession({ ...processTerminal(), out: () => undefined, err: () => undefined }, "text");

    it("gives the bytes that the contract expects of its own example", async () => {
      const projected = await projectGoal(session, tendcf.folder, tendcf.text("examples/goal-file.json"));
      expect(projected).toBe(tendcf.text("examples/host_specific.json"));
    });

    it("prints what the host would read, while --out has the goal", async () => {
      const file = (start: string): string => fileURLToPath(new URL(`../golden/site/${start}`, import.meta.url));
      const folder = mkdtempSync(join(tmpdir(), "tenure-site-"));
      const out = join(folder, "goal.json");
      const inputs = { services: "one-service/01-input-services.yaml", roles: "common/02-input-roles.yaml" };
      const others = { writers: "common/03-input-writers.yaml", "device-trust": "common/04-input-trust.yaml" };
      const argv = [
        ...Object.entries({ ...inputs, ...others }).flatMap(([name, start]) => [`--${name}`, file(start)]),
        ...["--host", "studio", "--platform", "macos", "--host-key", `ed25519:${"57".repeat(32)}`],
        ...["--tendcf", tendcf.folder, "--project", "--out", out],
      ];
      const ended = await runInProcess(["site", "compile", ...argv], { PATH: process.env["PATH"] ?? "" });
      const [goal, expected] = [out, file("one-service/06-output-studio.json")].map((name) =>
        readFileSync(name, "utf8"),
      );
      rmSync(folder, { recursive: true });
      expect([ended.code, goal]).toEqual([0, expected]);
      expect(Object.keys(JSON.parse(ended.out) as object)).toEqual(["vars"]);
    });

    it("ends with the reason where the projector refuses", async () => {
      const goal = { domains: { supervision: { entries: { service: { a: { command: ["$(x)"] } } } } } };
      await expect(projectGoal(session, tendcf.folder, JSON.stringify(goal))).rejects.toMatchObject({
        body: { code: "refused", message: expect.stringContaining("$(") as unknown },
      });
    });
  });

  const FORMS: Readonly<Partial<Record<ContractDocument, z.ZodType>>> = {
    services: servicesForm,
    roles: rolesForm,
    "launchd-writers": writersForm,
  };
  /** Inputs of all golden sites and the contract's own, by their schema. */
  const inputs: readonly (readonly [ContractDocument, Json])[] = [
    ...SITES.flatMap((site) => siteRequests(site).slice(0, 1)).flatMap(({ texts }) => [
      ["services", dataOf(texts.services)] as const,
      ["roles", dataOf(texts.roles)] as const,
      ["launchd-writers", dataOf(texts.writers)] as const,
    ]),
    ["services", tendcf.data("examples/services.yml")],
    ["roles", tendcf.data("examples/roles.yml")],
    ["launchd-writers", tendcf.data("examples/launchd-writers.yml")],
  ];
  const STRANGE: readonly Json[] = [
    ...[0, 1, 30, -1, 1.5, 1e300, true, false, null, "", [], {}, "a", "A", "a-b", "-a", "a_b", "_a", "a.b", "a b", "ä"],
    ...["a".repeat(64), "a".repeat(65), "port:80", "port:", "port: 80", "prot:80", `path:${"😀".repeat(195)}`],
    ...[`path:${"😀".repeat(196)}`, "TOKEN", "T0_K", "0T", "net.harbour.web", "net.harbour.*", "net.*", "net..a"],
    ...["web.service", "web.mount", "macos", "linux", "any", "cfengine", "apple", "mise", "deliberately-unmanaged"],
    ...["not-yet-migrated", ["a", "a"], ["a", "b"], { A: "B" }, { a: "b" }, { constructor: "A" }],
  ];
  const value = fc.oneof(
    fc.jsonValue({ maxDepth: 1 }).map((json) => json as Json),
    fc.constantFrom(...STRANGE),
  );
  const change = fc.record({
    place: fc.integer({ min: 1, max: 120 }),
    mode: fc.constantFrom("put", "drop", "add"),
    value,
  });
  /** Python's `$` also matches before a last line end, so such texts are left out. */
  const changedInputs = fc
    .tuple(fc.constantFrom(...inputs), fc.array(change, { maxLength: 2 }))
    .map(([[schema, start], changes]) => {
      const document = changes.reduce<Json>(
        (whole, { place, mode, value }) => withChange(whole, place, mode, value),
        start,
      );
      return { schema, document };
    })
    .filter(({ document }) => !/\\n"|__proto__/.test(JSON.stringify(document)));
  const byOurs = (schema: ContractDocument, document: Json): boolean =>
    tendcf.schemas.errorsOf(schema, document).length === 0;

  describe("our forms refuse nothing that the schemas accept, and accept nothing that they refuse", () => {
    const expectOneVerdict = (schema: ContractDocument, document: Json): boolean => {
      const isValid = byOurs(schema, document);
      expect([FORMS[schema]?.safeParse(document).success, document]).toEqual([isValid, document]);
      return isValid;
    };

    it("whatever stands at any place of a site with every field", () => {
      const { services, roles, writers } = siteRequests("every-field")[0]!.texts;
      const verdicts = { true: 0, false: 0 };
      for (const [schema, text] of [
        ["services", services],
        ["roles", roles],
        ["launchd-writers", writers],
      ] as const) {
        const whole = dataOf(text);
        for (let place = 1; ; place += 1) {
          const changes = STRANGE.map((strange) => withChange(whole, place, "put", strange));
          const others = [withChange(whole, place, "drop", null), withChange(whole, place, "add", "a")];
          if (JSON.stringify(others[0]) === JSON.stringify(whole)) break;
          for (const document of [...changes, ...others]) verdicts[`${expectOneVerdict(schema, document)}`] += 1;
        }
      }
      expect(Math.min(verdicts.true, verdicts.false)).toBeGreaterThan(500);
    });

    it("and after several changes of any site", async () => {
      await fc.assert(
        fc.property(changedInputs, ({ schema, document }) => void expectOneVerdict(schema, document)),
        { numRuns: 3_000 },
      );
    });
  });

  it("jsonschema gives the verdicts that we have from the same schemas", async () => {
    const asked = await fc.sample(changedInputs, 1_000);
    for (const { goal } of goals)
      for (const { place, mode, value } of await fc.sample(change, 20))
        asked.push({ schema: "goal-file", document: withChange(goal as unknown as Json, place, mode, value) });
    const theirs = tendcf.judge(asked.map((each) => ({ ask: "valid", ...each })));
    const differing = asked.filter(({ schema, document }, index) => byOurs(schema, document) !== theirs[index]);
    expect(differing).toEqual([]);
    expect(new Set(theirs)).toEqual(new Set([true, false]));
  });

  describe("the contract's own examples", () => {
    const exampleWith = (replaced: Readonly<Record<string, string>>): SiteRequest => {
      const file = (name: string) => ({ name, text: replaced[name] ?? tendcf.text(`examples/${name}`) });
      return {
        ...requestOf(smallSite(), tendcf.schemas),
        host: "mac",
        texts: {
          services: file("services.yml"),
          roles: file("roles.yml"),
          writers: file("launchd-writers.yml"),
          deviceTrust: requestOf(smallSite()).texts.deviceTrust,
        },
      };
    };

    it("compile", () => {
      const { goal, text } = valueOf(compileSite(exampleWith({})));
      expect(Object.keys(goal.domains.supervision?.entries.service ?? {}).length).toBeGreaterThan(0);
      expect(tendcf.judge([{ ask: "lint", text }])).toEqual([[]]);
    });

    const broken = readdirSync(`${tendcf.folder}/examples/broken`, { withFileTypes: true })
      .filter((each) => each.isDirectory())
      .flatMap(({ name }) => {
        const files = readdirSync(`${tendcf.folder}/examples/broken/${name}`);
        const inputs = files.filter((file) => ["services.yml", "roles.yml", "launchd-writers.yml"].includes(file));
        return inputs.length === 0 ? [] : [{ name, inputs }];
      });

    it.each(broken)("$name is refused", ({ name, inputs }) => {
      const texts = inputs.map((file) => [file, tendcf.text(`examples/broken/${name}/${file}`)] as const);
      expect(compileSite(exampleWith(Object.fromEntries(texts))).kind).toBe("error");
    });
  });

  it("every schema that is asked is one of the contract", () => {
    for (const name of CONTRACT_DOCUMENTS) expect(tendcf.text(`schema/${name}.schema.json`)).toContain("2020-12");
  });
});

function dataOf({ name, text }: { readonly name: string; readonly text: string }): Json {
  const [document] = valueOf(readYaml(name, text));
  if (document === undefined) throw new Error(`${name} is empty`);
  return roundedData(document) as Json;
}
