import { type ReactNode, useRef, useState } from "react";

interface PagerProps {
  readonly offset: number;
  readonly size: number;
  readonly total: number;
  readonly onMove: (offset: number) => void;
}

export function Pager({ offset, size, total, onMove }: PagerProps): ReactNode {
  if (total <= size) return null;
  const last = Math.floor((total - 1) / size) * size;
  const targets = { First: 0, Previous: Math.max(0, offset - size), Next: Math.min(last, offset + size), Last: last };
  const [from, to, of] = [offset + 1, Math.min(total, offset + size), total].map((count) => count.toLocaleString("en"));
  return (
    <div className="pager row">
      <span className="muted" role="status">
        {from}–{to} of {of}
      </span>
      {Object.entries(targets).map(([label, target]) => (
        <button key={label} type="button" aria-disabled={target === offset} onClick={() => onMove(target)}>
          {label}
        </button>
      ))}
    </div>
  );
}

/** One page of rows that are all loaded, and the props of its pager. */
export function usePage<Row>(rows: readonly Row[], size: number): readonly [readonly Row[], PagerProps] {
  const [wanted, onMove] = useState(0);
  const offset = wanted < rows.length ? wanted : 0;
  return [rows.slice(offset, offset + size), { offset, size, total: rows.length, onMove }];
}

/** Cells by column heading. */
export type Columns<Row> = Readonly<Record<string, (row: Row) => ReactNode>>;

interface TableProps<Row> {
  readonly rows: readonly Row[];
  readonly columns: Columns<Row>;
  readonly keyOf?: (row: Row) => string;
  readonly empty?: ReactNode;
  /** Rows on a page. */
  readonly size?: number;
  /** The `th` of a column. */
  readonly header?: (heading: string) => ReactNode;
  /** Before the content of a row's first cell. */
  readonly prefix?: (row: Row) => ReactNode;
  readonly toolbar?: ReactNode;
}

const plainHeader = (heading: string): ReactNode => <th key={heading}>{heading}</th>;

/** On a narrow screen each row is a card, with its first cell as the heading. */
export function Table<Row>(props: TableProps<Row>): ReactNode {
  const { rows, columns, keyOf, empty = "None.", size = 50, header = plainHeader, prefix, toolbar } = props;
  const [page, pager] = usePage(rows, size);
  const box = useRef<HTMLDivElement>(null);
  const onMove = (offset: number): void => {
    pager.onMove(offset);
    if ((box.current?.getBoundingClientRect().top ?? 0) < 0) box.current?.scrollIntoView();
  };
  if (rows.length === 0) return <p className="empty">{empty}</p>;
  return (
    <div className="table" ref={box}>
      {toolbar}
      <table>
        <thead>
          <tr>{Object.keys(columns).map(header)}</tr>
        </thead>
        <tbody>
          {page.map((row, index) => (
            <tr key={keyOf?.(row) ?? index}>
              {Object.entries(columns).map(([heading, cell], column) => (
                <td key={heading} data-label={heading}>
                  <div>
                    {column === 0 && prefix?.(row)}
                    {cell(row)}
                  </div>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <Pager {...pager} onMove={onMove} />
    </div>
  );
}
