/** The facts that a model family's resource kinds read. */
import { getOrCreate } from "../../model/grouped.ts";
import { formatInstancePath } from "../../model/path.ts";
import { type DataNode, type DataTree, childrenIn, findNode } from "../../model/tree.ts";
import type { Value } from "../../model/value.ts";
import type { KindName, SpecOf } from "../../resources/effects/config-change.ts";
import type { Found, ModelFamily, Reading, UnstatedSession } from "../../resources/family.ts";
import { anycastAddresses, splitName } from "../../resources/kinds/interface.ts";
import { levelNumbers } from "../../resources/kinds/isis.ts";
import { areaId, plainAddress, plainPrefix } from "../../resources/kinds/notation.ts";
import { withoutUnitZero } from "../../resources/kinds/routing.ts";
import { isEthernet } from "../../resources/mapping/adjacency.ts";
import { ConfigNode } from "../../resources/mapping/config-node.ts";
import { newMapping } from "../../resources/mapping/mapping.ts";
import { treeView } from "../../resources/mapping/tree-view.ts";
import { type DeviceConfig, readResources } from "../../resources/read-resources.ts";
import {
  type IsisFacts,
  type OspfFacts,
  type PeerFacts,
  type PortFacts,
  type Secret,
  fingerprintOf,
  isisArea,
} from "./facts.ts";

type Peer = Found<SpecOf<"BGPPeer">>;

const ETHERNET_MTU = 1500;
/** Junos takes it in place of a name. */
const EVERY_PORT = "all";

export class KindFacts {
  readonly #family: ModelFamily;
  readonly #tree: DataTree;
  readonly #config: DeviceConfig;
  readonly #readings = new Map<KindName, Reading>();

  constructor(family: ModelFamily, tree: DataTree) {
    this.#family = family;
    this.#tree = tree;
    this.#config = { schema: tree.schema, desired: treeView(tree) };
  }

