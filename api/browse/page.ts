import { z } from "zod";
import type { Page } from "../../contract/api/browse.ts";

export const pageQuery = z.object({
  offset: z.coerce.number().int().min(0).default(0),
  limit: z.coerce.number().int().min(1).max(5000).default(500),
});

export function pageOf<Row>(rows: readonly Row[], { offset, limit }: z.infer<typeof pageQuery>): Page<Row> {
  return { offset, total: rows.length, rows: rows.slice(offset, offset + limit) };
}
