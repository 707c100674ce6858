/**
 * The nodes of a large first import go straight from its tree into columns. As items they would be sorted twice, and
 * stay in memory while the import waits for the journal.
 */
import { itemsBySchemaNode } from "../../../../codec/items.ts";
import { type Columns, encodeGroups } from "../../../../graph/baseline/columns.ts";
import { byPath } from "../../../../graph/baseline/column.ts";
import { MIN_COLUMN_NODES, hasSurrogate, versionOfPut } from "../../../../graph/journal/stored-body.ts";
import type { Item } from "../../../../model/item.ts";
import { schemaPathOf } from "../../../../model/path.ts";
import type { DataTree } from "../../../../model/tree.ts";
import { SHOWN_CHANGES } from "../../../../services/ownership/import-report.ts";

export interface FirstNodes {
  /** With `columns`, only those that the import looks at: the report's, the secrets, and a leaf of each origin. */
  readonly items: readonly Item[];
  readonly columns?: Columns;
}

const SET_BY = { kind: "import" } as const;
const STRIDE = 16;

export async function firstNodes(tree: DataTree): Promise<FirstNodes> {
  const groups = itemsBySchemaNode(tree);
  if (groups.reduce((sum, { length }) => sum + length, 0) < MIN_COLUMN_NODES) return { items: groups.flat() };
  for (const group of groups) group.sort(byPath);
  const columns = await encodeGroups(versionsOf(groups));
  if (hasSurrogate(columns)) return { items: groups.flat() };
  const secrets = groups.flatMap((group) =>
    group.filter((item) => item.kind === "leaf" && item.value.kind === "sealed"),
  );
  const unset = groups.flatMap((group) => group.find((item) => item.kind === "leaf" && item.origin !== "set") ?? []);
  return { columns, items: [...new Set([...leading(groups), ...secrets, ...unset])] };
}

function* versionsOf(groups: readonly (readonly Item[])[]): Parameters<typeof encodeGroups>[0] {
  for (const group of groups)
    yield [
      schemaPathOf(group[0]?.path ?? ""),
      group.map((item) => versionOfPut({ item, setBy: SET_BY, retained: false })),
    ];
}

/** At least the first `SHOWN_CHANGES` by path, without sorting all: each sample is the last of `STRIDE` items. */
function leading(sorted: readonly (readonly Item[])[]): readonly Item[] {
  const samples = sorted.flatMap((group) => group.filter((_, at) => at % STRIDE === STRIDE - 1)).sort(byPath);
  const last = samples[Math.ceil(SHOWN_CHANGES / STRIDE) - 1];
  return sorted.flatMap((group) => {
    const end = last === undefined ? -1 : group.findIndex(({ path }) => path > last.path);
    return end < 0 ? group : group.slice(0, end);
  });
}