  ports(): readonly PortFacts[] {
    const found = this.#found("Interface");
    const shut = new Set(found.filter(({ spec }) => spec.enabled === false).map(({ spec }) => spec.name));
    const lags = new Map(this.#found("LAG").map(({ spec }) => [spec.name, spec]));
    return found.map(({ spec, unreadFields = {} }) => {
      const { port } = splitName(spec.name);
      const name = withoutUnitZero(spec.name);
      const shared = anycastAddresses(spec);
      const defaultMtu = isEthernet(port) ? ETHERNET_MTU : undefined;
      return {
        name,
        vrf: spec.vrf,
        enabled: !shut.has(spec.name) && !shut.has(port),
        addresses: [...spec.ipv4, ...spec.ipv6].filter((each) => !shared.includes(each)).map(plainPrefix),
        tag: spec.vlan,
        lacp: lags.get(port)?.lacp,
        members: lags.get(name)?.members,
        switchport: "switchport" in unreadFields ? undefined : spec.switchport,
        mtu: "mtu" in unreadFields ? undefined : (spec.mtu ?? defaultMtu),
      };
    });
  }

  ospf(): (port: PortFacts) => OspfFacts | undefined {
    const root = new ConfigNode(newMapping(this.#config, true));
    const byName = new Map<string, OspfFacts | undefined>();
    for (const process of this.#found("OSPF")) {
      const settings = this.#family.kinds.OSPF?.adjacencies?.(process, root);
      for (const { id, interfaces } of process.spec.areas)
        for (const each of interfaces) {
          const name = withoutUnitZero(each.name);
          const key = name === EVERY_PORT ? `${name} ${process.spec.vrf ?? ""}` : name;
          byName.set(key, each.passive === true ? undefined : { area: areaId(id), ...settings?.get(name) });
        }
    }
    return ({ name, vrf = "" }) => byName.get(byName.has(name) ? name : `${EVERY_PORT} ${vrf}`);
  }

  isis(): (port: PortFacts) => IsisFacts | undefined {
    const byName = new Map<string, IsisFacts>();
    for (const { spec, unreadFields = {} } of this.#found("ISIS"))
      for (const { name, passive, pointToPoint } of spec.interfaces) {
        const network = pointToPoint === true ? "point-to-point" : "broadcast";
        const isKnown = isEthernet(name) && !Object.keys(unreadFields).some((field) => field.startsWith("interfaces"));
        const levels = levelNumbers("level" in unreadFields ? undefined : spec.level);
        if (passive !== true)
          byName.set(withoutUnitZero(name), { levels, areas: [isisArea(spec.net)], ...(isKnown && { network }) });
      }
    return ({ name }) => byName.get(name);
  }

  peers(): readonly PeerFacts[] {
    const entries = this.#read("BGPPeer").unread.map(({ sessions }) => sessions?.() ?? []);
    const numbered = [...this.#found("BGPPeer"), ...entries.flat().filter(({ isDynamic }) => !isDynamic)];
    // An entry with two sessions accepts any kind of peer.
    const unnumbered = entries
      .filter(({ length }) => length === 1)
      .flat()
      .filter((session) => this.#isOnPort(session));
    return [
      ...numbered.map((peer) => this.#peer(peer)),
      ...unnumbered.map((peer) => {
        const { name } = peer.subject;
        return { ...this.#peer(peer), address: name, port: withoutUnitZero(name) };
      }),
    ];
  }

  /** Other dynamic entries have the name of a prefix or a range. */
  #isOnPort({ isDynamic, subject }: UnstatedSession): boolean {
    if (!isDynamic) return false;
    if (this.#family.kinds.Interface === undefined) return !subject.name.includes("/");
    return this.#found("Interface").some(({ spec }) => withoutUnitZero(spec.name) === withoutUnitZero(subject.name));
  }

  #peer(peer: Peer): PeerFacts {
    const { spec, session, unreadFields = {}, allFilters = [], nodes } = peer;
    const hasUnreadAs = "localAs" in unreadFields || acceptsTwoAs(nodes[0]);
    const peerAs = "peerAs" in unreadFields ? undefined : spec.peerAs;
    const families = new Set(allFilters.map(({ family }) => family));
    return {
      address: plainAddress(spec.address),
      vrf: spec.vrf,
      enabled: spec.enabled !== false,
      localAs: hasUnreadAs ? undefined : session?.localAs,
      peerAs: peerAs ?? (session?.isExternal === true ? "external" : undefined),
      families: "addressFamilies" in unreadFields ? undefined : [...families],
      keys: this.#password(peer),
    };
  }

  #password({ spec, nodes, inherited = {}, unreadFields = {} }: Peer): readonly Secret[] | undefined {
    if ((spec.password ?? inherited["password"]) === undefined) return "password" in unreadFields ? undefined : [];
    const group = this.#found("BGPGroup").find((each) => each.spec.name === spec.group && each.spec.vrf === spec.vrf);
    const fingerprint = this.#fingerprintIn(nodes[0]) ?? this.#fingerprintIn(group?.nodes[0]);
    return [{ id: "", fingerprint, isClear: this.#family.name === "frr" }];
  }

  #fingerprintIn(entry: ConfigNode | undefined): Secret["fingerprint"] {
    if (entry === undefined) return undefined;
    return fingerprintOf(secretIn(findNode(this.#tree, entry.path)), formatInstancePath(entry.path));
  }

  /** A reader that fails leaves its facts unknown. It must not stop every plan for the device and its neighbors. */
  #read(kind: KindName): Reading {
    return getOrCreate(this.#readings, kind, () => {
      try {
        return readResources(kind, this.#family, this.#config);
      } catch {
        return { found: new Map(), unread: [] };
      }
    });
  }

  #found<Kind extends KindName>(kind: Kind): readonly Found<SpecOf<Kind>>[] {
    return [...this.#read(kind).found.values()] as Found<SpecOf<Kind>>[];
  }
}

/** During a migration, a router may answer with its old AS number or its new one. */
function acceptsTwoAs(peer: ConfigNode | undefined): boolean {
  if (peer === undefined) return false;
  const options = ["local-as/alias", "local-as/dual-as", "local-as/replace-as/dual-as"];
  return peer.value("local-as")?.includes("dual-as") === true || options.some((path) => peer.exists(path));
}

/** The first one outside the entry's lists, which may hold the members of a group. */
function secretIn(node: DataNode | undefined): Value | undefined {
  for (const child of childrenIn(node).values()) {
    if (child.kind === "leaf" && child.value.kind === "sealed") return child.value;
    const inner = child.kind === "container" ? secretIn(child) : undefined;
    if (inner !== undefined) return inner;
  }
  return undefined;
}
