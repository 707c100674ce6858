/** Short inputs that ask for much work. */
import type { Random } from "./random.ts";

const many = (count: number, each: (nth: string) => string, separator = ","): string =>
  Array.from({ length: count }, (_, nth) => each(String(nth))).join(separator);
const size = (random: Random): number => random.of([2, 30, 300, 3000, 20_000]);

function pattern(random: Random): string {
  const count = String(random.of([3, 20, 200, 450]));
  return random.of([
    "^(a+)+b$",
    `(.{0,${count}}){${count}}b`,
    `a.{${count}}b`,
    `(a?){${count}0}c`,
    `((a|b){${count}}){99}`,
    "(",
  ]);
}

function text(random: Random): string {
  const doubled = `['${random.of(["a", "ab", "é", " ", "1:"])}']${".map(s, s + s)".repeat(random.of([3, 10, 16, 20, 24, 40]))}[0]`;
  return random.of([
    doubled,
    doubled,
    `'${"a".repeat(300)}b'`,
    `range(${String(size(random))}).map(n, string(n)).join('a')`,
  ]);
}

function collection(random: Random): string {
  const step = random.of(["[c, c]", "{'a': c, 'b': c}", "[[[[[[c]]]]]]", "{c: c}", "[c] + [c]"]);
  return random.of([
    `range(${String(size(random))})`,
    `range(${String(size(random))}).map(c, {c: c})`,
    `[1]${`.map(c, ${step})`.repeat(random.of([3, 12, 17, 40]))}`,
    `[b'ab']${".map(c, c + c)".repeat(random.of([10, 20]))}`,
    `{${many(100, (nth) => `${nth}000:1`)}}`,
    `${text(random)}.split('')`,
  ]);
}

/** Over the strings `t` and `u`, the collection `l` and the number `i`. */
function predicate(random: Random): string {
  const method = random.of(["contains", "indexOf", "lastIndexOf", "split", "startsWith"]);
  const value = random.of([
    ...[
      "i + i",
      "1 / (i - i)",
      "l.nope",
      "l[l]",
      "l[t]",
      "{l: 1}",
      "{t + 'x': 1}",
      "l + l",
      "l == l",
      "i in l",
      "[l] in [[l]]",
    ],
    ...[
      "size(t)",
      "size(l)",
      "t.upperAscii()",
      "t.trim()",
      "t + u",
      "t < u",
      "bool(t)",
      "double(t)",
      "l.join(u)",
      "-l",
    ],
    ...[
      "range(20000)",
      "range(300).map(j, range(900).map(k, {1000: k}))",
      "t.matches(u)",
      "t.matches(string(i))",
      "t.split('')",
      "type(l)",
      "l.map(k, k)",
      "l.all(k, l)",
    ],
    ...["cidrHost('2001:db8::/32', i)", "cidrHost(t, i)", "allocate(t)", `[${many(200, () => "i")}]`],
    `t.${method}(u + 'b' + u)`,
    `t.matches('${pattern(random)}')`,
    `t.matches('${pattern(random)}' + string(i))`,
    `${"'a' in [".repeat(20)}1${"]".repeat(20)}`,
  ]);
  const holds = random.of([`size([${value}]) > 0`, `[${value}, true][1]`, `dyn(${value})`]);
  return random.of([holds, holds, `${holds} || true`, many(4, () => holds, random.of([" && ", " || "]))]);
}

export function costlyExpression(random: Random): string {
  let body = predicate(random);
  for (let depth = random.of([1, 2, 3, 9]); depth > 0; depth -= 1) {
    const list = random.of([`range(${String(size(random))})`, "[0,1,2,3,4,5,6,7,8,9]"]);
    body = random.of([
      `${list}.all(i, ${body})`,
      `!${list}.exists(i, !(${body}))`,
      `(${list}.exists_one(i, ${body}) || true)`,
      `size(${list}.${random.of(["map", "filter"])}(i, ${body})) >= 0`,
    ]);
  }
  for (const [name, value] of Object.entries({ t: text(random), u: text(random), l: collection(random) }))
    if (new RegExp(`\\b${name}\\b`, "u").test(body)) body = `[${value}].all(${name}, ${body})`;
  return body;
}

/** One selector or path on each line. */
export function costlySelectors(random: Random): string {
  const count = random.of([1, 20, 300, 2000]);
  const line = random.of([
    many(count, () => "*"),
    many(count, (nth) => `site!=${nth}*`),
    `site notin (${many(count, (nth) => `*x${nth}*`)})`,
    `${"*a".repeat(count)}*`,
    `a in ${random.of([" ", "(", ",", "=", " in ("]).repeat(count)}`,
    `/interfaces${random.of(["/interface", "/*", "[name=*]", "['", "/.."]).repeat(count * 10)}`,
  ]);
  return many(
    Math.min(size(random), 10_000, Math.ceil(1_000_000 / line.length)),
    (nth) => `${line},site!=${nth}`,
    "\n",
  );
}

const definition = (name: string, fields: string): string =>
  `kind: definition\nname: ${name}\nversion: 1\n${fields}\n---\n`;
