/** The stored form of a section's findings. */
import { UNMANAGED_REASONS } from "../../model/unmanaged.ts";
import { TAKEN_ALONG, UNMANAGED_EFFECTS } from "../finding.ts";
import { anyJson, arrayOf, count, objectOf, oneOf, text, unionOf } from "./document-shape.ts";

export const insertShape = unionOf("where", {
  first: objectOf({ where: text }),
  last: objectOf({ where: text }),
  before: objectOf({ where: text, anchor: text }),
  after: objectOf({ where: text, anchor: text }),
});

const sides = oneOf(["set", "unset"]);
export const findingShape = unionOf("kind", {
  explicitness: objectOf({ kind: text, path: text, value: anyJson, desired: sides, observed: sides }),
  "server-default": objectOf({ kind: text, path: text, schemaDefault: anyJson, found: anyJson }),
  "when-false": objectOf({ kind: text, path: text, when: text }),
  "leaf-list-defaults": objectOf({ kind: text, path: text, value: anyJson, use: oneOf(["begins", "ends"]) }),
  unverifiable: objectOf({
    kind: text,
    path: text,
    reason: oneOf(["secret-key", "secret-text", "opaque-encoding", "trimmed-default"]),
  }),
  "left-alone": objectOf(
    {
      kind: text,
      path: text,
      reason: oneOf(["device-made", "undeletable", "delete-refused", "needed", "reserved", "secret-changed"]),
    },
    { found: anyJson, message: text, by: text },
  ),
  unmanaged: objectOf(
    { kind: text, path: text, reason: oneOf(UNMANAGED_REASONS), message: text },
    { effect: oneOf(UNMANAGED_EFFECTS) },
  ),
  "read-warning": objectOf({ kind: text, code: text, path: text, message: text, count }),
  "secret-literal": objectOf({ kind: text, path: text, message: text }),
  "excluded-modules": objectOf({ kind: text, path: text, count }),
  "reference-cycle": objectOf({ kind: text, paths: arrayOf(text) }),
  drift: objectOf(
    {
      kind: text,
      scope: oneOf(["touched", "unrelated"]),
      op: oneOf(["create", "replace", "delete", "move"]),
      path: text,
    },
    { expected: anyJson, found: anyJson, insert: insertShape, undoes: count },
  ),
  "taken-along": objectOf({ kind: text, path: text, reason: oneOf(TAKEN_ALONG), for: text }),
  validation: objectOf(
    { kind: text, code: text, path: text, message: text },
    { errorAppTag: text, severity: oneOf(["error"]) },
  ),
  "management-path-unknown": objectOf({ kind: text, path: text, missing: arrayOf(oneOf(["address", "user"])) }),
  "validation-standing": objectOf({ kind: text, path: text, count }),
});
