import { expect, test } from "vitest";
import { sectionDifference } from "../../../../plan/review/section-difference.ts";

const section = (fields) => ({ operations: [], services: [], impact: {}, ...fields });
const replace = (leaf, before, after) => ({ op: "replace", path: `/m:system/${leaf}`, before, after });
const withOperations = (...operations) => section({ operations });
const description = (before) => ({
  ...replace("description", before, "camera"),
  lines: { context: ["interface Gi1"], before: [` description ${before}`], after: [" description camera"] },
});
const secret = (hmac) => ({ keyId: "k1", hmac });

test.each([
  [
    "an old value",
    withOperations(replace("contact", "a", "noc"), replace("mtu", 1500, 9000)),
    withOperations(replace("contact", "b", "noc"), replace("mtu", 1500, 9000)),
    'system contact: approved "a" -> "noc", now "b" -> "noc"',
  ],
  [
    "the lines of a CLI device",
    withOperations(description("unused")),
    withOperations(description("desk")),
    'interface Gi1: approved "description unused" -> "description camera", now "description desk" -> "description camera"',
  ],
  [
    "a secret by its fingerprint",
    withOperations(),
    withOperations({ op: "delete", path: "/m:system/key", before: secret("0123456789abcdef") }),
    "system key: approved no change, now secret k1:0123456789ab -> nothing",
  ],
  [
    "no value that looks like a secret",
    withOperations(replace("password", "old-word", "new-word")),
    withOperations({ op: "delete", path: "/m:system/login", before: { password: "old-word" } }),
    "system password: approved a secret -> a secret, now no change; system login: approved no change, now a secret -> nothing",
  ],
  [
    "the first of many operations",
    withOperations(...["a", "b", "c", "d"].map((leaf) => replace(leaf, 1, 2))),
    withOperations(),
    "system a: approved 1 -> 2, now no change; system b: approved 1 -> 2, now no change; and 2 more",
  ],
  [
    "an effect",
    section({}),
    section({ effects: [{ message: "VLAN 10 is still used by eth1" }] }),
    "new effect: VLAN 10 is still used by eth1",
  ],
  [
    "another commit class",
    section({ write: { commitClass: "two-phase" } }),
    section({ write: { commitClass: "direct" } }),
    "changed since the review: the way in which it is written or saved",
  ],
  ["nothing for equal sections", section({}), section({}), undefined],
])("a difference names %s", (_name, approved, now, text) => {
  expect(sectionDifference(approved, now)).toBe(text);
});
