/** The settings of a profile that name nodes, and those of them that cannot work with a device's modules. */
import { type DataSchemaNode, type Schema, isParentSchema } from "../../../model/schema.ts";
import { isPattern } from "../../order/soft-targets.ts";
import type { DeviceQuirks, VolatileRule } from "../device-quirks.ts";
import { type PathProblem, readProfilePath } from "./profile-path.ts";

/** A whole profile, or the fields of one file. */
export interface PathFields {
  readonly managementPaths?: readonly string[];
  readonly routingInstances?: readonly string[];
  readonly userLeafs?: readonly string[];
  readonly quirks: Partial<DeviceQuirks>;
}

export type PathField = "managementPaths" | "routingInstances" | "userLeafs" | keyof DeviceQuirks;

/** Why the setting has no effect on this node. */
type NodeCheck = (node: DataSchemaNode) => string | undefined;

export interface PathSetting {
  readonly field: PathField;
  /** Its location within the field. */
  readonly at: readonly (string | number)[];
  readonly path: string;
  readonly check: NodeCheck;
  /** Does a failed check leave nothing unprotected? */
  readonly isHarmless?: (node?: DataSchemaNode) => boolean;
}

export type UnusableSetting = PathSetting & PathProblem & { readonly node?: DataSchemaNode };

function kindCheck(description: string, fits: (node: DataSchemaNode) => boolean): NodeCheck {
  return (node) => (fits(node) ? undefined : `${node.name} is a ${node.kind}, not ${description}`);
}

const LEAF = kindCheck("a non-key leaf", (node) => node.kind === "leaf" && !node.isKey);
const VALUES = kindCheck("a leaf or leaf-list", ({ kind }) => kind === "leaf" || kind === "leaf-list");
const PARENT = kindCheck("a list or container", isParentSchema);
const CONFIG: NodeCheck = (node) => (node.config ? undefined : `${node.name} is state data, not configuration`);
const NO_KEY: NodeCheck = (node) =>
  node.kind === "leaf" && node.isKey ? `${node.name} is a key; name its list instead` : undefined;

export function pathSettings({
  managementPaths,
  routingInstances,
  userLeafs,
  quirks,
}: PathFields): readonly PathSetting[] {
  return [
    ...listed("managementPaths", managementPaths, (node) => CONFIG(node) ?? NO_KEY(node)),
    ...listed("routingInstances", routingInstances, PARENT),
    ...listed("userLeafs", userLeafs, (node) => CONFIG(node) ?? VALUES(node)),
    ...listed("sessionReset", quirks.sessionReset, CONFIG),
    ...listed("wholeDevice", quirks.wholeDevice, CONFIG),
    ...listed("deviceMade", quirks.deviceMade, NO_KEY),
    ...listed("undeletable", quirks.undeletable, NO_KEY),
    ...listed("reserved", quirks.reserved, NO_KEY),
    ...listed("prunedWhenEmpty", quirks.prunedWhenEmpty, PARENT),
    ...ruleSettings(quirks),
  ];
}

/** A path in a module that the device lacks is not among them: one profile serves several options of a platform. */
export function unusableSettings(fields: PathFields, schema: Schema): readonly UnusableSetting[] {
  return pathSettings(fields).flatMap((setting): readonly UnusableSetting[] => {
    const read = readProfilePath(schema, setting.path);
    if (read.kind === "absent") return [];
    if (read.kind !== "found") return [{ ...setting, ...read }];
    const { node } = read;
    const reason = node && setting.check(node);
    if (node === undefined || reason === undefined) return [];
    // A deviation may turn configuration into state data.
    return [{ ...setting, node, kind: node.config ? "invalid" : "missing", reason }];
  });
}

function listed(field: PathField, paths: readonly string[] | undefined, check: NodeCheck): readonly PathSetting[] {
  return (paths ?? []).map((path, index) => ({ field, at: [index], path, check }));
}

function* ruleSettings(quirks: Partial<DeviceQuirks>): Iterable<PathSetting> {
  const { secrets = [], sameValues = [], volatile = [], softReferences = [] } = quirks;
  for (const [index, rule] of secrets.entries()) {
    if (!("path" in rule)) continue;
    const check = rule.returned === "stable" || rule.returned === "clear" ? VALUES : LEAF;
    // A key or leaf-list is a secret whatever `returned` says.
    const isHarmless = (node?: DataSchemaNode): boolean =>
      rule.returned === "clear" || (node !== undefined && "type" in node);
    yield { field: "secrets", at: [index, "path"], path: rule.path, check, isHarmless };
  }
  for (const [index, { path }] of sameValues.entries())
    yield { field: "sameValues", at: [index, "path"], path, check: LEAF };
  for (const [index, rule] of volatile.entries())
    yield { field: "volatile", at: [index, "path"], path: rule.path, check: (node) => volatileProblem(rule, node) };
  // A pattern need not match, because it covers several releases.
  for (const [index, rule] of softReferences.entries())
    for (const end of ["from", "to"] as const)
      if (!isPattern(rule[end])) yield { field: "softReferences", at: [index, end], path: rule[end], check: VALUES };
}

function volatileProblem({ keys = {}, without }: VolatileRule, node: DataSchemaNode): string | undefined {
  if (node.kind !== "list") return `${node.name} is a ${node.kind}, not a list`;
  const unknown = Object.keys(keys).find((name) => !node.keys.some((key) => key.name === name));
  if (unknown !== undefined) return `${node.name} has no key ${unknown}`;
  if (without === undefined || hasDescendant(node, without.split("/"))) return undefined;
  return `${node.name} has no ${without}, so every entry would count as state`;
}

function hasDescendant(node: DataSchemaNode, [name, ...below]: readonly string[]): boolean {
  if (name === undefined) return true;
  return (
    isParentSchema(node) && [...node.children.values()].some((each) => each.name === name && hasDescendant(each, below))
  );
}
