import { describe, expect, it, vi } from "vitest";
import { dataFromJsonText } from "../../../codec/json/data-from-json.ts";
import { setAsideModules, whyAbsent } from "../../../model/absence.ts";
import { patternMatcher } from "../../../model/patterns/xsd-pattern.ts";
import type { Schema } from "../../../model/schema.ts";
import { hasReference, hasWhen } from "../../../model/subtree-summary.ts";
import { expressionWarnings } from "../../../model/validation/expression-warnings.ts";
import { validateTree } from "../../../model/validation/validate-tree.ts";
import {
  type CompileOptions,
  type YangSource,
  compileYang,
  readModuleHeader,
} from "../../../model/yang/compile-yang.ts";
import { schemaFromDocument, schemaToDocument } from "../../../model/yang/schema-document.ts";
import { formatTreeDiagram } from "../../../model/yang/tree-diagram.ts";
import { valueOf } from "../../support/results.ts";
import { YANG_RULES } from "../../support/yang-rules/index.ts";
import { submoduleText } from "../../support/yang-rules/rule.ts";
import {
  EVERYTHING,
  compiled,
  everyNode,
  findings,
  leafAt,
  listAt,
  nodeAt,
  paths,
  yangModule,
} from "./yang-fixture.ts";

const V1 = { version: "1" } as const;
const core = yangModule(
  "core",
  "container box { leaf host { type string; } list slot { key id; leaf id { type string; } } }",
  V1,
);
const extra = (body: string): YangSource =>
  yangModule("x", `import core { prefix c; } ${body} leaf kept { type int8; }`, V1);

/** Compiles tolerantly and passes the result through the cache format. */
function tolerated(
  sources: readonly YangSource[],
  options: Partial<CompileOptions> = {},
): { schema: Schema; codes: string[] } {
  const result = compileYang(sources, { ...EVERYTHING, ...options, tolerant: true });
  const warnings = result.kind === "ok" ? result.warnings : [];
  expect(warnings.filter(({ severity }) => severity === "error")).toEqual([]);
  return {
    schema: valueOf(schemaFromDocument(schemaToDocument(valueOf(result)))),
    codes: warnings.map(({ code }) => code),
  };
}

describe("valid YANG that vendors publish", () => {
  it("case 100: the status of a uses or augment covers what it brings", () => {
    const body = `leaf old { status obsolete; type int8; } container d;
      grouping g { status obsolete; leaf ref { type leafref { path /old; } } }
      container c { uses g { status obsolete; } } augment /d { status obsolete; uses g; }`;
    expect(paths(compiled([yangModule("m", body)]))).toContain("/m:c/m:ref");
    expect(
      findings([yangModule("m", body.replace("uses g { status obsolete", "uses g { status deprecated"))])[0],
    ).toMatch(/^status-conflict/);
  });

  it.each([2, 700])("case 101: %i submodules of YANG 1.1 include each other", (length) => {
    const parts = Array.from({ length }, (_, n) => ({
      name: `s${n}`,
      text: submoduleText(`s${n}`, "m", `include s${(n + 1) % length}; leaf l${n} { type int8; }`),
    }));
    const main = yangModule("m", parts.map(({ name }) => `include ${name};`).join(" "));
    expect(compiled([main, ...parts]).roots.size).toBe(length);
  });

  it.each([false, true])("case 102: the node limit names its setting (tolerant: %s)", (tolerant) => {
    const levels = Array.from(
      { length: 40 },
      (_, n) => `grouping g${n + 1} { container a { uses g${n}; } container b { uses g${n}; } }`,
    );
    const source = yangModule("m", `grouping g0; ${levels.join(" ")} uses g40;`);
    expect(compileYang([source], { ...EVERYTHING, tolerant })).toMatchObject({
      diagnostics: [{ code: "schema-too-large", remedy: "raise TENURE_YANG_MAX_NODES, or use fewer modules" }],
    });
  });

  it("case 103: a pattern with large counts is enforced", () => {
    const pattern = "[0-9]{1,60}(-[0-9]{1,60}){0,511}";
    const schema = compiled([yangModule("m", `leaf x { type string { pattern '${pattern}'; } }`)]);
    expect(leafAt(schema, "/m:x").type).toMatchObject({ patterns: [{ pattern }] });
    expect(["1-22", "1,22"].map((text) => patternMatcher(pattern)?.(text))).toEqual([true, false]);
  });

  it.each(["(a{9999}){9999}", "a{1,4294967295}", "a".repeat(10_001)])(
    "case 103: pattern %# exceeds a limit and warns",
    (pattern) => {
      expect(
        compileYang([yangModule("m", `leaf x { type string { pattern '${pattern}'; } }`)], EVERYTHING),
      ).toMatchObject({
        warnings: [{ code: "pattern-too-large" }],
      });
    },
  );

  it.each([
    ["../on = true()", 1],
    ["false() != ../on", 1],
    ["../on = 'true'", 0],
    ["boolean(../on) = true()", 0],
  ])("case 112: must %s has %i warnings", (must, count) => {
    const schema = compiled([yangModule("m", `leaf on { type boolean; } leaf x { type int8; must "${must}"; }`)]);
    expect(expressionWarnings(schema).filter(({ code }) => code === "xpath-boolean-comparison")).toHaveLength(count);
  });

  it("case 113: a deviation may make an augmented leaf mandatory", () => {
    const body = "augment /c:box { leaf a { type int8; } } deviation /c:box/x:a { deviate add { mandatory true; } }";
    expect(leafAt(compiled([core, extra(body)]), "/core:box/x:a").mandatory).toBe(true);
  });
});

