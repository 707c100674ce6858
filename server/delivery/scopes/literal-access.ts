import type { GraphStore } from "../../../graph/store.ts";
import { type RoleHolder, scopeFor } from "../../../model/scoped-roles.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import { serviceReach } from "./reach.ts";
import { coversReach } from "./scope-refusal.ts";

/** Only a user who may export a service gets its literal secrets, to put it again. Without `service`: all services. */
export async function readsLiterals(
  store: GraphStore,
  reader: RoleHolder & { readonly agent?: string },
  service?: ServiceState,
): Promise<boolean> {
  if (reader.agent !== undefined) return false;
  const scope = scopeFor(reader, ["operator"]);
  if (scope === undefined) return true;
  return scope.length > 0 && service !== undefined && (await coversReach(store, scope, serviceReach(service)));
}
