import { expect, test } from "vitest";
import { type DataMap, writtenData } from "../../../../services/pull/data/document-data.ts";
import { DocumentFile } from "../../../../services/pull/text/document-file.ts";
import { editDocument } from "../../../../services/pull/text/edit-document.ts";

test.each([
  ["a value keeps its comment", "a: 1   # one\nb: 2\n", "a: 5   # one\nb: 2\n"],
  ["a string keeps its quotes", "a: 'x'\nb: \"u\"\nc: z\n", "a: 'it''s'\nb: \"w\"\nc: v\n"],
  [
    "a new field follows its neighbour",
    "s:\n    a: 1 # one\n    # three\n    c: 3\n",
    "s:\n    a: 1 # one\n    b: 2\n    # three\n    c: 3\n",
  ],
  ["a new first field is above the next one's comment", "s:\n  # two\n  b: 2\n", "s:\n  a: 1\n  # two\n  b: 2\n"],
  ["a new first item is above the next one's comment", "l:\r\n# two\r\n- 2\r\n", "l:\r\n- 1\r\n# two\r\n- 2\r\n"],
  ["the comment above a deleted first field stays", "s:\n  # why\n  a: 1\n  b: 2\n", "s:\n  # why\n  b: 2\n"],
  ["the comment of the document stays on top", "# about\nb: 2\n", "# about\na: 1\nb: 2\n"],
  [
    "a flow map that outgrows its line becomes a block",
    "s:\n  m: { a: 1 } # one\n",
    `s:\n  m: # one\n    a: 1\n    b: ${"x".repeat(80)}\n    c: ${"y".repeat(80)}\n`,
  ],
  ["each new native setting starts a line", "a: 1\n", "a: 1\nnative:\n  junos:\n    b: { c: 1 }\n    d: 2\n"],
  ["a new first field of a list item", "l:\n- b: 1\n  c: 2\n", "l:\n- a: 0\n  b: 1\n  c: 2\n"],
  ["the comment above a deleted field stays", "a: 1\n# why\nb: 2\nc: 3\n", "a: 1\n# why\nc: 3\n"],
  ["the first and the last item go", "l:\n  - 1\n  - 2 # two\n  - 3\nz: 1\n", "l:\n  - 2 # two\nz: 1\n"],
  [
    "moved items take their comments",
    "l:\n  - { name: a } # a\n  # b\n  - { name: b }\n",
    "l:\n  # b\n  - { name: b }\n  - { name: a } # a\n",
  ],
  ["a flow list keeps its spacing", "l: [ 10,20 ]\n", "l: [ 10,20, 30 ]\n"],
  ["a flow list on several lines", "l: [\n  1, # one\n  3\n]\n", "l: [\n  1, # one\n  2,\n  3\n]\n"],
  ["the last item of a flow list keeps its comment", "l: [\n  1 # one\n]\n", "l: [\n  1, # one\n  2\n]\n"],
  ["a flow list loses its last item", "l: [\n  1, # one\n  2, # two\n]\n", "l: [\n  1, # one\n]\n"],
  ["a flow map loses a member", "m: { a: 1, b: 2, c: 3 }\n", "m: { a: 1, c: 3 }\n"],
  ["a list becomes empty", "l:\n  - 1\nz: 1\n", "l: []\nz: 1\n"],
  ["a block of text", "t: |\n  one\n  two\nz: 1\n", "t: |\n  one\n\n  three\nz: 1\n"],
  ["a field follows a block of text", "t: |\n  one\n", "t: |\n  one\nz: 1\n"],
  ["numbers keep their spelling", "a: 0x8100\nb: 1\n", "a: 0x8100\nb: 18446744073709551615\n"],
  ["Windows line ends", "a: 1\r\nc: 3\r\n", "a: 1\r\nb: 2\r\nc: 3\r\n"],
  ["an alias is replaced", "a: &x 1\nb: *x\n", "a: &x 1\nb: 2\n"],
  ["a merge key stays", "a: &x { p: 1, q: 1 }\nb:\n  <<: *x\n", "a: &x { p: 1, q: 1 }\nb:\n  q: 2\n  <<: *x\n"],
  [
    "a comment is deleted with its item if the next has its own",
    "l:\n  # DNS\n  - { seq: 10 }\n  # Web\n  - { seq: 20 }\n",
    "l:\n  # Web\n  - { seq: 20 }\n",
  ],
  ["a comment is deleted with the last item", "l:\n  - 1\n  # two\n  - 2\nz: 1\n", "l:\n  - 1\nz: 1\n"],
  ["a comment is deleted with all items below it", "l:\n  # a\n  - 1\n  - 2\n  # b\n  - 3\n", "l:\n  # b\n  - 3\n"],
  [
    "a comment that stands apart stays",
    "l:\n  - 1\n  # rest\n\n  # two\n  - 2\n  # three\n  - 3\n",
    "l:\n  - 1\n  # rest\n  # three\n  - 3\n",
  ],
  ["a flow list loses its first comment", "l: [\n  # a\n  1,\n  # b\n  2\n]\n", "l: [\n  # b\n  2\n]\n"],
  [
    "a flow list loses a comment between others",
    "l: [\n  1, # one\n  # b\n  2,\n  # c\n  3\n]\n",
    "l: [\n  1, # one\n  # c\n  3\n]\n",
  ],
  ["an alias of a changed value gets the old one", "a: &x 1\nb: *x\n", "a: &x 2\nb: 1\n"],
  ["an alias of a changed list gets the old one", "a: &x [1]\nb: *x\n", "a: &x [1, 2]\nb: [1]\n"],
  ["the next alias gets a deleted anchor", "a: &x [1]\nb: *x\nc: *x\n", "b: &x [1]\nc: *x\n"],
  [
    "entries that inherited a changed field get the old value",
    "l:\n  - &desk\n    name: e1\n    vlan: 10\n  - <<: *desk\n    name: e2\n",
    "l:\n  - &desk\n    name: e1\n    vlan: 20\n  - <<: *desk\n    name: e2\n    vlan: 10\n",
  ],
  [
    "an entry does not inherit a new field",
    "l:\n  - &desk { name: e1, vlan: 10 }\n  - { <<: *desk, name: e2 }\n",
    "l:\n  - &desk { name: e1, vlan: 10, mtu: 9000 }\n  - { name: e2, vlan: 10 }\n",
  ],
  [
    "the next entry gets the anchor and the fields of a deleted one",
    "l:\n  - &desk\n    name: e1\n    vlan: 10\n  - <<: *desk\n    name: e2 # two\n  - <<: *desk\n    name: e3\n",
    "l:\n  - &desk\n    name: e2 # two\n    vlan: 10\n  - <<: *desk\n    name: e3\n",
  ],
  [
    "the next field gets the anchor of a deleted one",
    "a: &x { p: 1 }\nb: # two\n  <<: *x\nc:\n  <<: *x\n",
    "b: &x # two\n  p: 1\nc:\n  <<: *x\n",
  ],
])("%s", (_, before, after) => {
  expect(editDocument(before, writtenData(after))).toBe(after);
});

