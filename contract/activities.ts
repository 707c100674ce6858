/**
 * The activities that workflows call. Each argument and result is small: documents travel by digest. Every write
 * carries business ids, so that a second delivery finds its own record and writes nothing twice.
 */
import type { InventoryControl, DeviceContact } from "./activities/inventory.ts";
import type { ObservationControl, DeviceReads } from "./activities/observation.ts";
import type { PlanControl } from "./activities/plan.ts";
import type { TransactionControl, DeviceWrites } from "./activities/transaction.ts";
import type { ListActivities, RolloutActivities } from "./activities/fleet.ts";
import type { ProcedureActivities } from "./activities/procedure.ts";
import type { CalendarActivities } from "./activities/calendar.ts";
import type { DiscoveryActivities } from "./workflows/discovery.ts";
import type { PullActivities } from "./workflows/pull.ts";

export interface GraphActivities
  extends InventoryControl,
    ObservationControl,
    TransactionControl,
    PlanControl,
    CalendarActivities,
    ProcedureActivities,
    DiscoveryActivities,
    PullActivities,
    ListActivities,
    RolloutActivities {}

export interface DeviceActivities extends DeviceContact, DeviceReads, DeviceWrites {}
