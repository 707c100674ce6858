/** The stored nodes that a search loads: those whose value or line may match, and those that it must report as unread. */
import type { LineFilter } from "../../../analysis/search/lines/line-filter.ts";
import type { NodeSearch } from "../../../analysis/search/node-search.ts";
import type { Searches } from "../../../analysis/search/search-device.ts";
import type { TextMatcher } from "../../../analysis/search/text-matcher.ts";
import type { ColumnFilter } from "../../../graph/baseline/column.ts";

export function columnFilters(
  { nodes, lines }: Searches,
  { sign }: TextMatcher,
): (schemaPath: string) => ColumnFilter | undefined {
  return (schemaPath) => withLines(valueFilter(nodes(schemaPath), sign), lines?.filterOf(schemaPath));
}

function valueFilter(search: NodeSearch, sign: TextMatcher["sign"]): ColumnFilter | undefined {
  switch (search.kind) {
    case "skipped":
      return undefined;
    case "unread":
    case "paired":
      return {};
    case "value":
      return { sign, value: (value) => search.find(value) !== undefined };
    case "keys":
      return { sign, node: (value, path) => search.find(value, path) !== undefined };
  }
}

/** Selects what either selects. For a text, both test the same: the values of a leaf, or the keys of a list. */
function withLines(values: ColumnFilter | undefined, lines: LineFilter = { kind: "none" }): ColumnFilter | undefined {
  const selectsAll = values !== undefined && (values.value ?? values.node) === undefined;
  if (selectsAll) return values;
  switch (lines.kind) {
    case "none":
      return values;
    case "all":
      return {};
    case "value":
      return { value: (value) => values?.value?.(value) === true || lines.accepts(value) };
    case "keys":
      return { node: (value, path) => values?.node?.(value, path) === true || lines.accepts(path) };
  }
}
