import { expect, test } from "vitest";
import { fieldName, writtenData } from "../../../../services/pull/data/document-data.ts";
import { mergeData } from "../../../../services/pull/data/merge-data.ts";

test.each([
  ["other fields", "{ a: 1, b: 1 }", "{ a: 2, b: 1 }", "{ a: 1, b: 2 }", "{ a: 2, b: 2 }", []],
  ["the same edit", "{ a: 1 }", "{ a: 2 }", "{ a: 2 }", "{ a: 2 }", []],
  ["one field", "{ a: 1, b: 1 }", "{ a: 2, b: 1 }", "{ a: 3, b: 3 }", "{ a: 2, b: 3 }", ["a"]],
  ["a deletion and a change", "{ a: 1, b: 1 }", "{ b: 2 }", "{ a: 2 }", "{ b: 2 }", ["a", "b"]],
  ["two additions", "l: [1]", "l: [1, 2]", "l: [1, 3]", "l: [1, 3, 2]", []],
  ["an addition and a deletion", "l: [1, 2]", "l: [1, 2, 3]", "l: [2]", "l: [2, 3]", []],
  ["one item replaced twice", "l: [1]", "l: [2]", "l: [3]", "l: [2]", ["l[0]"]],
  [
    "fields of one item",
    "l: [{ name: x, a: 1 }]",
    "l: [{ name: x, a: 2 }]",
    "l: [{ name: w }, { name: x, a: 1, b: 1 }]",
    "l: [{ name: w }, { name: x, a: 2, b: 1 }]",
    [],
  ],
  [
    "an item that both add",
    "l: []",
    "l: [{ name: x, a: 1 }]",
    "l: [{ name: x, a: 2 }]",
    "l: [{ name: x, a: 1 }]",
    ["l[0].a"],
  ],
  [
    "an item that one side adds, and the other puts in place of another",
    "l: [1, 2]",
    "l: [1, 2, 3]",
    "l: [1, 3]",
    "l: [1, 3]",
    [],
  ],
  [
    "an edit of an entry whose key has the model's name, and its replacement",
    "l: [{ sequence-id: 20 }]",
    "l: [{ sequence-id: 20, log: true }]",
    "l: [{ sequence-id: 25 }]",
    "l: [{ sequence-id: 25 }, { sequence-id: 20, log: true }]",
    ["l[1]"],
  ],
  [
    "an edit of an entry without a known key, and its replacement",
    "l: [{ queue: 1 }]",
    "l: [{ queue: 1, drop: true }]",
    "l: [{ queue: 2 }]",
    "l: [{ queue: 1, drop: true }]",
    ["l[0]"],
  ],
  ["a move and an addition", "l: [1, 2]", "l: [1, 2, 3]", "l: [2, 1]", "l: [2, 3, 1]", []],
  ["two moves", "l: [1, 2, 3]", "l: [2, 1, 3]", "l: [1, 3, 2]", "l: [2, 1, 3]", ["l"]],
])("merges %s", (_, base, file, desired, result, expected) => {
  const conflicts: string[] = [];
  const versions = { base: writtenData(base), file: writtenData(file), desired: writtenData(desired) };
  const merged = mergeData(versions, (conflict) => {
    conflicts.push(fieldName(conflict.path));
    return conflict.file;
  });
  expect([merged, conflicts]).toEqual([writtenData(result), expected]);
});