describe("case 104: a tolerant compile", () => {
  it.each(YANG_RULES)("survives a breach of $section: $title", ({ wrong, right, finding }) => {
    const { schema, codes } = tolerated([...wrong, core]);
    expect(codes).toContain(finding.split(" ")[0]);
    const options = { unknown: "error", nodes: "config", defaultsMode: "explicit", source: "data" } as const;
    expect(dataFromJsonText(schema, '{"core:box":{"host":"r1"}}', options).kind).toBe("ok");
    expect(everyNode(schema).filter((node) => node.kind === "list" && node.config && node.keys.length === 0)).toEqual(
      [],
    );
    expect(() => formatTreeDiagram(wrong, { modules: [{ name: "m" }], tolerant: true })).not.toThrow();
    expect(schemaToDocument(tolerated(right).schema)).toBe(schemaToDocument(compiled(right)));
  });

  it.each([
    ["augment /c:box/c:host { description text; }", "augment-not-allowed"],
    ["deviation /c:box { deviate replace { must c:host; } }", "statement-not-allowed"],
    ["deviation /c:box/c:slot/c:id { deviate replace { type empty; } }", "key-invalid"],
    ["deviation /c:box/c:slot/c:id { deviate not-supported; }", "key-invalid"],
    ["v:release 1;", "unknown-prefix"],
    ["import gone { prefix g; } leaf a { type g:t; } uses g:g;", "module-set-aside"],
    ["list a { leaf b { type int8; } }", "key-invalid"],
    ["list a { key 'b c'; leaf b { type int8; } leaf c { type nope; } }", "key-invalid"],
    ["leaf a { type int8; config no; }", "argument-invalid"],
    ["description '\u0001';", "illegal-character"],
    ["reference http://example.com;", "statement-syntax"],
  ])("drops only: %s", (body, code) => {
    const { schema, codes } = tolerated([core, extra(body)]);
    expect(codes).toContain(code);
    expect(paths(schema)).toEqual([...paths(compiled([core])), "/x:kept"]);
    expect(listAt(schema, "/core:box/core:slot").keys[0]?.type.kind).toBe("string");
    expect(findings([core, extra(body)])).not.toEqual([]);
  });

  it.each([
    ["leaf a { type uint8; default '45 '; }", { defaultText: "45" }],
    ["leaf a { type uint8; default 256; }", { defaultText: undefined }],
    ["leaf a { type int8; must '1 +'; when 'q:b'; }", { musts: [], whens: [] }],
    ["leaf a { type string { pattern '(?=x)'; pattern 'y'; } }", { type: { patterns: [{ pattern: "y" }] } }],
    ["typedef t { type leafref { path /nope; } } leaf a { type t; }", { type: { kind: "string", typedefs: ["x:t"] } }],
    ["leaf a { type leafref { path /a; } default 1; }", { type: { kind: "string" } }],
    ["leaf a { type leafref { path /s; } } leaf s { config false; type int8; }", { type: { requireInstance: false } }],
    ["leaf a { type int8; config true; } deviation /a { deviate add { config false; } }", { config: false }],
    ["list a { key k; unique 'b nope'; leaf k { type int8; } leaf b { type int8; } }", { uniques: [] }],
    ["anydata a;", { kind: "anydata" }],
    [
      "import ietf-netconf-acm { prefix n; } leaf a { type string; n:default-deny-all; }",
      { extensions: [{ module: "ietf-netconf-acm" }] },
    ],
  ])("keeps the node of: %s", (body, expected) => {
    expect(nodeAt(tolerated([core, extra(body)]).schema, "/x:a")).toMatchObject(expected);
  });

  it("sets aside a module with broken syntax or without text", () => {
    const implement = [{ name: "core" }, { name: "x" }, { name: "unserved" }];
    const { schema } = tolerated([core, extra("container a {"), { name: "unserved@2020-01-01", text: "" }], {
      implement,
    });
    expect(setAsideModules(schema).map(({ name }) => name)).toEqual(["x", "unserved"]);
    expect(whyAbsent(schema, undefined, { name: "a", namespace: "urn:t:x" })?.reason).toMatch(/set aside.*x\.yang:3/);
    expect(whyAbsent(schema, undefined, { name: "a", module: "unserved" })?.kind).toBe("set-aside");
  });

  it("uses the available revision, and of duplicates the one nearest the top folder", () => {
    const variant = { name: "a/core.yang", text: core.text.replace("box", "variant") };
    const { schema, codes } = tolerated([variant, core], { implement: [{ name: "core", revision: "2001-01-01" }] });
    expect([...schema.roots.keys()]).toEqual(["core:box"]);
    expect(codes).toEqual(["duplicate-module", "missing-module"]);
  });

  it("fails if no module is usable", () => {
    expect(findings([{ name: "a.yang", text: "<html>" }], { ...EVERYTHING, tolerant: true })[0]).toMatch(
      /^statement-syntax/,
    );
  });
});

