/** The routing protocols in a device's configuration. */
import type { DataTree } from "../../model/tree.ts";
import type { Routing } from "../../plan/state/required-tables.ts";
import { PROTOCOLS, type Protocol } from "../../plan/state/tables.ts";
import { select } from "../../resources/mapping/local-names.ts";
import { familyFor } from "../../services/resources/device-family.ts";
import { type DeviceModel, statusReader } from "./device-state.ts";
import { PROTOCOL_CONFIGURATION } from "./table-sources.ts";

export function configuredRouting(model: DeviceModel, config: DataTree): Routing {
  return {
    protocols: PROTOCOLS.filter((protocol) => isConfigured(model, config, protocol)),
    // A shell refuses a command instead of hiding its rows, and may rightly list no peer while BGP is shut down.
    mustListSessions: model.profile.shell === undefined && hasBgpPeers(model, config),
  };
}

export function hasBgpPeers(model: DeviceModel, config: DataTree): boolean {
  return (statusReader(model, "BGPPeer")?.enabled(config).length ?? 0) > 0;
}

function isConfigured({ schema, profile }: DeviceModel, config: DataTree, protocol: Protocol): boolean {
  if (profile.shell !== undefined) return hasRouterBlock(config, protocol);
  const paths = PROTOCOL_CONFIGURATION[familyFor(schema, profile)?.name ?? ""]?.[protocol] ?? [];
  return paths.some((path) => select(config, path).length > 0);
}

/** Such as `router-ospf` or `router-ospf-vrf`, but not `router-ospfv3`. */
function hasRouterBlock({ roots }: DataTree, protocol: Protocol): boolean {
  return [...roots.values()].some(({ schema }) => `${schema.name}-`.startsWith(`router-${protocol}-`));
}
