/** What a CLI device makes of a lab's configuration. */
import { type Dialect, dialectOf } from "../../../../codec/cli/dialect.ts";
import { type Pattern, hasAnyRule } from "../../../../codec/cli/pattern.ts";
import { configText } from "../../../../codec/cli/print-lines.ts";
import { type Result, formatDiagnostic, ok } from "../../../../model/diagnostic.ts";
import type { InstancePath } from "../../../../model/path.ts";
import { type DataTree, childrenIn, findNode, pathText } from "../../../../model/tree.ts";
import { plannedCommands } from "../../../../plan/cli/planned-commands.ts";
import { readData } from "../../../../plan/device/read-data-file.ts";
import { valueOf } from "../../results.ts";

/** Printed and read again. The tree of another device stays as it is. */
function asShown(tree: DataTree): Result<DataTree> {
  const dialect = dialectOf(tree.schema);
  if (dialect === undefined) return ok(tree);
  // The secrets of the lab are their own fingerprints.
  const text = configText(dialect, tree.roots).replaceAll("secret test:", "");
  return readData(tree.schema, { name: "config", text: `${text}\n!` }, { format: "cli", nodes: "config" });
}

/**
 * The module of a dialect allows more than a device prints, such as a default, `77` for `77.00`, or a switchport line
 * beside an address or in a LAG member alone. A secret is no such setting either, because a put stores it encrypted.
 */
export function isPlausibleSetting(tree: DataTree, path: InstancePath): boolean {
  const dialect = dialectOf(tree.schema);
  if (dialect === undefined) return true;
  const node = findNode(tree, path)!;
  if (node.schema.extensions.some(({ name }) => name === "secret")) return false;
  if (isEntangled(dialect, path)) return false;
  const siblings = [...childrenIn(findNode(tree, path.slice(0, 1))!).values()];
  const decidesLayer = siblings.some(({ schema }) => ["ip-address", "channel-group"].includes(schema.name));
  if (decidesLayer && path[1]?.name.startsWith("switchport") === true) return false;
  const shown = asShown(tree);
  const again = shown.kind === "ok" ? findNode(shown.value, path) : undefined;
  return again !== undefined && (node.kind !== "leaf" || pathText(again.value) === pathText(node.value));
}

/** FRR shows many lines only beside others, or adds others for them, so it would never have one of these alone. */
function isEntangled({ root, isComplete }: Dialect, path: InstancePath): boolean {
  let pattern: Pattern = root;
  for (const { name } of path) pattern = pattern.children.get(name) ?? pattern;
  return isComplete && hasAnyRule(pattern, "adds", "owns", "drops", "hidden", "excludes");
}

/** Why the planner has no commands for the change. A lab starts without ports, so a new one is no reason. */
export function commandErrors(before: DataTree, after: DataTree): string[] {
  const commands = plannedCommands(valueOf(asShown(before)), valueOf(asShown(after)));
  const errors = commands.kind === "error" ? commands.diagnostics.map(formatDiagnostic) : [];
  return errors.filter((each) => !each.includes("does not exist on the device and cannot be created"));
}

/** Whether the device would keep the new line in other words, as it does the OSPF area `77`. */
export function isRespelled(before: DataTree, after: DataTree): boolean {
  if (dialectOf(after.schema) === undefined) return false;
  return commandErrors(before, after).some((each) => each.includes("the device would store it as"));
}