it("case 110: names the statement that removed a node", () => {
  const { schema } = tolerated([
    yangModule(
      "m",
      `feature f; grouping g { leaf used { type int8; } }
list l { key k; leaf k { type int8; } leaf gone { type int8; } leaf bad { type nope; }
uses g { if-feature "not f"; }
choice c { case one { if-feature "not f"; leaf chosen { type int8; } } } }
deviation /l/gone { deviate not-supported; }`,
    ),
  ]);
  const parent = listAt(schema, "/m:l");
  expect(["used", "chosen", "gone", "bad", "typo"].map((name) => whyAbsent(schema, parent, { name })?.reason)).toEqual([
    'removed by if-feature "not f" (m.yang:4:10)',
    'removed by if-feature "not f" (m.yang:5:23)',
    "removed by deviate not-supported (m.yang:6:21)",
    "its definition has no usable type (m.yang:3:64)",
    undefined,
  ]);
});

it("a cached schema knows which subtrees have conditions and references", () => {
  const { schema } = tolerated([
    yangModule(
      "m",
      `container a { status obsolete; leaf x { when 1; type int8; } }
    container b { leaf x { type union { type int8; type instance-identifier; } } }
    container c { leaf x { config false; when 1; type instance-identifier; } }`,
    ),
  ]);
  expect([...schema.roots.values()].map((node) => [hasWhen(node), hasReference(node), node.status])).toEqual([
    [true, false, "obsolete"],
    [false, true, "current"],
    [false, false, "current"],
  ]);
});

it("validation builds only the parts of a cached schema that can affect the data", () => {
  const { schema } = tolerated([
    yangModule(
      "m",
      `container a { container b { leaf x { mandatory true; type int8; } } }
    list unused { key k; leaf k { type int8; } leaf x { mandatory true; type int8; } }`,
    ),
  ]);
  const children = vi.spyOn(listAt(schema, "/m:unused"), "children", "get");
  const options = { unknown: "error", nodes: "config", defaultsMode: "explicit", source: "data" } as const;
  expect(validateTree(valueOf(dataFromJsonText(schema, "{}", options)))).toMatchObject([{ code: "mandatory-missing" }]);
  expect(children).not.toHaveBeenCalled();
});

it("reads a header without reading the body", () => {
  expect(readModuleHeader(extra('revision 2020-02-02; leaf a { "'))).toMatchObject({
    name: "x",
    revision: "2020-02-02",
    imports: [{ name: "core" }],
  });
  expect(readModuleHeader({ name: "a", text: "<html>" })).toBeUndefined();
});
