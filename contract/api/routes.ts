/** Every route of the server. */
import type { Output } from "./schema.ts";
import { changeRoutes } from "./changes/routes.ts";
import { ciRoutes } from "./ci/routes.ts";
import { complianceRoutes } from "./compliance/routes.ts";
import { calendarRoutes } from "./calendars/routes.ts";
import { credentialRoutes } from "./credentials/routes.ts";
import { deviceRoutes } from "./devices/routes.ts";
import { freezeRoutes } from "./freezes/routes.ts";
import { historyRoutes } from "./history/routes.ts";
import { hostRoutes } from "./hosts/routes.ts";
import { identityRoutes } from "./identity/routes.ts";
import { exportRoutes } from "./export/routes.ts";
import { impactRoutes } from "./impact/routes.ts";
import { planRoutes } from "./plans/routes.ts";
import { poolRoutes } from "./pools/routes.ts";
import { linkRoutes } from "./links/routes.ts";
import { portRoutes } from "./ports/routes.ts";
import { pullRoutes } from "./pulls/routes.ts";
import { queryRoutes } from "./queries/routes.ts";
import { reportRoutes } from "./reports/routes.ts";
import { runningRoutes } from "./running/routes.ts";
import { serviceRoutes } from "./services/routes.ts";
import { sourceRoutes } from "./sources/routes.ts";
import { systemRoutes } from "./system/routes.ts";
import { workerRoutes } from "./workers/routes.ts";

type RouteTables = typeof systemRoutes &
  typeof deviceRoutes &
  typeof credentialRoutes &
  typeof changeRoutes &
  typeof reportRoutes &
  typeof ciRoutes &
  typeof serviceRoutes &
  typeof sourceRoutes &
  typeof poolRoutes &
  typeof portRoutes &
  typeof linkRoutes &
  typeof pullRoutes &
  typeof freezeRoutes &
  typeof calendarRoutes &
  typeof queryRoutes &
  typeof complianceRoutes &
  typeof planRoutes &
  typeof historyRoutes &
  typeof runningRoutes &
  typeof impactRoutes &
  typeof exportRoutes &
  typeof hostRoutes &
  typeof identityRoutes &
  typeof workerRoutes;

export const routes: RouteTables = {
  ...systemRoutes,
  ...deviceRoutes,
  ...credentialRoutes,
  ...changeRoutes,
  ...reportRoutes,
  ...ciRoutes,
  ...serviceRoutes,
  ...sourceRoutes,
  ...poolRoutes,
  ...portRoutes,
  ...linkRoutes,
  ...pullRoutes,
  ...freezeRoutes,
  ...calendarRoutes,
  ...queryRoutes,
  ...complianceRoutes,
  ...planRoutes,
  ...historyRoutes,
  ...runningRoutes,
  ...impactRoutes,
  ...exportRoutes,
  ...hostRoutes,
  ...identityRoutes,
  ...workerRoutes,
};

export type Endpoint = keyof RouteTables;
export type Declaration<E extends Endpoint> = RouteTables[E];

/** The body of a successful reply. */
export type Reply<E extends Endpoint> = E extends unknown
  ? Declaration<E> extends { readonly reply: infer Schema }
    ? Output<Schema>
    : Declaration<E> extends { readonly media: unknown }
      ? string
      : unknown
  : never;
