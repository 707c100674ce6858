/** The routes from outside BGP that a change adds to, or takes from, the export of a peer. */
import { type CodedText, coded } from "../../model/coded-text.ts";
import { OTHER_PROTOCOLS } from "../kinds/bgp.ts";
import type { DeviceObject } from "./config-change.ts";
import { when } from "./wording.ts";

/** Routes that reach a peer only because its export policies see the whole routing table. */
export function foreignRouteEffects(label: string, before: DeviceObject, after: DeviceObject): CodedText[] {
  const old = before.foreignProtocols ?? [];
  const now = after.foreignProtocols ?? [];
  const beyond = (these: readonly string[], others: readonly string[]): string =>
    others.includes(OTHER_PROTOCOLS) ? "" : these.filter((each) => !others.includes(each)).join(", ");
  const added = beyond(now, old);
  const lost = beyond(old, now);
  return [
    ...when(
      added !== "",
      coded(
        "new-foreign-routes",
        [label, added],
        `${label} may advertise ${added} routes that BGP does not redistribute`,
      ),
    ),
    ...when(
      lost !== "",
      coded(
        "lost-foreign-routes",
        [label, lost],
        `${label} no longer advertises ${lost} routes that BGP does not redistribute`,
      ),
    ),
  ];
}
