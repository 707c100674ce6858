/** What a change to the configuration of a CLI device does to its filters. */
import type { Dialect } from "../../../codec/cli/dialect.ts";
import type { DataTree } from "../../../model/tree.ts";
import { type PlacedLine, pathOf, shownLine } from "../../cli/placed-lines.ts";
import { unknownDifference } from "../difference.ts";
import type { FilterChange, FilterChanges } from "../filter-change.ts";
import type { Sides } from "../sides.ts";
import { aclChanges } from "./acl-changes.ts";
import { differingLines } from "./differing-lines.ts";
import { type Platform, policyOf } from "./platforms.ts";
import { policyChanges } from "./policy-changes.ts";

const FILTER_PART = /^(?:(?:seq |sequence )?\d+ +)?(?:permit|deny|match|set) /u;

export function cliFilterChanges(platform: Platform, dialect: Dialect, trees: Sides<DataTree>): FilterChanges {
  const { root } = dialect;
  const change = { platform, root, trees, lines: differingLines(root, trees.before.roots, trees.after.roots) };
  const source = policyOf(platform, dialect);
  const forPackets = platform === "ios" || platform === "eos" ? aclChanges(change) : [];
  const { filters = [], routing = [], newPeers } = source === undefined ? {} : policyChanges(change, source);
  const others = filters.filter(({ kind }) => forPackets.length === 0 || kind !== "access-list");
  const lists = forPackets.map((list) => asRouteFilter(list, filters) ?? list);
  return {
    filters: [...lists, ...others, ...(platform === "other" ? [] : strayEntries(change.lines))],
    routing,
    newPeers,
  };
}

/** A top-level line that can only be a part of a filter. */
function strayEntries(lines: readonly PlacedLine[]): readonly FilterChange[] {
  const strays = lines.filter((line) => line.above.length === 0 && FILTER_PART.test(shownLine(line)));
  if (strays.length === 0) return [];
  const difference = unknownDifference(strays.map(shownLine));
  return [{ ...difference, kind: "lines", name: "outside any filter", usedBy: [], paths: strays.map(pathOf) }];
}

/** An access list may select routes. It counts as a packet filter unless routing is all that it is used for. */
function asRouteFilter(list: FilterChange, routeFilters: readonly FilterChange[]): FilterChange | undefined {
  if (list.kind !== "access list" || !list.usedBy.every((user) => /^(?:route-map|router) /u.test(user)))
    return undefined;
  const found = routeFilters.find(({ kind, name }) => kind === "access-list" && name === list.name);
  return found?.isCovered === true && found.verdict !== "unknown" ? found : undefined;
}
