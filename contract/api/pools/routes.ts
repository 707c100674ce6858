import { z } from "zod";
import { revisionQuery } from "../history/requests.ts";
import type { RouteTable } from "../route.ts";
import { poolDetail, poolView } from "./views.ts";

export const poolRoutes = {
  "GET /v1/pools": { role: "viewer", summary: "List pools", query: revisionQuery, reply: z.array(poolView) },
  "GET /v1/pools/:pool": {
    role: "viewer",
    summary: "Get a pool and the holders of its values",
    query: revisionQuery,
    reply: poolDetail,
  },
} as const satisfies RouteTable;
