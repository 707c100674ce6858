import type { ReactNode } from "react";
import { type ReviewRow, parentsOf } from "../../plan/review/review-rows.ts";
import { CHANGE_MARKS } from "../../plan/review/review.ts";
import { Pager, usePage } from "./table.tsx";
import { Text } from "./text.tsx";

export const DIFF_PAGE = 300;

interface DiffProps {
  readonly rows: readonly ReviewRow[];
  /** The heading and parents of the first row, if they are on an earlier page. */
  readonly above: readonly string[];
}

export function Diff({ rows, above }: DiffProps): ReactNode {
  return (
    <div className="diff">
      {above.length > 0 && <Row row={{ kind: "heading", depth: 0, text: above.join(" › "), remark: "continued" }} />}
      {rows.map((row, index) => (
        <Row key={index} row={row} />
      ))}
    </div>
  );
}

/** For rows that are all loaded. */
export function PagedDiff({ rows, size = DIFF_PAGE }: Pick<DiffProps, "rows"> & { readonly size?: number }): ReactNode {
  const [page, pager] = usePage(rows, size);
  if (rows.length === 0) return <p className="empty">No differences.</p>;
  return (
    <>
      <Diff rows={page} above={parentsOf(rows, pager.offset)} />
      <Pager {...pager} />
    </>
  );
}

function Row({ row: { kind, depth, text, remark, risk } }: { readonly row: ReviewRow }): ReactNode {
  const content = <Text>{text}</Text>;
  if (kind === "note") return <p className="note">{content}</p>;
  return (
    <div className={kind}>
      {kind === "heading" ? (
        <h3>{content}</h3>
      ) : (
        <>
          <span className="mark" {...(kind === "context" ? {} : { role: "img", "aria-label": kind })}>
            {CHANGE_MARKS[kind]}
          </span>
          <code style={{ paddingLeft: `${depth * 2}ch` }}>{content}</code>
        </>
      )}
      {remark !== undefined && (
        <span className="remark">
          <Text>{remark}</Text>
        </span>
      )}
      {risk !== undefined && <span className="badge bad">{risk}</span>}
    </div>
  );
}
