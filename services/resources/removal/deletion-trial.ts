/** Tries a release on a copy of a draft, and tells which of the deleted objects other configuration still needs. */
import { treeFromItems } from "../../../codec/items.ts";
import { formatInstancePath, isWithin } from "../../../model/path.ts";
import type { DataTree } from "../../../model/tree.ts";
import { pathWords } from "../../../plan/review/path-words.ts";
import { ConfigChange, type DeviceObject, type KindName } from "../../../resources/effects/config-change.ts";
import { type LostSubnets, lostSubnets, usersText } from "../../../resources/effects/lost-subnets.ts";
import { labelOf } from "../../../resources/effects/wording.ts";
import type { ModelFamily } from "../../../resources/family.ts";
import { isRouted, splitName } from "../../../resources/kinds/interface.ts";
import { valuesAt } from "../../../resources/lists.ts";
import type { BridgeIds } from "../../../resources/mapping/mapping.ts";
import { PEER_KINDS } from "../../../resources/mapping/group-members.ts";
import type { ObjectName } from "../../../resources/objects/logical-objects.ts";
import { subjectKey } from "../../../resources/read-resources.ts";
import type { ServiceLink } from "../../desired-state.ts";
import type { DeviceDraft } from "../../ownership/draft/device-draft.ts";
import { release } from "../../ownership/draft/release.ts";
import type { Explanation } from "../../ownership/explanation.ts";
import { type BrokenReference, wordsOf } from "../../references/breakage.ts";
import { breakageOf } from "../../references/reference-index.ts";
import { objectKey } from "../predecessors.ts";
import type { DeviceAccess } from "./management-access.ts";

export interface WholeObject extends ObjectName<KindName> {
  /** The first is its own entry. */
  readonly subtrees: ReadonlySet<string>;
}

export interface TrialSetting {
  readonly family: ModelFamily;
  readonly bridgeIds: BridgeIds;
  /** The desired configuration before the submission. */
  readonly before: DataTree;
  readonly access: DeviceAccess | undefined;
  /** The keys of the objects that lose their last document. */
  readonly leaving: ReadonlySet<string>;
}

/** The kinds that lie within other objects. */
const INNER_KINDS: readonly KindName[] = [
  "Interface",
  "LAG",
  "VLAN",
  "EVPNInstance",
  "StaticRoute",
  "OSPF",
  "BGP",
  "BGPGroup",
  ...PEER_KINDS,
];

export class DeletionTrial {
  readonly #draft: DeviceDraft;
  readonly #explanations: Explanation[] = [];
  readonly #change: ConfigChange;
  readonly #broken: readonly BrokenReference[];
  readonly #undocumented: readonly InnerNode[];
  readonly #lostSubnets: LostSubnets;

  /** `links` are those of `release`. `owned` has the paths that the changed services owned and give up. */
  constructor(draft: DeviceDraft, links: readonly ServiceLink[], owned: ReadonlySet<string>, setting: TrialSetting) {
    this.#draft = draft.fork();
    release(this.#draft, links, this.#explanations);
    this.#change = new ConfigChange(setting.family, setting.before, treeOf(this.#draft), setting.bridgeIds);
    this.#broken = brokenReferences(this.#change, setting.access);
    this.#lostSubnets = lostSubnets(this.#change);
    this.#undocumented = innerNodes(this.#change, setting.leaving, owned).filter(
      ({ path }) => draft.subtree(path).length > 0,
    );
  }

  /** Why the object must stay. Undefined if nothing needs it. */
  needOf(object: WholeObject): string | undefined {
    const need =
      this.#keeper(object) ??
      this.#content(object) ??
      this.referrerOf(object) ??
      this.#member(object) ??
      this.#subinterface(object) ??
      this.#subnetUser(object);
    const remains = [...object.subtrees].some((path) => this.#draft.subtree(path).length > 0);
    return need ?? (remains ? "an earlier removal kept a part of it" : undefined);
  }

  /** The rules of ownership kept a part of it. */
  #keeper({ subtrees }: WholeObject): string | undefined {
    const kept = this.#explanations
      .filter((each) => each.kind === "kept")
      .filter(({ path }) => isWithin(path, subtrees));
    const keeper = kept.flatMap(({ keepers }) => keepers)[0];
    if (keeper !== undefined) return `service ${keeper.service} needs it`;
    const referrers = kept.flatMap((each) => (each.reason === "referenced" ? each.referrers : []));
    const referrer = referrers.find((path) => !isWithin(path, subtrees));
    return referrer && `${pathWords(referrer)} refers to it`;
  }

