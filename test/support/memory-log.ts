import type { FoldedLog } from "../../graph/disk/folded-log.ts";

/** A folded log without a file. */
export function memoryLog<Table, Event>(
  empty: Table,
  apply: (table: Table, event: Event) => Table,
): FoldedLog<Table, Event> {
  let table = empty;
  return {
    get table() {
      return table;
    },
    record(decide) {
      const event = decide(table);
      if (event !== undefined) table = apply(table, event);
      return Promise.resolve(table);
    },
    close: () => Promise.resolve(),
  };
}
