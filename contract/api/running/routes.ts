import type { RouteTable } from "../route.ts";
import { feedQuery, runningDiffQuery, runningTextQuery, versionListQuery } from "./requests.ts";
import { runningDiff, runningText, versionFeed, versionList } from "./views.ts";

export const runningRoutes = {
  "GET /v1/devices/:device/running/versions": {
    role: "viewer",
    summary: "List the versions of a device's running configuration",
    query: versionListQuery,
    reply: versionList,
  },
  "GET /v1/devices/:device/running/config": {
    role: "viewer",
    summary: "Get a version of a device's running configuration",
    query: runningTextQuery,
    reply: runningText,
  },
  "GET /v1/devices/:device/running/diff": {
    role: "viewer",
    summary: "Compare a version with another one, or with the desired configuration",
    query: runningDiffQuery,
    reply: runningDiff,
  },
  "GET /v1/running/versions": {
    role: "viewer",
    summary: "List the versions of all devices, in the order in which they were recorded",
    query: feedQuery,
    reply: versionFeed,
  },
} as const satisfies RouteTable;
