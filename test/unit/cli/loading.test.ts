import { expect, test } from "vitest";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { itemsOf } from "../../../codec/items.ts";
import { loadedLines } from "../../../services/lines/loaded-lines.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { valueOf } from "../../support/results.ts";

const { schema, read, print } = await cliModel("cisco-ios-cli");
const items = new Map(itemsOf(read("ip cef")).map((item) => [item.path, { item }]));
const load = (text) => loadedLines(dialectOf(schema), { name: "f", text }, { schema, desired: { items } });

test("no deletes an unmatched line that exists, and is a line of its own otherwise", () => {
  const { tree, clear } = valueOf(load("no ip cef\nno ip finger"));
  expect([print(tree).trim(), clear]).toEqual(["no ip finger", [expect.stringContaining("'ip cef'")]]);
});

test("a line that lacks its indentation is refused", () => {
  expect(load("interface Loopback1\nshutdown").diagnostics[0].message).toContain("indent it");
  expect(load("interface Loopback1\nhostname r1\nip finger").kind).toBe("ok");
});