const instance = (parameters = "{}"): string =>
  `kind: service\nname: s\ndefinition: d0\ntargets: [r1]\nparameters: ${parameters}\n`;
const RULE = "rules: [{path: /net:system/hostname, value: x}]";

function costlySchema(random: Random): string {
  const count = Math.min(size(random), 8000);
  const levels = random.of([5, 15, 40]);
  const keyword = random.of(["allOf", "anyOf", "oneOf"]);
  const ref = (nth: number): string => `{$ref: '#/$defs/n${String(nth)}'}`;
  const definitions = many(levels, (nth) => `n${nth}: {${keyword}: [${ref(+nth + 1)}, ${ref(+nth + 1)}]}`);
  const last = random.of([
    ...[
      "{type: boolean}",
      "{uniqueItems: true}",
      "{items: false}",
      "{minLength: 1}",
      "{additionalProperties: false}",
      ref(0),
    ],
    `{pattern: '${pattern(random)}'}`,
    `{items: {enum: [${many(count, (nth) => `[${nth}]`)}]}}`,
    `{items: {required: [${many(count, (nth) => `k${nth}`)}]}}`,
    `{items: {properties: {${many(count, (nth) => `k${nth}: {default: 1}`)}}}}`,
    `{items: {anyOf: [${many(count, (nth) => `{const: ${nth}}`)}]}}`,
    `{patternProperties: {${many(count, (nth) => `x${nth}: {type: string}`)}}}`,
  ]);
  const length = size(random);
  const data = random.of([
    `[${many(length, (nth) => `{a: ${nth}}`)}]`,
    `{${many(length, (nth) => `k${nth}: 1`)}}`,
    "a".repeat(50 * length),
  ]);
  const schema = `{properties: {p: ${ref(random.of([0, levels]))}}, $defs: {${definitions}, n${String(levels)}: ${last}}}`;
  return definition("d0", `parameters: ${schema}\n${RULE}`) + instance(`{p: ${data}}`);
}

function costlyRounds(random: Random): string {
  const list = (): string => random.of([`range(${String(size(random))})`, "range(300)", "[]", "params.nope"]);
  const loops = `for: ['v in range(${String(size(random))})', ${many(random.below(4), (nth) => `'v${nth} in ${list()}'`)}]`;
  const expression = random.of([costlyExpression(random), text(random), collection(random), "v", "params.t"]);
  const value = JSON.stringify(`\${${expression}}`.repeat(random.of([1, 1, 50])));
  const fields = random.of([
    `rules: [{path: /net:system/hostname, ${loops}, value: ${value}}]`,
    `rules: [{path: /net:system, ${loops}, value: {${many(size(random), (nth) => `k${nth}: 1`)}}}]`,
    `rules: [{path: /net:system/hostname, value: x, ${loops}, when: ${JSON.stringify(costlyExpression(random))}}]`,
    `resources: [{kind: VLAN, ${loops}, spec: {id: 1, name: ${value}}}]`,
    `${RULE}\nchecks: [{check: path, path: /net:system/hostname, ${loops}, condition: ${value}}]`,
  ]);
  const levels = random.of([0, 0, 2, 7]);
  const outer = many(
    levels,
    (nth) =>
      definition(
        `d${nth}`,
        `definitions: [{definition: d${String(+nth + 1)}, ${loops}, parameters: {t: '\${params.t}'}}]`,
      ),
    "",
  );
  return outer + definition(`d${String(levels)}`, fields) + instance(`{t: ${"a".repeat(size(random))}}`);
}

function costlyYaml(random: Random): string {
  const count = 3 * size(random);
  const run = random
    .of([" ", "{{", "{%", "${", "'", '"', "[a", "9", "a.", "\\", "/", "$", "-", ": "])
    .repeat(2 * count);
  const aliases = many(random.of([4, 15, 60]), (nth) => `k${nth}: &a${String(+nth + 1)} [*a${nth}, *a${nth}]`);
  const quoted = JSON.stringify(`a${run}b`);
  return random.of([
    instance(`{${many(count, (nth) => `k${nth}: 1`)}}`),
    instance(`{a: &a0 ${random.of(["x", ".nan", "'{{ x }}'"])}, ${aliases}}`),
    instance() + many(count, (nth) => `k${nth}: 1`, "\n"),
    definition("d0", `parameters: {properties: {}}\n${RULE}`) + instance(`{${many(count, (nth) => `k${nth}: 1`)}}`),
    many(count, () => random.of(["a: [", "a: b: c", "kind: x"]), "\n---\n"),
    instance(`{a: ${run}}`),
    instance(`{a: ${quoted}}`),
    definition("d0", `rules: [{path: /net:system/hostname, value: ${quoted}}]`) + instance(),
    definition("d0", `rules: [{path: ${quoted}, exclusive: true}]`) + instance(),
    definition("d0", `rules: [{path: /net:system, for: ${quoted}}]`) + instance(),
    definition("d0", `rules: [{path: /net:system/hostname, value: '${"${1+1}".repeat(count >> 1)}'}]`) + instance(),
  ]);
}

export function costlyDocuments(random: Random): string {
  return random.of([costlySchema, costlyRounds, costlyYaml])(random);
}
