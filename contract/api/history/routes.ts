import type { RouteTable } from "../route.ts";

export const historyRoutes = {} as const satisfies RouteTable;
