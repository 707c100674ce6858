import { expect, test } from "vitest";
import { revisionText } from "../../../plan/text/revision-text.ts";
import { type InstanceDetails, fileOf } from "../../../services/instance-details.ts";
import { instancesEqual } from "../../../services/ownership/instance-differences.ts";

const instance = (details: InstanceDetails) => ({
  definition: { name: "d", version: "1", document: "" },
  parameters: "{}",
  targets: [],
  details,
});

test.each([
  ["an earlier release recorded no file", { origin: "net" }, { origin: "net", file: "a.yaml" }, true],
  ["a rollback to an instance without one", { origin: "net", file: "a.yaml" }, { origin: "net" }, true],
  ["single files without an origin", { file: "a.yaml" }, { file: "b.yaml" }, true],
  ["a renamed file", { origin: "net", file: "a.yaml" }, { origin: "net", file: "b.yaml" }, false],
  ["a moved file", { origin: "net", file: "a.yaml" }, { origin: "net/x", file: "a.yaml" }, false],
])("comparing instances: %s", (_name, stored, next, isEqual) => {
  expect(instancesEqual(instance(stored), instance(next))).toBe(isEqual);
});

test("without a recorded file, the directory is named", () => {
  expect([fileOf(instance({ origin: "net" })), fileOf(instance({}))]).toEqual([{ file: "net/" }, {}]);
});

test("a revision's text says only what is known, on one line", () => {
  expect(revisionText({ revision: 3 })).toBe("revision 3");
  expect(revisionText({ revision: 3, kind: "change", author: "a\u202eb", comment: "x".repeat(201) })).toBe(
    `revision 3 by a\\u{202e}b: "${"x".repeat(200)}..."`,
  );
});
