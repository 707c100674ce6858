import type { RouteTable } from "../route.ts";
import { fleetQuery, searchQuery } from "./requests.ts";
import { queryPage, searchResult } from "./views.ts";

export const queryRoutes = {
  "GET /v1/query": {
    role: "viewer",
    summary: "Find data nodes or resources in the desired or running configuration of many devices",
    query: fleetQuery,
    reply: queryPage,
  },
  "GET /v1/search": {
    role: "viewer",
    summary: "Find a word, address or prefix in desired configuration and service parameters, except in secrets",
    query: searchQuery,
    reply: searchResult,
  },
} as const satisfies RouteTable;
