/** The service documents of the reference model: how they begin, and what an edit makes of them. */
import { listValues } from "./ordered-list.ts";
import { CLI, type Instance, NATIVE, type Put } from "./reference.ts";
import type { FileEdit } from "./steps.ts";
import { type Table, taking } from "./tables.ts";

export const FIRST_FILES: Table<Instance> = {
  s1: { name: "s1", targets: ["core", "e1"], values: { a: "1", b: "1" }, team: "red" },
  s2: { name: "s2", targets: ["e1", "e2"], values: { c: "1" }, pooled: true, nested: true, variable: true },
  s3: { name: "s3", targets: ["e2"], values: {}, pooled: true, variable: true },
  s4: { name: "s4", targets: ["e1"], values: {}, pooled: true },
  s5: { name: "s5", targets: [CLI], values: { a: "1", b: "1", c: "1" } },
  [NATIVE]: { name: NATIVE, targets: ["e1", "e2"], values: listValues("x1 y1 z2") },
};

export const FIRST_PUT: Put = {
  instances: ["s1", "s2", "s5", NATIVE].map((name) => FIRST_FILES[name]!),
  documents: { nested: "1" },
  directory: "ams",
};

/** A rename turns `s1` into `t1`, and back. */
export const otherName = (name: string): string => name.replace(/^[st]/u, (first) => (first === "s" ? "t" : "s"));

export function edited(instance: Instance, change: FileEdit): Instance {
  switch (change.kind) {
    case "rename":
      return { ...instance, name: otherName(instance.name), renamedFrom: instance.name };
    case "fields":
      return { ...instance, ...change.fields };
    case "leaf":
      return { ...instance, values: taking(instance.values, { [change.leaf]: change.value }) };
    case "list":
      return { ...instance, values: listValues(change.entries) };
    default:
      return instance;
  }
}
