/** The prefixes of BGP peers, from the RIB in OpenConfig's network instances. No other YANG model is listed. */
import type { InstancePath } from "../../model/path.ts";
import { type Match, type PathPattern, keyOf, matchPattern } from "../../model/paths/path-pattern.ts";
import { canonicalPrefix } from "../../model/values/canonical-address.ts";
import type { RouteSources } from "../../plan/filters/list-routes.ts";
import type { Family, PeerPrefixSource, PeerScope } from "../../plan/state/prefix-source.ts";
import { NO_MODEL } from "../../plan/state/tables.ts";
import { existingPaths, keyText, leafText, select } from "../../resources/mapping/local-names.ts";
import { familyFor } from "../../services/resources/device-family.ts";
import { type DeviceModel, DeviceState, devicePath } from "./device-state.ts";
import { OC_PREFIX_COUNTS, OC_PROTOCOL } from "./table-sources.ts";
import { type ReadPath, onceEach, reportedPeer, whole, yangTableSource } from "./yang-tables.ts";

type Rib = "adj-rib-in-pre" | "adj-rib-in-post" | "adj-rib-out-post";

/** Undefined if the device's modules have no such RIB. */
export function yangRouteSources(model: DeviceModel, readPath: ReadPath): RouteSources | undefined {
  const family = familyFor(model.schema, model.profile)?.name;
  if (family !== "openconfig" && family !== "junos") return undefined;
  const counts = patternOf(model, OC_PREFIX_COUNTS);
  const hasRib = (rib: Rib): boolean => ribPattern(model, rib, "ipv4") !== undefined;
  if (counts === undefined || !(hasRib("adj-rib-in-post") || hasRib("adj-rib-out-post"))) return undefined;
  const read = whole(onceEach(readPath));
  return {
    tables: yangTableSource(model, read),
    prefixes: new OpenConfigRib(model, family, read, counts),
    defaultVrf: () => new DeviceState(model, read).defaultVrf("BGPPeer"),
  };
}

class OpenConfigRib implements PeerPrefixSource {
  readonly #model: DeviceModel;
  readonly #family: string;
  readonly #read: ReadPath;
  readonly #counts: PathPattern;

  constructor(model: DeviceModel, family: string, read: ReadPath, counts: PathPattern) {
    this.#model = model;
    this.#family = family;
    this.#read = read;
    this.#counts = counts;
  }

  /** `accepted` is an augmentation of Junos, and some devices report only `installed`. */
  received(scope: PeerScope): Promise<readonly string[]> {
    return this.#counted("adj-rib-in-post", scope, ["accepted", "received", "installed"]);
  }

  sent(scope: PeerScope): Promise<readonly string[]> {
    return this.#counted("adj-rib-out-post", scope, ["sent"]);
  }

  prePolicy(scope: PeerScope): Promise<readonly string[]> {
    return this.#list("adj-rib-in-pre", scope);
  }

  async prePolicyCount(scope: PeerScope): Promise<number> {
    if (ribPattern(this.#model, "adj-rib-in-pre", scope.family) === undefined) return 0;
    return (await this.#count(scope, ["received-pre-policy"])) ?? 0;
  }

  /** A device may advertise the model and not fill it, so an empty list needs a count of 0. */
  async #counted(rib: Rib, scope: PeerScope, leafs: readonly string[]): Promise<readonly string[]> {
    const prefixes = await this.#list(rib, scope);
    if (prefixes.length === 0 && (await this.#count(scope, leafs)) !== 0)
      throw new Error(`the device counts them, but its ${rib} is empty`);
    return prefixes;
  }

  async #list(rib: Rib, scope: PeerScope): Promise<readonly string[]> {
    const pattern = ribPattern(this.#model, rib, scope.family);
    if (pattern === undefined) throw new Error(NO_MODEL);
    const { path } = await this.#countsOf(scope);
    const keyed = withKeysOf(path, pattern);
    const reply = await this.#read(keyed);
    const routes = matchPattern(reply.roots, keyed).flatMap(({ node }) => select(node, "route"));
    return [...new Set(routes.map((route) => canonicalPrefix(keyText(route, "prefix"))))];
  }

  /** The first of these leafs that the device reports. */
  async #count(scope: PeerScope, leafs: readonly string[]): Promise<number | undefined> {
    const { node } = await this.#countsOf(scope);
    return leafs.flatMap((leaf) => leafText(node, leaf) ?? []).map(Number)[0];
  }

  async #countsOf(scope: PeerScope): Promise<Match> {
    const reply = await this.#read(this.#counts);
    const own = matchPattern(reply.roots, this.#counts).find(({ path }) => this.#isOf(scope, path));
    if (own === undefined) throw new Error("the device reports no count");
    return own;
  }

  #isOf({ peer, vrf, family }: PeerScope, path: InstancePath): boolean {
    const key = (list: string, name: string): string => keyOf(entryIn(path, list), name) ?? "";
    const subject = reportedPeer(this.#family, key("neighbor", "neighbor-address"), key("network-instance", "name"));
    const addressFamily = key("afi-safi", "afi-safi-name").replace(/^.*:/u, "");
    return subject.name === peer && subject.vrf === vrf && addressFamily === `${family.toUpperCase()}_UNICAST`;
  }
}

function ribPattern(model: DeviceModel, rib: Rib, family: Family): PathPattern | undefined {
  const neighbor = `${OC_PROTOCOL}/bgp/rib/afi-safis/afi-safi/${family}-unicast/neighbors/neighbor`;
  return patternOf(model, `${neighbor}/${rib}/routes`);
}

/** Undefined if the device's modules lack it. */
function patternOf(model: DeviceModel, path: string): PathPattern | undefined {
  const [text] = existingPaths(model.schema, [path]);
  const parsed = text === undefined ? undefined : devicePath(model, text);
  return parsed?.kind === "ok" ? parsed.value : undefined;
}

/** The RIB has the same lists as the counts, in another order. With all their keys, no other peer's routes are read. */
function withKeysOf(counts: InstancePath, rib: PathPattern): PathPattern {
  return rib.map((segment) => ({ ...(entryIn(counts, segment.name) ?? segment), module: segment.module }));
}

function entryIn(path: InstancePath, list: string): InstancePath[number] | undefined {
  return path.find(({ kind, name }) => kind === "entry" && name === list);
}
