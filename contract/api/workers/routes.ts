import type { RouteTable } from "../route.ts";

export const workerRoutes = {} as const satisfies RouteTable;
