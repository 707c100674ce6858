import type { RouteTable } from "../route.ts";

export const changeRoutes = {} as const satisfies RouteTable;
