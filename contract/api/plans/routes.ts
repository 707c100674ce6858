import type { RouteTable } from "../route.ts";

export const planRoutes = {} as const satisfies RouteTable;
