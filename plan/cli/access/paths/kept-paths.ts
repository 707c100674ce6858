/** Lists the paths that a change must keep. They follow from the two configurations, so a plan, its write and its undo agree. */
import type { Dialect } from "../../../../codec/cli/dialect.ts";
import { stateOf } from "../../../../codec/cli/predict/state.ts";
import { type DataTree, NO_CHILDREN } from "../../../../model/tree.ts";
import type { Role } from "../../../device/profile/cli-roles.ts";
import { type LineEdit, lineEdits } from "../../line-edits.ts";
import { linesFrom } from "../../placed-lines.ts";
import { NetworkChange } from "../../roles/network-change.ts";
import { SWITCHING_ROLES } from "../../roles/network.ts";
import { RoleIndex } from "../../roles/role-index.ts";
import { type KeptPath, View } from "./kept-path.ts";
import { learnedPaths } from "./learned-paths.ts";
import { linkPaths } from "./link-paths.ts";
import { Links } from "./links.ts";
import { routePaths } from "./route-paths.ts";

const PATH_ROLES: readonly Role[] = [
  "shutdown",
  "routed",
  "address",
  "member",
  "reference",
  "route",
  "forwarding",
  "peering",
  ...SWITCHING_ROLES,
];

export function keptPaths(dialect: Dialect, before: DataTree, after: DataTree): readonly KeptPath[] {
  const { roles } = dialect;
  if (roles === undefined || !changesPaths(dialect, before, after)) return [];
  const change = new NetworkChange(roles, before, after);
  const links = new Links(change);
  const ends = { before: stateOf(before), after: stateOf(after) };
  const paths = [...linkPaths(change, links, ends), ...routePaths(change, links), ...learnedPaths(change, links)];
  return paths.filter((path) => path.works(new View(ends.before)) && path.works(new View(ends.after)));
}

/** Most changes do not, and then the whole configurations need not be read. */
function changesPaths(dialect: Dialect, before: DataTree, after: DataTree): boolean {
  const edits = lineEdits({ above: [], pattern: dialect.root, before: before.roots, after: after.roots });
  return edits.some(roleTest(dialect, before, PATH_ROLES));
}

/** Tells the edits that can make a path work or fail. */
export function pathEditTest(dialect: Dialect, tree: DataTree): (edit: LineEdit) => boolean {
  return roleTest(dialect, tree, [...PATH_ROLES, "aclEntry", "adjacency"]);
}

function roleTest({ roles = {} }: Dialect, tree: DataTree, wanted: readonly Role[]): (edit: LineEdit) => boolean {
  const index = new RoleIndex(roles, { ...tree, roots: NO_CHILDREN });
  return (edit) => (edit.action === "remove" ? linesFrom(edit) : [edit]).some((line) => index.has(line, ...wanted));
}
