import type { RouteTable } from "../route.ts";

export const deviceRoutes = {} as const satisfies RouteTable;
