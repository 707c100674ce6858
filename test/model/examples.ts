/** Sequences that a small random sample would miss. They are judged by the model, like the random ones. */
import { NATIVE } from "./reference.ts";
import { PHRASES } from "./searching.ts";
import { APPROVED, type FileEdit, type Planning, type Step } from "./steps.ts";

const OPEN: Planning = { ...APPROVED, fate: "open" };
const WHOLE: Planning = { ...APPROVED, policy: "all-or-nothing" };
const NONE: FileEdit = { kind: "none" };

const leaf = (name: string, value: string): FileEdit => ({ kind: "leaf", leaf: name, value });
const list = (entries: string): FileEdit => ({ kind: "list", entries });

function put(
  of: "document" | "file" | "directory" | "commit",
  service: string,
  edit: FileEdit,
  planning = APPROVED,
  repair = false,
): Step {
  return { kind: "put", of, service, edit, repair, ...planning };
}

export const EXAMPLES: Readonly<Record<string, readonly Step[]>> = {
  "a device that is down keeps its approval rule, also when the change is completed": [
    { kind: "down", device: "core" },
    put("file", "s1", leaf("a", "2")),
    { kind: "down", device: "core" },
    { kind: "refresh-plan", pick: 0, ...APPROVED },
  ],
  "a device that is still down keeps its approval rule in the refresh of a partial change": [
    { kind: "down", device: "core" },
    put("file", "s1", leaf("a", "2"), { ...APPROVED, fate: { down: "e1" } }),
    { kind: "refresh-plan", pick: 0, ...OPEN },
  ],
  "an agent's plan records no drift, and keeps its mark through a retry and a refresh": [
    { kind: "out-of-band", place: "e1 n", value: "3", isChecked: false },
    put("file", "s1", leaf("a", "2"), { ...APPROVED, byAgent: true, fate: { down: "e1" } }),
    { kind: "refresh-plan", pick: 0, ...OPEN },
    { kind: "retry", pick: 0 },
  ],
  "Tenure can log in after each outcome of a rotation, and then names a VLAN of a VTP server": [
    { kind: "rotate", fault: "mistyped" },
    { kind: "rotate", fault: "cut" },
    { kind: "rotate", fault: "none" },
    put("file", "s5", leaf("c", "2")),
    { kind: "revert", pick: 0, ...APPROVED },
  ],
  "a suspended credential stops a write, but no confirm or undo": [
    { kind: "edit", place: "core n", value: "2", ...WHOLE, fate: { suspendedBefore: "confirm" } },
    { kind: "edit", place: "e1 n", value: "2", ...WHOLE, fate: { suspendedBefore: "undo" } },
    { kind: "edit", place: "e2 n", value: "2", ...WHOLE, fate: { suspendedBefore: "write" } },
    { kind: "retry", pick: 0 },
  ],
  "a lasting approval of a pool value survives an unrelated plan, and one of a list reaches a late device": [
    put("file", "s3", NONE, { ...WHOLE, fate: "carried" }),
    put("file", NATIVE, list("w1 z2 x1"), { ...APPROVED, fate: "late" }),
  ],
  "an open plan does not get a reserved value": [
    put("file", "s3", NONE, OPEN),
    put("file", "s4", NONE),
    { kind: "remove", service: "s4", keep: false, ...APPROVED, fate: { down: "e1" } },
    { kind: "approve", pick: 0 },
  ],
  "a value stays reserved on a former target that is behind": [
    put("file", "s2", { kind: "fields", fields: { targets: ["e1"] } }, { ...APPROVED, fate: { down: "e2" } }),
    { kind: "remove", service: "s2", keep: false, ...APPROVED },
  ],
  "a per-device plan does not remove a paused service": [
    { kind: "pause", subject: "s2" },
    { kind: "remove", service: "s2", keep: false, ...APPROVED },
  ],
  "the removal of a service without nodes can be reverted": [
    put("file", "s4", { kind: "fields", fields: { pooled: undefined, targets: ["core"] } }),
    { kind: "remove", service: "s4", keep: false, ...APPROVED },
    { kind: "revert", pick: 0, ...APPROVED },
  ],
  "a file that was moved and edited keeps its new directory after a revert, and its edit stays undone": [
    put("directory", "s1", { kind: "move" }, OPEN),
    put("directory", "s1", leaf("a", "2")),
    { kind: "revert", pick: 0, ...APPROVED },
    put("directory", "s1", NONE),
  ],
  "a definition is reverted although an older instance uses its new text": [
    { kind: "put-document", document: "nested", value: "3", ...APPROVED },
    { kind: "put-document", document: "nested", value: "1", ...APPROVED },
    { kind: "revert", pick: 0, ...APPROVED },
  ],
  "after the revert of a rename, a later override keeps its author and a new onRemove is stored": [
    put("directory", "s1", { kind: "rename" }),
    { kind: "edit", place: "e1 b", value: "2", ...APPROVED },
    { kind: "revert", pick: 1, ...APPROVED },
    put("directory", "s1", { kind: "fields", fields: { onRemove: "keep" } }),
  ],
  "a removal with --keep suggests no refresh for a device that was down": [
    { kind: "down", device: "core" },
    { kind: "remove", service: "s1", keep: true, ...APPROVED },
    { kind: "refresh-plan", pick: 0, ...APPROVED },
  ],
  "a lost import is drift, and an open plan does not outlive the loss": [
    put("file", "s3", NONE, OPEN),
    { kind: "down", device: "core" },
    { kind: "lose", place: "e1 a", value: "2" },
    put("file", "s4", NONE),
  ],
  "a later commit supersedes a plan that wrote nothing": [
    put("commit", "s1", leaf("a", "2"), { ...APPROVED, policy: "all-or-nothing", fate: { down: "core" } }),
    put("commit", "s1", leaf("a", "3"), OPEN),
    { kind: "retry", pick: 0 },
  ],
  "moving a file leaves accepted drift": [
    { kind: "accept", place: "e1 a", value: "2", ...APPROVED },
    put("directory", "s1", { kind: "move" }),
    put("directory", "s1", NONE, APPROVED, true),
  ],
  "an unchanged, paused service adds nothing to a plan": [
    { kind: "edit", place: "core a", value: "2", ...APPROVED },
    { kind: "pause", subject: "s1" },
    put("directory", "s2", leaf("c", "2"), APPROVED, true),
  ],
  "a Native resource inserts, moves and deletes entries around an override, and repairs their order": [
    { kind: "edit", place: "e1 rule.x", value: "3", ...APPROVED },
    put("directory", NATIVE, list("z2 w1 x1")),
    { kind: "accept", place: "e1 order", value: undefined, ...APPROVED },
    put("file", NATIVE, NONE),
  ],
  "a foreign entry makes an exclusive Native resource inconsistent, outlives a put, and is deleted by a repair": [
    { kind: "edit", place: "e1 rule.w", value: "3", ...APPROVED },
    put("directory", NATIVE, NONE),
    put("file", NATIVE, NONE),
  ],
  "a CLI device receives the listed commands when sibling blocks have equal lines": [
    put("file", "s5", { kind: "fields", fields: { values: { a: "1" } } }),
  ],
  "the undo of a refused CLI write leaves a colleague's line, and the next plan can write": [
    put("file", "s5", { kind: "fields", fields: { values: { a: "2", b: "2" } } }, { ...WHOLE, fate: "disturbed" }),
    put("file", "s5", NONE),
  ],
  "a short negation is refused, one that matches no line is a warning, and an exact one removes its line": [
    put("file", "s5", { kind: "fields", fields: { pooled: true } }),
    { kind: "negate", servers: "short", ...APPROVED },
    { kind: "negate", servers: ["102"], ...APPROVED },
    { kind: "negate", servers: ["102", "101"], ...APPROVED },
  ],
  "a plan says whether it opens or closes an access list, by the entries that the device has": [
    { kind: "edit", place: "cli acl.20", value: "1", ...APPROVED },
    { kind: "edit", place: "cli acl.10", value: "2", ...APPROVED },
    { kind: "out-of-band", place: "cli acl.20", value: undefined, isChecked: false },
    { kind: "edit", place: "cli acl.10", value: undefined, ...APPROVED },
  ],
  "a state check undoes the loss of a prefix, but not its move, an excepted loss or the revert of a gain": [
    put("file", "s5", leaf("a", "2"), { ...WHOLE, check: "state" }),
    put("file", "s5", leaf("b", "3"), { ...WHOLE, check: "state" }),
    { kind: "revert", pick: 0, ...WHOLE, check: "state" },
    put("file", "s5", NONE, { ...WHOLE, check: "except" }),
  ],
  "a pull writes an edit and a newer put into the files, and names an override on one of two targets": [
    { kind: "edit", place: "cli a", value: "2", ...APPROVED },
    { kind: "edit", place: "e1 b", value: "2", ...APPROVED },
    put("document", "s2", leaf("c", "3")),
    { kind: "pull" },
  ],
  "a search finds the exported lines while desired and running configuration differ": [
    { kind: "edit", place: "e1 a", value: "2", ...APPROVED },
    { kind: "out-of-band", place: "cli a", value: "2", isChecked: true },
    { kind: "search", phrases: PHRASES },
  ],
  "an open plan does not write to an untested CLI device after the permission is withdrawn": [
    put("file", "s5", leaf("a", "2"), { ...WHOLE, fate: "open" }),
    { kind: "permission" },
    { kind: "approve", pick: 0 },
    put("file", "s5", NONE, { ...APPROVED, isPreviewed: true }),
  ],
  "an open plan and its revert outlast changes of the dialect": [
    put("file", "s5", { kind: "fields", fields: { pooled: true } }, OPEN),
    { kind: "dialect" },
    { kind: "approve", pick: 0 },
    { kind: "dialect" },
    { kind: "revert", pick: 0, ...APPROVED },
  ],
  "a later commit does not send a change that waits for its window": [
    put("commit", "s2", leaf("c", "2"), { ...APPROVED, fate: "window" }),
    { kind: "release", pick: 0 },
    put("commit", "s5", leaf("a", "2")),
    { kind: "cancel", pick: 0 },
    put("commit", "s5", leaf("a", "3")),
    { kind: "approve", pick: 0 },
    { kind: "lift", pick: 0 },
    { kind: "approve", pick: 0 },
  ],
  "a revert lasts, and drift makes a plan stale, although the clock goes back": [
    { kind: "clock", hours: 3 },
    put("directory", "s2", leaf("c", "2")),
    { kind: "clock", hours: 0 },
    { kind: "revert", pick: 0, ...APPROVED },
    put("directory", "s1", leaf("b", "2"), OPEN),
    { kind: "clock", hours: -3 },
    { kind: "out-of-band", place: "core b", value: "3", isChecked: true },
  ],
  "in the disk reserve an open transaction is undone or confirmed, and a waiting plan is kept for later": [
    put("file", "s5", leaf("a", "2"), OPEN),
    put("file", "s1", leaf("b", "2"), { ...WHOLE, fate: "low-disk-cancel" }),
    put("file", "s1", NONE, { ...WHOLE, fate: "low-disk" }),
    { kind: "low-disk", device: "e1" },
    { kind: "approve", pick: 0 },
  ],
  "an older plan does not send a held change, and its release does": [
    { kind: "edit", place: "e2 c", value: "2", ...OPEN },
    put("file", "s2", leaf("c", "2"), { ...APPROVED, fate: "hold" }),
    { kind: "approve", pick: 0 },
    { kind: "release", pick: 0 },
  ],
  "an unchanged file does not replace a newer put, which still takes new variables": [
    put("commit", "s2", NONE),
    put("document", "s2", leaf("c", "2")),
    { kind: "variable", device: "e1", value: "2" },
    put("commit", "s4", NONE),
    put("commit", "s2", NONE, APPROVED, true),
  ],
  "a written override is recorded although another plan overrides its service on another device": [
    { kind: "edit", place: "e1 rule.x", value: "3", ...WHOLE, fate: "open" },
    { kind: "edit", place: "e2 rule.x", value: "2", ...WHOLE, fate: "overlapping" },
  ],
  "a written override is recorded although another service has joined one of its service's nodes on another device": [
    { kind: "edit", place: "e1 c", value: "2", ...WHOLE, fate: "open" },
    put("file", "s3", NONE, { ...WHOLE, fate: "overlapping" }),
  ],
  "a commit passes a held one, which is then refreshed and does not undo it": [
    put("commit", "s2", leaf("c", "2"), { ...APPROVED, fate: "hold" }),
    put("commit", "s1", leaf("a", "2")),
    { kind: "refresh-plan", pick: 0, ...APPROVED, fate: "hold" },
    { kind: "release", pick: 0 },
    put("commit", "s1", NONE),
  ],
  "a commit passes one that found a device down, which is then refreshed": [
    put("commit", "s1", leaf("a", "2"), { ...APPROVED, policy: "all-or-nothing", fate: { down: "core" } }),
    put("commit", "s2", leaf("c", "2")),
    { kind: "refresh-plan", pick: 0, ...APPROVED },
  ],
  "a freeze holds a put, a revert and a rollback, under both policies": [
    put("commit", "s1", leaf("a", "2"), { ...APPROVED, fate: "frozen" }),
    { kind: "revert", pick: 0, ...WHOLE, fate: "frozen" },
    { kind: "rollback", pick: 0, ...APPROVED, fate: "frozen" },
  ],
  "a held change is not sent by completing a plan that could not read its device": [
    put("directory", "s2", leaf("c", "2"), { ...APPROVED, fate: "window" }),
    { kind: "down", device: "e1" },
    { kind: "down", device: "e2" },
    put("directory", "s5", leaf("a", "2")),
    { kind: "down", device: "e1" },
    { kind: "enforce", device: "e1", ...APPROVED },
  ],
};
