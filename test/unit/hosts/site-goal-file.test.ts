/** What may be put for a host: goal files to the last byte, and nothing that only looks like one. */
import { expect, it } from "vitest";
import { compileSite } from "../../../hosts/compile-site.ts";
import { parseHostGoal } from "../../../hosts/parse-host-goal.ts";
import { problemsOf, valueOf } from "../../support/results.ts";
import { changed } from "../../support/site-lab.ts";

const { text, goal } = valueOf(compileSite(changed(() => undefined)));

it("what the compiler writes is taken", () => {
  expect(valueOf(parseHostGoal(text))).toEqual(goal);
});

it.each([
  ["with the newline of an editor", `${text}\n`, /canonical/],
  ["written prettily", JSON.stringify(goal, undefined, 2), /canonical/],
  ["with a member twice, of which one would be lost", text.replace("{", '{"host":"x",'), /canonical/],
  ["of another schema version", text.replace('"schema_version":1', '"schema_version":2'), /schema_version/],
  ["with a member that no goal has", text.replace("{", '{"comment":"hello",'), /comment/],
  ["for nobody", text.replace(/"host":"[^"]*"/, '"host":"studio"'), /host/],
  ["without what the host trusts", JSON.stringify({ ...goal, domains: {} }), /device-trust/],
  ["in a second spelling", text.replace("_www", "_wwwe\u0301"), /NFC/],
  ["with a number that is none", text.replace('"device-trust":{', '"device-trust":{"a":1e999,'), /canonical/],
  ["with half a character", text.replace('"device-trust":{', '"device-trust":{"a":"\\ud800",'), /canonical/],
  ["cut in two", text.slice(0, text.length / 2), /not JSON/],
  ["empty", "", /not JSON/],
])("refused: %s", (_name, changedText, why) => {
  const [problem, ...others] = problemsOf(parseHostGoal(changedText));
  expect(problem).toMatch(/^site-goal/);
  expect(others).toEqual([]);
  const parsed = parseHostGoal(changedText);
  expect(parsed.kind === "error" && parsed.diagnostics[0]?.message).toMatch(why);
});