  #content({ kind, subtrees }: WholeObject): string | undefined {
    const inner = this.#undocumented.find(({ path, carriesTraffic, partOf }) => {
      // The subtrees of a LAG include the interface of its name.
      if (subtrees.has(path)) return kind === "LAG" && carriesTraffic;
      return partOf !== kind && isWithin(path, subtrees);
    });
    return inner && `it holds ${inner.label}`;
  }

  /** The need that a plan would report as a broken reference. */
  referrerOf({ subtrees }: WholeObject): string | undefined {
    const reference = this.#broken.find(({ to }) => isWithin(formatInstancePath(to), subtrees));
    return reference && `${reference.user ?? reference.line ?? wordsOf(reference.from)} refers to it`;
  }

  /** Some models name a peer's group by a plain string. A peer may be unreadable without its group. */
  #member({ kind, name, vrf }: WholeObject): string | undefined {
    if (kind !== "BGPGroup") return undefined;
    for (const peerKind of PEER_KINDS) {
      const { before, after } = this.#change.of(peerKind);
      for (const [key, peer] of after) {
        const spec = peer.spec ?? before.get(key)?.spec;
        if (peer.vrf === vrf && valuesAt(spec, "group")[0] === name) return `${labelOf(peerKind, peer)} is a member`;
      }
    }
    return undefined;
  }

  /** Some models list a subinterface beside its parent. The device still deletes it with the parent. */
  #subinterface({ kind, name }: WholeObject): string | undefined {
    if (kind !== "LAG" && kind !== "Interface") return undefined;
    const child = [...this.#change.of("Interface").after.values()].find((each) => {
      const { port, unit } = splitName(each.name);
      return port === name && unit > 0;
    });
    return child && `it holds ${labelOf("Interface", child)}`;
  }

  #subnetUser({ subtrees }: WholeObject): string | undefined {
    for (const [port, users] of this.#lostSubnets) {
      const entry = formatInstancePath(port.paths[0] ?? []);
      if (subtrees.has(entry)) return `its subnet is needed for ${usersText(users)}`;
    }
    return undefined;
  }
}

export function treeOf(draft: DeviceDraft): DataTree {
  const paths = new Set([...draft.base.items.keys(), ...draft.touched()]);
  const tree = treeFromItems(
    draft.schema,
    [...paths].flatMap((path) => draft.item(path)?.item ?? []),
  );
  if (tree.kind === "error") throw new RangeError(`the desired configuration of ${draft.base.name} is no tree`);
  return tree.value;
}

function brokenReferences(change: ConfigChange, access: DeviceAccess | undefined): readonly BrokenReference[] {
  const profile = access?.profile();
  const softReferences = profile?.quirks.softReferences;
  return breakageOf({ trees: change.trees, change, softReferences, roles: profile?.roles }).references;
}

interface InnerNode {
  readonly label: string;
  readonly path: string;
  /** It is an interface with an address, a VRF or VLANs. */
  readonly carriesTraffic: boolean;
  /** The kind of object of which it is only a setting: BGP without peers is deleted with its VRF. */
  readonly partOf: KindName | undefined;
}

/**
 * The entries of the objects whose deletion nobody asked for, and the memberships of such interfaces in a VRF or VLAN.
 * A port that loses its document also counts if it keeps an address, which would move to the default VRF.
 */
function innerNodes(change: ConfigChange, leaving: ReadonlySet<string>, owned: ReadonlySet<string>): InnerNode[] {
  const hasAddress = ({ name }: DeviceObject): boolean => {
    const spec = change.of("Interface").after.get(subjectKey("Interface", { name }))?.spec;
    return spec !== undefined && spec.ipv4.length + spec.ipv6.length > 0;
  };
  return INNER_KINDS.flatMap((kind) =>
    [...change.of(kind).before.values()].flatMap((object): InnerNode[] => {
      const paths = object.paths.map(formatInstancePath);
      const isReleased = leaving.has(objectKey({ ...object, kind })) || owned.has(paths[0] ?? "");
      if (isReleased && !(kind === "Interface" && hasAddress(object))) return [];
      const label = labelOf(kind, object);
      const partOf = kind === "BGP" ? "VRF" : undefined;
      const nodes = kind === "Interface" ? paths : paths.slice(0, 1);
      const carriesTraffic = kind === "Interface" && isInService(change, object);
      return nodes.filter((path) => !owned.has(path)).map((path) => ({ label, path, carriesTraffic, partOf }));
    }),
  );
}

/** An interface whose addresses, VRF or VLANs cannot be read may be in service. */
function isInService(change: ConfigChange, { name }: DeviceObject): boolean {
  const { spec, unreadFields } = change.of("Interface").before.get(subjectKey("Interface", { name })) ?? {};
  if (spec === undefined || isRouted(spec) || spec.switchport !== undefined) return true;
  return ["ipv4", "ipv6", "vrf", "switchport"].some((field) => unreadFields?.[field] !== undefined);
}
