import { expect, test } from "vitest";
import { type SectionRisk, unguardedManagementRefusal, writeWarnings } from "../../../plan/text/write-text.ts";

const direct = { protocol: "restconf", commitClass: "direct", saving: "saved" } as const;
const unsaved = { protocol: "netconf", commitClass: "self-guarded", saving: "not-saved" } as const;
const sections: readonly SectionRisk[] = [
  { name: "direct", impact: { ordinary: 1 }, write: direct },
  { name: "unchanged", impact: {}, write: { ...direct, saving: "not-saved" } },
  { name: "unsaved", impact: { "management-path": 1 }, write: unsaved },
  { name: "older-plan", impact: { "management-path": 1 } },
];

test("warnings name only the written devices that they apply to", () => {
  expect(writeWarnings(sections)).toEqual([
    expect.stringMatching(/^direct: no automatic rollback/u),
    "unsaved: the change is not saved and will not survive a reboot",
  ]);
});

test("a management-path operation is refused only on a direct device", () => {
  expect(unguardedManagementRefusal(sections)).toBeUndefined();
  expect(
    unguardedManagementRefusal([...sections, { name: "r9", impact: { "management-path": 1 }, write: direct }]),
  ).toMatch(/^r9: /u);
});
