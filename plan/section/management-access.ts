/** The configuration that Tenure's own session depends on, before and after a plan. */
import type { InstancePath } from "../../model/path.ts";
import { type PathPattern, matchPattern } from "../../model/paths/path-pattern.ts";
import type { Schema } from "../../model/schema.ts";
import type { DataTree } from "../../model/tree.ts";
import { readProfilePath } from "../device/profile/profile-path.ts";
import type { Finding } from "../finding.ts";
import { boundAcls, findManagementPath } from "../management-path.ts";
import type { PlanningInput } from "./planning-input.ts";

/** An ACL that the plan binds to the management interface counts too. */
export function managementOf({ profile, access, observed }: PlanningInput, expected: DataTree): Management {
  const hints = { userLeafs: profile.userLeafs, softReferences: profile.quirks.softReferences };
  const now = findManagementPath(observed.tree, access, hints);
  const named = patternsOf(observed.tree.schema, profile.managementPaths);
  const selected = profileManagementPaths(profile.managementPaths, observed.tree, expected);
  const acls = [observed.tree, expected].flatMap((tree) => {
    const nodes = named.flatMap((pattern) => pathsIn(tree, pattern));
    return boundAcls(tree, nodes, hints.softReferences);
  });
  // A profile that names the interface or the listening endpoint makes the address unnecessary.
  const isNamed = named.some((pattern) => namesEndpoint(pattern) && pathsIn(observed.tree, pattern).length > 0);
  const missing = now.missing.filter((each) => each === "user" || !isNamed);
  return {
    paths: [...selected, ...acls, ...now.paths, ...findManagementPath(expected, access, hints).paths],
    findings: missing.length === 0 ? [] : [{ kind: "management-path-unknown", path: "/", missing }],
  };
}

/** The nodes that a profile's `managementPaths` select before or after a change. */
export function profileManagementPaths(
  texts: readonly string[],
  before: DataTree,
  after: DataTree,
): readonly InstancePath[] {
  const named = patternsOf(before.schema, texts);
  const selected = named.flatMap((pattern) => [...pathsIn(before, pattern), ...pathsIn(after, pattern)]);
  // The ancestors of a named node count even if no read shows it.
  return [...named, ...selected];
}

interface Management {
  readonly paths: readonly InstancePath[];
  readonly findings: readonly Finding[];
}

/** Those that name a node of the device. `requireSafetySettings` refuses a plan if one is unusable. */
function patternsOf(schema: Schema, texts: readonly string[]): readonly PathPattern[] {
  return texts.flatMap((text) => {
    const read = readProfilePath(schema, text);
    return read.kind === "found" ? [read.pattern] : [];
  });
}

function pathsIn({ roots }: DataTree, pattern: PathPattern): readonly InstancePath[] {
  return matchPattern(roots, pattern).map(({ path }) => path);
}

function namesEndpoint(path: InstancePath): boolean {
  return path.some(({ kind, module }) => kind === "entry" || module === "ietf-netconf-server");
}
