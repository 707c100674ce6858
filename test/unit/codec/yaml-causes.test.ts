import { expect, test } from "vitest";
import { readYaml } from "../../../codec/yaml/read-yaml.ts";

test.each([
  ["waivers:\n  - devices: r1\n\tpath: /a/b[name=eth1]\n    reason: x\n", /^3: a tab/u],
  ["waivers:\n  - devices: r1\n  \tpath: /a/b[name=eth1]\n", /^3: a tab/u],
  ["waivers:\n  - devices: r1\n    \tpath: /a/b[name=eth1]\n", /^3: a tab/u],
  ["a:\n  b: 1\n\tc: ${params.x}\n", /^3: a tab/u],
  ["a: &tcp {x: 1}\nb: &inside {y: 1}\nc:\n  <<: *tcp\n  <<: *inside\n", /^5: the key "<<".*<<: \[\*tcp, \*inside\]/u],
  ["a: 1\nb: 2\na: 3\n", /^3: the key "a" is already in this map, in line 1/u],
  ["path: /a/b[name=eth1]\n  value: 1\n", /equal indentation/u],
  ["x: 1\n---\na: ${params.x}\n  b: 1\n", /equal indentation/u],
  ["a: to: core # ${x}\n", /quotes around a value/u],
  ['a: "\\d+"\n', /single quotes/u],
  ["a: { path: /a/b[name=eth1] }\n", /brackets of this unquoted path/u],
  ["a: ${x ? 1 : 2}\n", /unquoted expression/u],
])("case 336: the first error of %j names its cause", (text, cause) => {
  const read = readYaml("f.yaml", text);
  const [first] = read.kind === "error" ? read.diagnostics : [];
  expect(`${/"line":(\d+)/u.exec(JSON.stringify(first?.places))?.[1]}: ${first?.message}; ${first?.expected}`).toMatch(
    cause,
  );
});
