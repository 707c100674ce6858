import type { RouteTable } from "../route.ts";

export const identityRoutes = {} as const satisfies RouteTable;
