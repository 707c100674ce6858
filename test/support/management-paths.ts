/** Shows that a management path of a profile marks a change below it. */
import { expect } from "vitest";
import { type PatternStep, keyOf, patternSteps } from "../../model/paths/path-pattern.ts";
import { type DataSchemaNode, type Schema, isParentSchema } from "../../model/schema.ts";
import { type Children, type DataNode, childrenOf } from "../../model/tree.ts";
import { plainValue } from "../../model/value.ts";
import { compare } from "../../plan/compare/compare.ts";
import { nodePatternOf } from "../../plan/device/profile/node-patterns.ts";
import { unusableSettings } from "../../plan/device/profile/path-settings.ts";
import { profileCatalog } from "../../plan/device/profile/profile-catalog.ts";
import { standardProfile } from "../../plan/device/profile/standard-profile.ts";
import { classifyOperations } from "../../plan/impact.ts";
import { managementOf } from "../../plan/section/management-access.ts";
import { readBuiltInProfiles } from "../../runtime/built-in-profiles.ts";
import { noImpactRules } from "./no-impact-rules.ts";

const { generic, vendors } = profileCatalog(await readBuiltInProfiles());
export const BUILT_IN_PROFILES = [...generic, ...vendors].map(({ profile }) => profile);
const YANG_PROFILES = BUILT_IN_PROFILES.filter(({ dialect }) => dialect === undefined);
export const YANG_MANAGEMENT_PATHS = [...new Set(YANG_PROFILES.flatMap((each) => each.managementPaths))];

/** The classes of the operations between two trees, for a login that the configuration does not show. */
export function impactsOf(managementPaths: readonly string[], before, after): readonly string[] {
  const profile = { ...standardProfile("netconf"), managementPaths };
  const { paths } = managementOf({ profile, access: { user: "" }, observed: { tree: before } }, after);
  const { operations } = compare(after, before, { defaultsMode: "explicit" });
  return classifyOperations(operations, { ...noImpactRules, managementPaths: paths }).map(({ impact }) => impact);
}

export function expectGuarded(schema: Schema, path: string): void {
  expect(
    unusableSettings({ managementPaths: [path], quirks: {} }, schema).map(({ reason }) => reason),
    path,
  ).toEqual([]);
  const pattern = nodePatternOf(path);
  const steps = patternSteps(schema, pattern);
  expect(steps.length, path).toBe(pattern.length);
  const below = wayToValue(steps.at(-1).node).slice(1);
  const way = [...steps, ...below.map((node) => ({ node }))];
  const before = { schema, roots: branch(way, "1") };
  const after = { schema, roots: branch(way, "2") };
  expect(new Set(impactsOf([path], before, after)), path).toEqual(new Set(["management-path"]));
  expect(impactsOf([], before, after), path).not.toContain("management-path");
}

/** From a node down to the first that holds a value or key. Empty if there is none. */
function wayToValue(node: DataSchemaNode): readonly DataSchemaNode[] {
  if (!node.config || node.isKey) return [];
  if (!isParentSchema(node)) return [node];
  for (const child of node.children.values()) {
    const way = wayToValue(child);
    if (way.length > 0) return [node, ...way];
  }
  return node.kind === "list" ? [node] : [];
}

/** Only the last node has `text`. Nothing here checks a value's type. */
function branch([step, ...rest]: readonly PatternStep[], text: string): Children {
  return childrenOf(step === undefined ? [] : [instance(step, branch(rest, text), rest.length === 0 ? text : "1")]);
}

function instance({ node: schema, segment }: PatternStep, children: Children, text: string): DataNode {
  const value = plainValue("string", text);
  if (schema.kind === "leaf") return { kind: "leaf", schema, value, origin: "set" };
  if (schema.kind === "leaf-list") return { kind: "leaf-list-entry", schema, value };
  if (schema.kind === "container") return { kind: "container", schema, children };
  const keys = schema.keys.map(({ name }) => plainValue("string", keyOf(segment, name) ?? text));
  return { kind: "entry", schema, keys, children };
}