test("a JSON file stays JSON", () => {
  const after = '{\n  "a": "x",\n  "b": [1, { "c": "y" }]\n}\n';
  expect(editDocument('{\n  "a": "w"\n}\n', writtenData(after), true)).toBe(after);
});

test("each entry of a chain of anchors can be changed, extended, deleted or moved to the end", () => {
  const text = `l:
  - &a { name: a, p: 1, v: &v [1] }
  - &b
    <<: *a
    name: b
    q: 2
  - { <<: [*b, *a], name: c }
  - <<: *a
    name: d
    w: *v
  - { <<: *b, name: e }
`;
  const items = writtenData(text)["l"] as DataMap[];
  const lists = items.flatMap((item, at) => [
    items.with(at, { ...item, p: 5, v: [2] }),
    items.with(at, { ...item, extra: true }),
    items.with(at, { name: item["name"]! }),
    items.toSpliced(at, 1),
    [...items.toSpliced(at, 1), item],
  ]);
  for (const l of [...lists, items.slice(2), items.toReversed()])
    expect(writtenData(editDocument(text, { l }) ?? "failed: true")).toEqual({ l });
});

test("a deleted document takes its own comment, and leaves the file's header and a heading", () => {
  const file = new DocumentFile("f.yaml", "# header\na: 1\n---\n# ===== Tenant red =====\n# about b\nb: 1\n---\nc: 1");
  file.delete(2);
  file.delete(6);
  file.addAfter(8, "d: 1\n");
  expect(file.text()).toBe("# header\n# ===== Tenant red =====\nc: 1\n---\nd: 1\n");
});

test("a file without documents is deleted", () => {
  const file = new DocumentFile("f.yaml", "---\n# about a\na: 1\n");
  file.delete(3);
  expect(file.text()).toBeUndefined();
});

test.each([
  ["the first of two", "a: 1\n...\nb: 1\n", 1, "b: 1\n"],
  ["the second of two", "a: 1\n...\nb: 1\n", 3, "a: 1\n"],
  ["the first, with both markers", "---\na: 1\n...\n---\nb: 1\n...\n", 2, "---\nb: 1\n...\n"],
  ["the last, with both markers", "---\na: 1\n...\n---\nb: 1\n...\n", 5, "---\na: 1\n...\n"],
  ["one before a bare document", "a: 1\n---\nb: 1\n... # end\nc: 1\n", 3, "a: 1\n... # end\nc: 1\n"],
  ["one with a directive", "a: 1\n...\n%YAML 1.2\n---\nb: 1\n", 5, "a: 1\n"],
  ["one with Windows line ends", "a: 1\r\n...\r\nb: 1\r\n", 1, "b: 1\r\n"],
  ["the only one", "%YAML 1.2\n---\na: 1\n...", 3, undefined],
])("where `...` ends documents, a deletion takes only %s", (_, before, line, after) => {
  const file = new DocumentFile("f.yaml", before);
  expect(file.text()).toBe(before);
  file.delete(line);
  expect(file.text()).toBe(after);
});

test("a bare document after `...` is edited on its own, and stays apart from a new one", () => {
  const file = new DocumentFile("f.yaml", "a: |\n  ...\n...\nb: 1\n");
  expect(file.documentAt(4)).toBe("b: 1\n");
  file.replace(4, "b: 2\n");
  file.addAfter(1, "c: 1\n");
  expect(file.text()).toBe("a: |\n  ...\n---\nc: 1\n...\nb: 2\n");
});
