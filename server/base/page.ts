import type { Page, PageQuery } from "../../contract/api/common.ts";

export function pageOf<Row>(rows: readonly Row[], { offset, limit }: PageQuery): Page<Row> {
  return { offset, total: rows.length, rows: rows.slice(offset, offset + limit) };
}
