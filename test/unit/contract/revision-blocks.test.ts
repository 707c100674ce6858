import { expect, test } from "vitest";
import { revisionBlocks } from "../../../contract/api/history/revision-blocks.ts";
import { reviewText } from "../../../plan/review/review-text.ts";

function linesOf(before: object | undefined, after: object): readonly string[] {
  const side = (parameters: object) => ({ definition: { name: "d", version: "1" }, parameters, targets: [] });
  const services = [{ service: "a", before: before && side(before), after: side(after), secretParameters: ["word"] }];
  const diff = { items: [], links: [], moduleSets: [], definitions: [], statuses: [], services };
  return revisionBlocks(diff).flatMap(({ lines }) => lines.map(({ text }) => text));
}

test("a revision diff shows which secret changed, but no literal", () => {
  const before = { word: "hunter2", password: "swordfish", mtu: 1500 };
  expect(linesOf(before, { ...before, word: "hunter3" })).toEqual(["service a", 'word "(secret 1)" -> "(secret 3)"']);
  expect(linesOf(undefined, { users: [{ word: "hunter2" }], key: { secretRef: "env:KEY" } }).join()).toMatch(
    /"word":"\(secret 1\)".*env:KEY/u,
  );
});

test("a revision diff shows nodes, owners, statuses and module sets as a plan would", () => {
  const value = (text: string) => ({ kind: "plain", type: "uint16", text });
  const [port, mtu] = ["/m:port[name='a']", "/m:port[name='a']/mtu"];
  const leaf = (text: string) => ({ kind: "leaf", path: mtu, value: value(text), origin: "set" });
  const order = (...names: string[]) => ({ kind: "order", order: names.map((name) => `m:hop[.='${name}']`) });
  const because = [{ reason: "overridden", by: "b", device: "r1", path: mtu, revision: 4 }];
  const link = { device: "r1", path: mtu, service: "a", relation: "owns" };
  const blocks = revisionBlocks({
    definitions: [
      {
        definition: "d",
        before: { version: "1", document: "1".repeat(64) },
        after: { version: "2", document: "2".repeat(64) },
      },
    ],
    services: [{ service: "c", before: { definition: { name: "d", version: "1" }, parameters: {}, targets: ["r2"] } }],
    statuses: [
      { service: "a", before: { kind: "consistent" }, after: { kind: "inconsistent", because } },
      { service: "c", before: { kind: "inconsistent", because } },
      { service: "e", after: { kind: "consistent" } },
    ],
    moduleSets: [{ device: "r2", after: "3".repeat(64) }],
    items: [
      { device: "r1", path: "/m:hop", before: order("x", "y"), after: order("y", "x") },
      { device: "r1", path: mtu, before: leaf("1500"), after: leaf("9000") },
      { device: "r2", path: port, after: { kind: "entry", path: port, keyTypes: ["string"] } },
      { device: "r2", path: mtu, after: leaf("1500") },
    ],
    links: [{ ...link, change: "changed", before: value("1500"), after: value("9000") }],
  });
  expect(
    reviewText({ blocks })
      .map((line) => line.text ?? line)
      .join("\n"),
  ).toMatchInlineSnapshot(`
    "Services
      ~ definition d 1 -> 2                               (text 11111111 -> 22222222)
      - service c
      -   targets r2

      Service a becomes inconsistent (r1: port a mtu is overridden by b since revision 4)
      Service c was inconsistent (r1: port a mtu is overridden by b since revision 4)

    r1
      ~ hop "hop x, hop y" -> "hop y, hop x"              (order of entries)
        port a
      ~   mtu 1500 -> 9000

      Service a changed how it owns port a mtu 1500 -> 9000

    r2
      + port a
      +   mtu 1500

      Module set: none -> 333333333333"
  `);
});

test("a revision diff shows only the start of anydata", () => {
  const after = { kind: "anydata", content: `${"<a/>".repeat(15)}<password>hunter2</password>` };
  const items = [{ device: "r1", path: "/m:blob", after }];
  const [{ lines }] = revisionBlocks({ items, links: [], moduleSets: [], definitions: [], statuses: [], services: [] });
  expect(lines.map(({ text }) => text).join()).toMatch(/(<a\/>){15}\.\.\./u);
});
