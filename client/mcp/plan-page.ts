/** One page of the plan list, newest first. The server summarizes no older plans for it. */
import type { ApiClient } from "../../contract/api/client.ts";
import type { PageQuery } from "../../contract/api/common.ts";
import { CliError } from "../cli-error.ts";
import { withoutDigest } from "./plans.ts";
import type { Answer } from "./tool.ts";

export async function planPage(api: ApiClient, device: string | undefined, page: PageQuery): Promise<Answer> {
  const { offset } = page;
  const limit = offset + page.limit;
  const newest = await api.call("GET /v1/plans", { query: { device, limit } });
  const total = newest.length < limit ? newest.length : await countPlans(api, device);
  const rows = newest.map(withoutDigest).reverse().slice(offset, limit);
  return { data: { offset, total, rows }, totals: { rows: total } };
}

async function countPlans(api: ApiClient, device: string | undefined): Promise<number> {
  try {
    return (await api.call("GET /v1/plan-count", { query: { device } })).total;
  } catch (error) {
    // Servers up to 0.15 lack that route.
    if (!(error instanceof CliError) || error.body.code !== "unknown-route") throw error;
    return (await api.call("GET /v1/plans", { query: { device } })).length;
  }
}
