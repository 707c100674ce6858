/** A table whose rows can be sorted and selected. Only pages that load on demand may import it. */
import {
  type RowSelectionState,
  createSortedRowModel,
  functionalUpdate,
  rowSelectionFeature,
  rowSortingFeature,
  sortFn_alphanumeric,
  tableFeatures,
  useTable,
} from "@tanstack/react-table";
import { type ReactNode, useMemo } from "react";
import { type Columns, Table } from "./table.tsx";

const features = tableFeatures({ rowSortingFeature, rowSelectionFeature, sortedRowModel: createSortedRowModel() });
const DIRECTIONS = { asc: "ascending", desc: "descending" } as const;

export interface Selection<Row> {
  /** From `keyOf`. A row stays selected while a filter hides it. */
  readonly keys: readonly string[];
  readonly onChange: (keys: readonly string[]) => void;
  readonly canSelect: (row: Row) => boolean;
  /** Buttons for the selected rows. */
  readonly actions: ReactNode;
}

interface DataTableProps<Row> {
  readonly rows: readonly Row[];
  readonly columns: Columns<Row>;
  /** By column heading, the text that a column is sorted by. Define it outside the component. */
  readonly sortBy: Readonly<Record<string, (row: Row) => string>>;
  /** It also labels the row's checkbox. */
  readonly keyOf: (row: Row) => string;
  readonly selection?: Selection<Row> | undefined;
  readonly empty: ReactNode;
}

export function DataTable<Row extends object>(props: DataTableProps<Row>): ReactNode {
  const { rows, columns, sortBy, keyOf, selection, empty } = props;
  const rowSelection: RowSelectionState = Object.fromEntries(selection?.keys.map((key) => [key, true]) ?? []);
  const sortable = useMemo(
    () => Object.entries(sortBy).map(([id, accessorFn]) => ({ id, accessorFn, sortFn: sortFn_alphanumeric })),
    [sortBy],
  );
  const table = useTable<typeof features, Row>({
    features,
    data: rows,
    columns: sortable,
    getRowId: keyOf,
    enableMultiSort: false,
    sortDescFirst: false,
    enableRowSelection: ({ original }) => selection?.canSelect(original) === true,
    state: { rowSelection },
    onRowSelectionChange: (update) => selection?.onChange(Object.keys(functionalUpdate(update, rowSelection))),
  });
  const sorted = table.getRowModel().rows;

  const header = (heading: string): ReactNode => {
    const column = Object.hasOwn(sortBy, heading) ? table.getColumn(heading) : undefined;
    if (column === undefined) return <th key={heading}>{heading}</th>;
    const direction = column.getIsSorted();
    return (
      <th key={heading} aria-sort={direction === false ? undefined : DIRECTIONS[direction]}>
        <button type="button" className="sort wide-only" onClick={column.getToggleSortingHandler()}>
          {heading}
        </button>
        <span className="narrow-only">{heading}</span>
      </th>
    );
  };

  const checkbox = (original: Row): ReactNode => {
    const row = table.getRow(keyOf(original));
    return (
      <input
        type="checkbox"
        aria-label={`Select ${row.id}`}
        checked={row.getIsSelected()}
        disabled={!row.getCanSelect()}
        onChange={row.getToggleSelectedHandler()}
      />
    );
  };

  const selectable = sorted.filter((row) => row.getCanSelect()).length;
  const toolbar = selection !== undefined && (
    <div className="toolbar row">
      <label className="row">
        <input
          type="checkbox"
          checked={selectable > 0 && table.getIsAllRowsSelected()}
          disabled={selectable === 0}
          onChange={({ target }) => table.toggleAllRowsSelected(target.checked)}
        />
        Select all {selectable.toLocaleString("en")}
      </label>
      <Selected selection={selection} />
    </div>
  );
  return (
    <Table
      rows={sorted.map(({ original }) => original)}
      {...{ columns, keyOf, empty, header, toolbar }}
      {...(selection && { prefix: checkbox })}
    />
  );
}

function Selected<Row>({ selection }: { readonly selection: Selection<Row> }): ReactNode {
  const count = selection.keys.length;
  return (
    <div className="row">
      <span className="muted" role="status">
        {count > 0 && `${count.toLocaleString("en")} selected`}
      </span>
      {count > 0 && (
        <button type="button" onClick={() => selection.onChange([])}>
          Clear
        </button>
      )}
      {count > 0 && selection.actions}
    </div>
  );
}
