import type { RouteTable } from "../route.ts";

export const serviceRoutes = {} as const satisfies RouteTable;
