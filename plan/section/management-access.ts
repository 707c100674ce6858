/** The configuration that Tenure's own session depends on, before and after a plan. */
import type { InstancePath } from "../../model/path.ts";
import { parseInstancePath } from "../../model/paths/parse-path.ts";
import type { Schema } from "../../model/schema.ts";
import { type DataTree, findNode } from "../../model/tree.ts";
import type { Finding } from "../finding.ts";
import { findManagementPath } from "../management-path.ts";
import type { PlanningInput } from "./planning-input.ts";

/** An ACL that the plan binds to the management interface counts too. */
export function managementOf({ profile, access, observed }: PlanningInput, expected: DataTree): Management {
  const hints = { userLeafs: profile.userLeafs, softReferences: profile.quirks.softReferences };
  const now = findManagementPath(observed.tree, access, hints);
  const named = profile.managementPaths.flatMap((path) => pathOrNothing(observed.tree.schema, path));
  // A profile that names the interface or the listening endpoint makes the address unnecessary.
  const isNamed = named.some((path) => namesEndpoint(path) && findNode(observed.tree, path) !== undefined);
  const missing = now.missing.filter((each) => each === "user" || !isNamed);
  return {
    paths: [...named, ...now.paths, ...findManagementPath(expected, access, hints).paths],
    findings: missing.length === 0 ? [] : [{ kind: "management-path-unknown", path: "/", missing }],
  };
}

interface Management {
  readonly paths: readonly InstancePath[];
  readonly findings: readonly Finding[];
}

function pathOrNothing(schema: Schema, text: string): readonly InstancePath[] {
  const parsed = parseInstancePath(schema, text);
  return parsed.kind === "ok" ? [parsed.value.path] : [];
}

function namesEndpoint(path: InstancePath): boolean {
  return path.some(({ kind, module }) => kind === "entry" || module === "ietf-netconf-server");
}
