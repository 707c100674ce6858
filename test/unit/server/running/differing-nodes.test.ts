import { expect, test } from "vitest";
import { contentText, treeOfContent } from "../../../../graph/documents/content-trees.ts";
import { changesMoreThan, holdMoreThan } from "../../../../server/inventory/running/differing-nodes.ts";
import { reply, scopeSchema, sys } from "../../../support/scope-model.ts";

const stored = (entries: string[]) => treeOfContent(scopeSchema, contentText(reply(sys(entries.join("")))()));
const many = (entry: (id: number) => string) => Array.from({ length: 50 }, (_, id) => entry(id));
const feeds = (note: string) => many((id) => `<feed><id>${id}</id><note>${note}</note></feed>`);
const rules = many((id) => `<rule><name>r${id}</name><action>drop</action></rule>`);
const host = "<host>r1</host>";

test.for([
  ["a leaf beside many unchanged entries", feeds("a"), [host, ...feeds("a")], false],
  ["a leaf in each entry", feeds("a"), feeds("b"), true],
  ["added entries that have only keys", [host], many((id) => `<feed><id>${id}</id></feed>`), true],
  ["removed entries", feeds("a"), [host], true],
  ["a reversed list", rules, rules.toReversed(), true],
] as const)("whether a change is large: %s", ([, before, after, isLarge]) => {
  expect(changesMoreThan(40, stored([...before]), stored([...after]))).toBe(isLarge);
});

test("the size of whole trees includes the entries that they share", () => {
  // A container, and 50 entries with one leaf each.
  const tree = stored(feeds("a"));
  expect(holdMoreThan(201, [tree, tree])).toBe(true);
  expect(holdMoreThan(202, [tree, tree])).toBe(false);
});
