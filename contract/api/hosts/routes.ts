import type { RouteTable } from "../route.ts";

export const hostRoutes = {} as const satisfies RouteTable;
