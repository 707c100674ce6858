import { describe, expect, test } from "vitest";
import { type Diagnostic, type Result, failure, formatDiagnostic } from "../../../../model/diagnostic.ts";
import { displayValue } from "../../../../model/value.ts";
import { CompileBudget } from "../../../../services/compile/compile-budget.ts";
import { compileDefinition } from "../../../../services/compile/compile-definition.ts";
import { compileInstances } from "../../../../services/compile/compile-targets.ts";
import { type KnownDefinition, prepareInstances } from "../../../../services/compile/prepare-instances.ts";
import { redactParameters } from "../../../../services/compile/secret-parameters.ts";
import { definitionsIn } from "../../../../services/nested/parts.ts";
import { hideSecrets, secretParameters } from "../../../../services/review/document-secrets.ts";
import type { DefinitionDocument, InstanceDocument } from "../../../../services/documents/document-types.ts";
import { readSubmission } from "../../../../services/documents/documents.ts";
import { withNested } from "../../../../services/nested/submission-nesting.ts";
import { conflictsOf } from "../../../../services/ownership/checks/conflicts.ts";
import type { PutInstance } from "../../../../services/ownership/propose.ts";
import { network } from "../../../support/ownership-network.ts";
import { valueOf } from "../../../support/results.ts";

/** By name: the fields of a definition, from line 4 of a file of that name. */
type Definitions = Readonly<Record<string, string>>;

async function resolve(definitions: Definitions, parameters = "{}", asStored = false) {
  const written = Object.entries(definitions).map(([name, fields]) => ({
    name,
    text: `kind: definition\nname: ${name}\nversion: 1\n${fields}`,
  }));
  const files = asStored
    ? valueOf(readSubmission(written)).definitions.map(({ name, json }) => ({ name, text: JSON.stringify(json) }))
    : written;
  const text = `{kind: service, name: s, definition: outer, targets: [r1, r2], parameters: ${parameters}}`;
  const { definitions: given, instances } = valueOf(readSubmission([...files, { name: "s", text }]));
  const errors: Diagnostic[] = given
    .map(compileDefinition)
    .flatMap((each) => (each.kind === "ok" ? [] : each.diagnostics));
  const outer = { definition: given.find(({ name }) => name === "outer")!, document: "outer" };
  const library = { given, stored: [], services: [], digestOf: ({ name }: DefinitionDocument) => name };
  const known = await withNested(new Map<InstanceDocument, KnownDefinition>([[instances[0]!, outer]]), library, errors);
  return { known, errors };
}

async function compile(...input: Parameters<typeof resolve>): Promise<Result<readonly PutInstance[]>> {
  const { known, errors } = await resolve(...input);
  if (errors.length > 0) return failure(errors);
  const budget = new CompileBudget();
  return compileInstances(valueOf(prepareInstances(known)), {
    targetOf: (device) => ({
      id: device,
      device,
      schema: network,
      budget,
      metadata: { labels: { role: device === "r1" ? "leaf" : "spine" }, variables: { port: `${device}-eth` } },
      isSecret: ({ name }) => name === "password",
      secrets: { seal: ({ type, text }) => Promise.resolve({ kind: "sealed", type, keyId: "test", hmac: text }) },
    }),
    canonicalText: (json) => JSON.stringify(json),
    breathe: () => Promise.resolve(),
  });
}

async function nodes(...input: Parameters<typeof resolve>): Promise<readonly string[]> {
  return [...valueOf(await compile(...input))[0]!.yields].flatMap(([device, yields]) =>
    yields.map(({ text, value }) => `${device} ${text} = ${value ? displayValue(value) : ""}`),
  );
}

async function errorsOf(...input: Parameters<typeof resolve>): Promise<readonly string[]> {
  const result = await compile(...input);
  return result.kind === "ok" ? [] : result.diagnostics.map((each) => formatDiagnostic(each).split("\n")[0]!);
}

const port = `parameters: {type: object, required: [name], properties: {name: {type: string}, mtu: {type: integer, default: 1500}}}
rules: [{path: "/interfaces/interface[name='\${params.name}']/mtu", value: "\${params.mtu}"}]`;
const host = `rules: [{path: /system/hostname, value: "\${params.name}"}]`;
const nests = (...entries: readonly string[]): string =>
  `definitions:\n${entries.map((each) => `  - ${each}`).join("\n")}`;

