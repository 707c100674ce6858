/** Reads a device's facts: through the kinds of its family, and from its lines where a CLI family has no such kind. */
import { getOrCreate } from "../../model/grouped.ts";
import type { DataTree } from "../../model/tree.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { GENERIC_FAMILY } from "../../resources/families.ts";
import type { ModelFamily } from "../../resources/family.ts";
import { familyFor } from "../../services/resources/device-family.ts";
import { blocksOf } from "./config-lines.ts";
import { type LinkFacts, type PeerFacts, type PortFacts, isRoutable, isRouted } from "./facts.ts";
import { KindFacts } from "./kind-facts.ts";
import { lineIsis } from "./line-isis.ts";
import { lineOspf } from "./line-ospf.ts";
import { linePeers } from "./line-peers.ts";
import { linePorts } from "./line-ports.ts";

/** Planning asks for the facts of one tree for its check and again for its links. */
const READ = new WeakMap<DataTree, Map<ModelFamily, LinkFacts>>();

export function readFacts(tree: DataTree, profile: DeviceProfile | undefined): LinkFacts {
  const family = familyFor(tree.schema, profile) ?? GENERIC_FAMILY;
  const byFamily = getOrCreate(READ, tree, () => new Map());
  return getOrCreate(byFamily, family, () => factsOf(tree, family));
}

function factsOf(tree: DataTree, family: ModelFamily): LinkFacts {
  const lines = { name: family.name, blocks: blocksOf(tree) };
  const kinds = new KindFacts(family, tree);
  const bare: readonly PortFacts[] = family.kinds.Interface ? kinds.ports() : linePorts(lines);
  const ospfOf = family.kinds.OSPF ? kinds.ospf() : lineOspf(lines, bare);
  const isisOf = family.kinds.ISIS ? kinds.isis() : lineIsis(lines);
  const peers = family.kinds.BGPPeer ? kinds.peers() : linePeers(lines.blocks, bare);
  const ports = bare.map(
    (port): PortFacts => ({
      ...port,
      addresses: port.addresses.filter(isRoutable),
      ospf: ospfOf(port),
      isis: isisOf(port),
    }),
  );
  return {
    ports: ports.filter(isRouted),
    otherPorts: [...ports.filter((port) => !isRouted(port)), ...impliedPorts(peers, ports)],
    peers,
    ...(family.kinds.Interface === undefined && { hidesVrfs: true }),
  };
}

/** On FRR, the port of an unnumbered peer needs no configuration. */
function impliedPorts(peers: readonly PeerFacts[], configured: readonly PortFacts[]): readonly PortFacts[] {
  const named = new Set(peers.flatMap(({ port }) => port ?? []));
  const implied = named.difference(new Set(configured.map(({ name }) => name)));
  return [...implied].map((name) => ({ name, enabled: true, addresses: [] }));
}
