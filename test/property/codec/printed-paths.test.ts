import * as fc from "fast-check";
import { expect, test } from "vitest";
import { joinPath } from "../../../client/cli/path-arguments.ts";
import { formatPath } from "../../../codec/path/path-codec.ts";
import { type ShortPathOptions, parseShortPath } from "../../../codec/path/short-path.ts";
import { type InstancePath, formatInstancePath } from "../../../model/path.ts";
import { visibleText } from "../../../model/visible-text.ts";
import { pathWords } from "../../../plan/review/path-words.ts";
import { parseEditedPath } from "../../../services/edits/device-path.ts";
import { inUseErrors } from "../../../services/pools/in-use-paths.ts";
import { pathReader } from "../../../analysis/query/path-reader.ts";
import { schemaOf } from "../../support/gnmi/lab.ts";

const text = (...names: string[]): string => names.map((name) => `leaf ${name} { type string; }`).join(" ");
const yang = (name: string, body: string): string =>
  `module ${name} { yang-version 1.1; namespace "urn:${name}"; prefix ${name[0]}; ${body} }`;
const schema = schemaOf(
  yang(
    "base",
    `container ports { list port { key name; ${text("name", "mtu", "note")} leaf-list tag { type string; }
    list route { key "to via"; ${text("to", "via", "cost")} } } }`,
  ),
  yang("extra", `import base { prefix b; } augment /b:ports/b:port { ${text("mtu", "speed")} }`),
  yang("open", `container ports { list port { key name; ${text("name")} container config { ${text("note")} } } }`),
);

function read(given: string, options: ShortPathOptions = {}): string | undefined {
  const parsed = parseShortPath(schema, given, { hasData: (root) => root === "/base:ports", ...options });
  return parsed.kind === "ok" ? formatInstancePath(parsed.value.path) : parsed.diagnostics[0]?.code;
}

const key = fc.string({
  unit: fc.constantFrom(..." /'\"\\[]=,:*%.\n\u202e\u00a0é😀a1", "mtu", "to=", "\\u{41}"),
  maxLength: 4,
});
const paths = fc.tuple(key, key, key).chain(([name, to, via]) => {
  const module = "base";
  const node = (each: string, of = module) => ({ kind: "node", module: of, name: each }) as const;
  const entry = (list: string, keys: Record<string, string>) =>
    ({
      kind: "entry",
      module,
      name: list,
      keys: Object.entries(keys).map(([each, value]) => ({ name: each, value })),
    }) as const;
  const route = entry("route", { to, via });
  const leafs = [node("tag"), node("route"), node("mtu"), node("mtu", "extra"), node("speed", "extra")];
  return fc
    .constantFrom<InstancePath>(
      [],
      [route],
      [route, node("cost")],
      [{ kind: "leaf-list-entry", module, name: "tag", value: to }],
      ...leafs.map((each) => [each]),
    )
    .map((below): InstancePath => [node("ports"), entry("port", { name }), ...below]);
});

test("case 374: a printed path is read back, or refused if two nodes print alike", async () => {
  await fc.assert(
    fc.property(paths, (path) => {
      const full = formatInstancePath(path);
      for (const form of ["instance", "xpath", "restconf"] as const) {
        const printed = formatPath(schema, form, path);
        if (printed.kind === "ok") expect(read(printed.value)).toBe(full);
      }
      for (const words of [pathWords(full), visibleText(pathWords(full))])
        expect(read(words)).toBe(path.at(-1)?.name === "mtu" ? "path-ambiguous-node" : full);
    }),
    { numRuns: 500 },
  );
});

test.each([
  [" ports  port e1/1 extra:mtu ", "/base:ports/port[name='e1/1']/extra:mtu"],
  ["/restconf/data/base:ports", "/base:ports"],
  ["rfc7951:/base:ports/port[name=e1/1]/note", "/base:ports/port[name='e1/1']/note"],
  ["ports port e1 route to=a", "path-missing-key"],
  ["ports port e1 route a b", "path-missing-key"],
  ["ports port name=e1", "path-syntax"],
  ["ports port e1 note hello", "path-syntax"],
  ["ports port 'e1'", "path-syntax"],
  ['ports port "e1', "path-syntax"],
  ["ports port * note", "path-wildcard"],
  [" ", "path-syntax"],
])("%j is %s", (given, expected) => {
  expect(read(given)).toBe(expected);
});

test("words that a shell has unquoted keep their meaning, or are refused", () => {
  const pasted = (...words: string[]) => read(joinPath(["ports", "port", ...words], 0)[0]!);
  expect(pasted("e1 note")).toBe("/base:ports/port[name='e1 note']");
  expect(pasted("")).toBe("/base:ports/port[name='']");
  expect(pasted("e1", "route", "to=a b", "via=c=d")).toBe("/base:ports/port[name='e1']/route[to='a b'][via='c=d']");
  expect(pasted("*")).toBe("path-wildcard");
  expect(() => pasted("a\\n")).toThrow("single quotes");
  expect(() => joinPath(["r1", "/ports/port", "e1"])).toThrow("single quotes");
});

test("a pattern may omit keys, unless a word could be either", () => {
  const whole = "pattern";
  expect(read("ports port route cost", { whole })).toBe("/base:ports/port/route/cost");
  expect(read('ports port "note"', { whole })).toBe("/base:ports/port[name='note']");
  expect(pathReader("ports port note", { schema, profile: undefined })).toMatchObject({ reason: "not-evaluated" });
});

test("case 374: an edit starts an unused model only if it names the module", () => {
  const desired = { items: new Map([["/open:ports/port[name='e1']", {}]]) } as never;
  for (const short of ["/ports/port[name=e1]/note", "ports port e1 note"])
    expect(parseEditedPath(schema, desired, short)).toMatchObject({
      diagnostics: [{ code: "path-unused-model", expected: "/open:ports/port[name='e1']/config/note" }],
    });
  expect(parseEditedPath(schema, desired, "base:ports port e1 note").kind).toBe("ok");
  expect(parseEditedPath(schema, undefined, "ports port e1 note").kind).toBe("ok");
});

test("a pool refuses an inUse path with YANG prefixes, which would match nothing", () => {
  const errors = (path: string) => inUseErrors({ name: "p", inUse: [{ path }] } as never, [schema]);
  expect(errors("/base:ports/port[name='e1']/note")).toEqual([]);
  expect(errors("/b:ports/b:port[b:name='e1']/b:note")).toMatchObject([{ code: "pool-path" }]);
});
