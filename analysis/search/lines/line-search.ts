/** Searches a device's configuration as it is exported, so that a text can span keywords and values. */
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { setSyntaxOf } from "../../../codec/set-text/syntax.ts";
import type { Steps } from "../../../model/steps.ts";
import type { DataTree } from "../../../model/tree.ts";
import { hiddenTest } from "../../query/query-model.ts";
import type { QueryModel } from "../../query/subject.ts";
import type { FoundNode } from "../node-search.ts";
import type { Hit, TextMatcher } from "../text-matcher.ts";
import { searchedVlan, vlanInLine } from "../vlan-search.ts";
import { cliLines } from "./cli-lines.ts";
import { type LineFilter, lineFilters } from "./line-filter.ts";
import { nodeLines } from "./node-lines.ts";
import type { LineVisitor } from "./searched-line.ts";
import { setForm, treeForm } from "./text-forms.ts";

export interface LineSearch {
  /** The nodes of a schema path that `find` needs. */
  readonly filterOf: (schemaPath: string) => LineFilter;
  /** Leaves out the lines of the nodes in `found`. Each line starts with `mark`. */
  readonly find: (tree: DataTree, found: readonly FoundNode[], mark: string) => Steps<FoundNode[]>;
}

/** Undefined for an address, which is always a value. */
export function lineSearch(model: QueryModel, matcher: TextMatcher): LineSearch | undefined {
  if (matcher.kind !== "text") return undefined;
  const { schema } = model;
  const isHidden = hiddenTest(model);
  const dialect = dialectOf(schema);
  if (dialect !== undefined)
    return {
      filterOf: () => ({ kind: "all" }),
      find: finder(matcher, ({ roots }, visit) => cliLines(dialect, isHidden, roots, visit)),
    };
  const syntax = setSyntaxOf(schema);
  const form = syntax === undefined ? treeForm(schema) : setForm(syntax);
  const filterOf = lineFilters({ schema, form, isHidden }, matcher);
  const isVlan = searchedVlan(matcher.text) !== undefined;
  return {
    filterOf: (schemaPath) => (isVlan && /[/:-]vlan/u.test(schemaPath) ? { kind: "all" } : filterOf(schemaPath)),
    find: finder(matcher, ({ roots }, visit) => nodeLines(form, isHidden, roots, visit)),
  };
}

function finder(
  { test, text: wanted }: TextMatcher,
  walk: (tree: DataTree, visit: LineVisitor) => Steps<void>,
): LineSearch["find"] {
  // Only some texts quote a value, and `description uplink` must find it in all of them.
  const testLine = (text: string): Hit | undefined =>
    test(text) ?? (text.includes('"') ? test(text.replaceAll('"', "")) : undefined);
  const vlan = searchedVlan(wanted);
  return function* (tree, found, mark) {
    const known = new Set(found.map(({ path }) => path));
    const lines: FoundNode[] = [];
    yield* walk(tree, ({ text, path, valuePaths, isRange }) => {
      const hit = testLine(mark + text) ?? (vlan === undefined || isRange ? undefined : vlanInLine(text, vlan));
      if (hit === undefined) return false;
      if (![path, ...valuePaths].some((each) => known.has(each))) lines.push({ ...hit, text, path });
      known.add(path);
      return true;
    });
    return lines;
  };
}
