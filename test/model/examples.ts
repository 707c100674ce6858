/** Sequences that once failed. They are judged by the model, like the random ones. */
import { APPROVED, type FileEdit, type Planning, type Step } from "./steps.ts";

const OPEN: Planning = { ...APPROVED, fate: "open" };
const NONE: FileEdit = { kind: "none" };

const leaf = (name: string, value: string): FileEdit => ({ kind: "leaf", leaf: name, value });

function put(of: "file" | "directory", service: string, edit: FileEdit, planning = APPROVED, repair = false): Step {
  return { kind: "put", of, service, edit, repair, ...planning };
}

export const EXAMPLES: Readonly<Record<string, readonly Step[]>> = {
  "case 300: a device that is down keeps its approval rule, also when the change is completed": [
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
  "case 301: an open plan does not get a reserved value": [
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
  "case 321: a lost import is drift, and an open plan does not outlive the loss": [
    put("file", "s3", NONE, OPEN),
    { kind: "down", device: "core" },
    { kind: "lose", place: "e1 a", value: "2" },
    put("file", "s4", NONE),
  ],
  "case 363: a later commit supersedes a plan that wrote nothing": [
    put("commit", "s1", leaf("a", "2"), { ...APPROVED, policy: "all-or-nothing", fate: { down: "core" } }),
    put("commit", "s1", leaf("a", "3"), OPEN),
    { kind: "retry", pick: 0 },
  ],
  "case 360: moving a file leaves accepted drift": [
    { kind: "accept", place: "e1 a", value: "2", ...APPROVED },
    put("directory", "s1", { kind: "move" }),
    put("directory", "s1", NONE, APPROVED, true),
  ],
  "case 362: an unchanged, paused service adds nothing to a plan": [
    { kind: "edit", place: "core a", value: "2", ...APPROVED },
    { kind: "pause", subject: "s1" },
    put("directory", "s2", leaf("c", "2"), APPROVED, true),
  ],
};
