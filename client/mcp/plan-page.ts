/** One page of the plan list, newest first. The server summarizes no older plans for it. */
import type { ApiClient } from "../../contract/api/client.ts";
import type { PageQuery } from "../../contract/api/common.ts";
import { withoutDigest } from "./plans.ts";
import type { Answer } from "./tool.ts";

export async function planPage(api: ApiClient, device: string | undefined, page: PageQuery): Promise<Answer> {
  const { offset } = page;
  const limit = offset + page.limit;
  const newest = await api.call("GET /v1/plans", { query: { device, limit } });
  const total =
    newest.length < limit ? newest.length : (await api.call("GET /v1/plan-count", { query: { device } })).total;
  const rows = newest.map(withoutDigest).reverse().slice(offset, limit);
  return { data: { offset, total, rows }, totals: { rows: total } };
}