describe("parameters", () => {
  test("are evaluated for each device and round, and get their defaults", async () => {
    const outer = nests(
      "{definition: port, for: n in params.ports, when: n > 1, parameters: {name: '${vars.port}${n}', mtu: '${n * 100}'}}",
      `{definition: port, parameters: '\${{"name": device}}'}`,
    );
    expect(await nodes({ outer, port }, "{ports: [1, 2]}")).toEqual([
      "r1 /net:interfaces/interface[name='r1-eth2']/mtu = 200",
      "r1 /net:interfaces/interface[name='r1']/mtu = 1500",
      "r2 /net:interfaces/interface[name='r2-eth2']/mtu = 200",
      "r2 /net:interfaces/interface[name='r2']/mtu = 1500",
    ]);
  });

  test.each([
    ["0x8100", "0x8100", false],
    ["0x8100", "0x8100", true],
    ["'${params.n}'", "0x10", false],
    ["18446744073709551615", "18446744073709551615", true],
  ])("keep the type and spelling of %s", async (name, expected, asStored) => {
    const outer = nests(`{definition: host, targets: r1, parameters: {name: ${name}}}`);
    const typed = `parameters: {properties: {name: {type: integer}}}\n${host}`;
    expect(await nodes({ outer, host: typed }, "{n: 0x10}", asStored)).toEqual([
      `r1 /net:system/hostname = ${expected}`,
    ]);
  });

  test.each([
    [
      "{name: e0, mtu: big}",
      "outer:6:33, outer:5:5, s:1:1: on r1, r2: in outer > port: parameters.mtu must be integer",
    ],
    [
      "{name: e0, mut: 1}",
      "outer:6:28, outer:5:5, s:1:1: on r1, r2: in outer > port: parameters.mut is not a known parameter",
    ],
    ["${1}", "outer:6:17, outer:5:5, s:1:1: on r1, r2: in outer > port: parameters must be a map"],
  ])("%s is refused at its line", async (parameters, error) => {
    const outer = nests(`definition: port\n    parameters: ${parameters}`);
    expect(await errorsOf({ outer, port })).toEqual([expect.stringContaining(error)]);
  });

  test("pass a secret reference on, and no literal that the rule would refuse", async () => {
    const login = `rules: [{path: /system/password, value: "\${params.key}"}]`;
    const outer = nests("{definition: login, parameters: {key: '${params.pw}'}}");
    const [put] = valueOf(await compile({ outer, login }, "{pw: {secretRef: 'env:PW'}}"));
    expect(put!.yields.get("r1")).toMatchObject([{ secretRef: "env:PW", value: { kind: "sealed" } }]);
    const errors = await errorsOf({ outer, login }, "{pw: hunter2}");
    expect(errors).toEqual([expect.stringContaining("[rule-secret-literal]")]);
    expect(errors.join()).not.toContain("hunter2");
  });

  test.each([
    ["parameters: {user: {key: '${params.pw}'}, name: '${params.site}'}", { pw: "hunter2" }],
    ["parameters: {user: '${params.admin}'}", { admin: { key: "hunter2" } }],
    [`parameters: '\${{"user": {"key": params.pw}}}'`, { pw: "hunter2" }],
    ["for: p in params.all, parameters: {user: {key: '${p}'}}", { all: ["hunter2"] }],
    [`for: 'u in [{"key": params.pw}]', parameters: {user: '\${u}'}`, { pw: "hunter2" }],
  ])("that feed a secret are redacted: %s", async (fields, given) => {
    const { known } = await resolve({
      outer: nests(`{definition: middle, ${fields}}`),
      middle: nests("{definition: login, parameters: {word: '${params.user.key}'}}"),
      login: `rules: [{path: /system/password, value: "\${params.word}"}]`,
    });
    const documents = definitionsIn([...known.values()][0]!).map(({ definition }) => definition.json);
    const names = secretParameters(documents, () => true);
    const shown = JSON.stringify(redactParameters({ ...given, site: "ams" }, names));
    expect(shown).not.toContain("hunter2");
    expect(shown).toContain("ams");
  });
});

test("the spelling of a literal secret is hidden in a diff", async () => {
  const { known } = await resolve({
    outer: nests("{definition: login, parameters: {word: 0xc0ffee}}"),
    login: `rules: [{path: /system/password, value: "\${params.word}"}]`,
  });
  const documents = definitionsIn([...known.values()][0]!).map(({ definition }) => definition.json);
  expect(JSON.stringify(documents)).toContain("c0ffee");
  expect(JSON.stringify(hideSecrets(documents, [], () => true))).not.toMatch(/c0ffee|12648430/u);
});

