/** Puts the discovered files of a device on an empty one, and compares the two. */
import { expect } from "vitest";
import { isConfigured } from "../../../model/item.ts";
import { isWithin, listPathText, parentPathText, pathsAndAncestors, subtreeRoots } from "../../../model/path.ts";
import { pathText } from "../../../model/tree.ts";
import type { Share } from "../../../services/discovery/findings.ts";
import { mergeFindings } from "../../../services/discovery/merge-findings.ts";
import { waitingConditions } from "../../../services/resources/conditions.ts";
import { changesOf } from "./edits/trial.ts";
import { ResourceLab } from "./lab.ts";

/** By path: the nodes with nothing below them, without OpenConfig's copies of keys. */
export function valuesOf(lab: ResourceLab): Map<string, string> {
  const isKeyCopy = (path: string): boolean => {
    const [, entry = "", name = ""] = /^(.*\])\/config\/([\w-]+)$/u.exec(path) ?? [];
    return entry.slice(listPathText(entry).length).includes(`[${name}=`);
  };
  const items = [...lab.desired.items.values()].map(({ item }) => item);
  const counted = items.filter((item) => isConfigured(item) && !isKeyCopy(item.path));
  const parents = pathsAndAncestors(counted.map(({ path }) => parentPathText(path)));
  const values = counted.filter(({ path }) => !parents.has(path));
  return new Map(values.map((item) => [item.path, "value" in item ? pathText(item.value) : ""]));
}

/** Puts the documents that no error names. */
export async function putAccepted(lab: ResourceLab, text: string) {
  const refused: string[] = [];
  for (let open = text; ;) {
    const errors = await lab.refusals(open);
    if (errors.length === 0) return { outputs: await lab.put(open), refused };
    refused.push(...errors.map(({ message }) => message));
    const lines = errors.flatMap(({ places }) => places.flatMap((place) => place.position?.line ?? []));
    expect(lines, refused.join("\n")).not.toEqual([]);
    const rows = open.split("\n");
    const failing = new Set(lines.map((line) => rows.slice(0, line).filter((row) => row === "---").length));
    open = open
      .split(/^---\n/mu)
      .filter((_, index) => !failing.has(index))
      .join("---\n");
  }
}

function totalOf({ values, inFiles, owned, rest, added }: Share) {
  return { values, rebuilt: inFiles + owned, rest, added: added.toSorted() };
}

/** Checks that the files change nothing on the device, and that the summary tells what they give an empty one. */
export async function expectRebuild(device: ResourceLab) {
  const findings = await device.discover();
  const { files } = mergeFindings([{ device: "r1", ...findings }], []);
  const text = files.map((file) => file.text).join("---\n");

  const adopted = device.fork();
  await adopted.put(text);
  expect(changesOf(device, adopted)).toEqual([]);
  const again = await adopted.discover();
  expect(again.proved, "a second discovery").toEqual([]);
  expect(totalOf(again.share), "the share after the adoption").toEqual(totalOf(findings.share));

  const rebuilt = new ResourceLab(device.tree().schema);
  const { outputs, refused } = await putAccepted(rebuilt, text.replaceAll("secretRef: existing", "secretRef: env:NEW"));
  const before = valuesOf(device);
  const after = valuesOf(rebuilt);
  const isSecret = (path: string): boolean => after.get(path)?.endsWith("env:NEW") === true;
  // An empty entry may have gained content.
  const isRebuilt = (path: string): boolean =>
    rebuilt.desired.items.has(path) && before.get(path) === (after.get(path) ?? "");
  const missing = [...before.keys()].filter((path) => isSecret(path) || !isRebuilt(path));
  const { values, inFiles, rest, added } = findings.share;
  expect({ values, inFiles }).toEqual({ values: before.size, inFiles: before.size - missing.length });
  const named = new Set(rest.map(({ path }) => path));
  expect(missing.filter((path) => !subtreeRoots(path).some((root) => named.has(root)))).toEqual([]);
  expect(rest.reduce((sum, each) => sum + each.values, 0)).toBe(missing.length);
  expect(added.filter((path) => before.has(path) || !after.has(path))).toEqual([]);

  const native = new Set(
    files.flatMap((file) => file.services.filter((each) => each.obstacles).map((each) => each.service)),
  );
  const stated = outputs.flatMap(({ name, yields }) => (native.has(name) ? yields.get("r1") : []));
  const present = pathsAndAncestors([...device.desired.items.keys()]);
  expect(
    stated.filter(({ text: path, absent }) => !absent && !present.has(path)),
    "Native documents add nothing",
  ).toEqual([]);
  const lost = new Set(missing.filter((path) => !isSecret(path)));
  expect(
    stated.filter(({ text: path }) => isWithin(path, lost)),
    "Native documents rebuild their values",
  ).toEqual([]);
  return {
    findings,
    text,
    rebuilt,
    missing,
    failures: [...refused, ...outputs.flatMap(waitingConditions).map(({ message }) => message)],
  };
}