describe("targets", () => {
  const on = (targets: string): Definitions => ({
    outer: nests(`{definition: host, parameters: {name: x}, targets: ${targets}}`),
    host,
  });

  test.each([
    ["[r2]", ["r2"]],
    ["[role=leaf]", ["r1"]],
    ["{selector: {role: spine}}", ["r2"]],
    ["'r*'", ["r1", "r2"]],
    ["[role=border]", []],
    ["'${params.ends}'", ["r2"]],
    ["['${params.ends[0]}', r1]", ["r1", "r2"]],
    ["'${[]}'", []],
  ])("%s selects %j", async (targets, devices) => {
    expect((await nodes(on(targets), "{ends: [r2]}")).map((each) => each.slice(0, 2))).toEqual(devices);
  });

  test.each([
    ["[r1, r3]", "r3 is not a target of the instance [nested-target]"],
    ["'${[7]}'", "invalid target [nested-target]"],
    ["['role=a=b']", "[selector-syntax]"],
    ["[role=leaf,site=ams]", "YAML splits"],
  ])("%s is refused", async (targets, error) => {
    expect(await errorsOf(on(targets))).toEqual([expect.stringContaining(error)]);
  });
});

test("checks and used documents are recorded", async () => {
  const checked = `${host}\nchecks: [{check: path, path: /system/hostname, condition: "value == 'x'"}]`;
  const outer = nests("{definition: middle, version: 1}");
  const middle = nests("{definition: host, parameters: {name: x}, targets: [r2]}");
  const [put] = valueOf(await compile({ outer, middle, host: checked }));
  expect(put!.details?.documents).toEqual([
    { name: "host", version: "1", document: "host" },
    { name: "middle", version: "1", document: "middle", pinned: true },
  ]);
  expect(put!.details?.checks?.map(({ checks }) => checks.length)).toEqual([0, 1]);
});

describe("errors", () => {
  test("show the chain and each step, once for all rounds", async () => {
    const outer = nests("{definition: middle, for: n in range(50)}");
    const middle = nests("{definition: port, parameters: {name: e0, mtu: 1}}");
    expect(await errorsOf({ outer, middle, port })).toEqual([
      expect.stringMatching(/^port:5:\d+, middle:5:5, outer:5:5, s:1:1: on r1, r2: in outer > middle > port: /u),
    ]);
  });

  test("of a conflict show both chains", async () => {
    const outer = nests("{definition: host, parameters: {name: a}}", "{definition: middle}");
    const [put] = valueOf(await compile({ outer, middle: nests("{definition: host, parameters: {name: b}}"), host }));
    const yields = put!.yields
      .get("r1")!
      .map((each) => ({ device: "r1", schema: network, yield: each, instance: put!.position }));
    expect(conflictsOf(yields).map(({ message }) => message)).toEqual([
      "r1 /net:system/hostname gets different values in one submission: " +
        "s in outer > host writes a (host:4:41 from outer:5:5, instance s:1:1), " +
        "s in outer > middle > host writes b (host:4:41 from middle:5:5 from outer:6:5, instance s:1:1)",
    ]);
  });

  test.each<[Definitions, string]>([
    [{ outer: nests("definition: outer") }, "outer:5:17: definitions nest each other in a cycle: outer > outer"],
    [
      { outer: nests("definition: a"), a: nests("definition: b"), b: nests("definition: a", "definition: a") },
      "a:5:17, b:5:17: definitions nest each other in a cycle: a > b > a",
    ],
    [
      { outer: nests("definition: a", "definition: a"), a: nests("definition: nope", "definition: nope") },
      "a:5:17, outer:5:17: in outer > a: there is no definition nope",
    ],
    [
      { outer: nests("{definition: host, version: 2}"), host },
      "outer:5:33: in outer: version 2 of definition host was not found",
    ],
  ])("of the nesting are reported once: %j", async (definitions, error) => {
    expect(await errorsOf(definitions)).toEqual([expect.stringContaining(error)]);
  });

  function levels(count: number, fields = ""): Definitions {
    const names = ["outer", ...Array.from({ length: count }, (_, index) => `d${String(index)}`)];
    const last = "rules: [{path: /system/hostname, value: x}]";
    return Object.fromEntries(
      names.map((name, at) => [name, at === count ? last : nests(`{definition: d${String(at)}, ${fields}}`)]),
    );
  }

  test("eight levels are the limit", async () => {
    expect(await errorsOf(levels(8))).toEqual([]);
    for (const count of [9, 300])
      expect(await errorsOf(levels(count))).toEqual([expect.stringContaining("more than 8 levels deep")]);
  });

  test("the limits cover the whole expansion", async () => {
    expect(await errorsOf(levels(8, "for: n in range(100)"))).toEqual([
      expect.stringContaining("more than 10000 uses of nested definitions"),
    ]);
    const outer = nests("{definition: wide, for: n in range(6), targets: r1}");
    const wide = "rules: [{path: /system/hostname, value: x, for: n in range(20000)}]";
    expect(await errorsOf({ outer, wide })).toEqual([expect.stringContaining("more than 100000 data nodes")]);
  });
});
