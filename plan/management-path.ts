/**
 * What Tenure itself comes in through, found in a device's own configuration: the interface that has the address of the session, the entry
 * of the user who logged in, what refers to these (an ACL bound to the interface), and what all of them refer to (a VRF, the ACL itself).
 * Who changes any of it may lock everybody out, and nobody has to write it down for each device.
 */
import { type InstancePath, formatInstancePath, holderOf, isAncestorPath } from "../model/path.ts";
import type { DataSchemaNode, Schema } from "../model/schema.ts";
import { type Children, type DataTree, findNode, hasChildren, pathText, segmentOf } from "../model/tree.ts";
import type { Value } from "../model/value.ts";
import { typedefCanonicaliser } from "../model/values/canonical-address.ts";
import { isLoopbackAddress } from "../model/values/address-bits.ts";
import { leafInstances } from "./order/leaf-instances.ts";
import { schemaAlong } from "./schema-along.ts";
import { SchemaReferences, type SoftReference, type ValueSchema } from "./order/schema-references.ts";
import { appendTo } from "../model/grouped.ts";
import { nodeAtSchemaPath } from "../model/yang/tree/schema-path.ts";
import { mayMatch } from "../model/packed-entries.ts";

/** How the session came in. Kept in memory only: a plan shows neither of them beyond what the configuration has anyway. */
export interface ManagementAccess {
  /** Address that the session leads to; a host name is resolved by then. */
  readonly address: string | undefined;
  /** The worker's end of the session, if it is known. */
  readonly localAddress?: string | undefined;
  readonly user: string;
  /** No rollback timer would end a lock-out, so routing sessions and control-plane filters count too. */
  readonly lacksTimer?: boolean | undefined;
}

/**
 * A loopback address leads to the worker's own host, as with a simulator, or into a tunnel. The device at the end of a
 * tunnel needs a user or a management service in its configuration, so one that `showsLogins` counts as behind NAT.
 */
export function isOnOwnHost({ address }: ManagementAccess, showsLogins: () => boolean): boolean {
  return isLoopbackAddress(address) && !showsLogins();
}

export interface ManagementHints {
  /**
   * Schema paths of leafs that hold names of users: in a configuration such a name is a text like any other. None: they stand in a directory,
   * and nobody is looked for.
   */
  readonly userLeafs: readonly string[];
  readonly softReferences: readonly SoftReference[];
}

export interface ManagementPath {
  /** Who touches one of these, or anything above or below it, touches the way in. */
  readonly paths: readonly InstancePath[];
  /** What the configuration does not show: an address that is translated on the way, a user whom a directory knows. */
  readonly missing: readonly ("address" | "user")[];
}

/**
 * Finds the way in. An address counts where it stands, alone or with a prefix length, within something called an interface: elsewhere (a
 * router id, the source of traps) it is only mentioned. Linear in the tree.
 */
export function findManagementPath(tree: DataTree, access: ManagementAccess, hints: ManagementHints): ManagementPath {
  const interfaces = access.address === undefined ? [] : interfacesWith(tree, addressTest(access.address));
  const users = userEntries(tree, hints.userLeafs, access.user);
  const surroundings = new Surroundings(tree, hints.softReferences);
  const found = [...interfaces, ...users].flatMap((entry) => surroundings.around(entry));
  return {
    paths: [...new Map(found.map((path) => [formatInstancePath(path), path])).values()],
    missing: [
      ...(interfaces.length === 0 ? (["address"] as const) : []),
      ...(users.length === 0 && hints.userLeafs.length > 0 ? (["user"] as const) : []),
    ],
  };
}

/**
 * The nodes that `present` hints may add to the management access that `earlier` ones gave. Without a session the user is unknown,
 * so every user counts. Without an `address`, so does every interface that has one.
 */
export function addedManagementPaths(
  tree: DataTree,
  address: string | undefined,
  earlier: ManagementHints,
  present: ManagementHints,
): readonly InstancePath[] {
  const before = new Surroundings(tree, earlier.softReferences);
  const now = new Surroundings(tree, present.softReferences);
  const interfaces = interfacesWith(tree, address === undefined ? ANY_ADDRESS : addressTest(address));
  const byReferences = [...interfaces, ...userEntries(tree, present.userLeafs)].flatMap((entry) => {
    const known = new Set(before.around(entry).map((path) => formatInstancePath(path)));
    return now.around(entry).filter((path) => !known.has(formatInstancePath(path)));
  });
  const addedLeafs = present.userLeafs.filter((leaf) => !earlier.userLeafs.includes(leaf));
  return [...byReferences, ...userEntries(tree, addedLeafs).flatMap((entry) => now.around(entry))];
}

/** Each interface that has an address, with its surroundings. */
export function addressedInterfaces(tree: DataTree, { softReferences }: ManagementHints): readonly InstancePath[] {
  const surroundings = new Surroundings(tree, softReferences);
  const entries = new Map(interfacesWith(tree, ANY_ADDRESS).map((path) => [formatInstancePath(path), path]));
  return [...entries.values()].flatMap((entry) => surroundings.around(entry));
}

/** The nodes that these refer to, such as the ACL in the `access-class` of a terminal line. */
export function referredNodes(
  tree: DataTree,
  paths: readonly InstancePath[],
  softReferences: readonly SoftReference[],
): readonly InstancePath[] {
  const surroundings = new Surroundings(tree, softReferences);
  return paths.flatMap((path) => surroundings.namedBy(path, { except: undefined }));
}

interface AddressTest {
  readonly isWanted: (value: Value) => boolean;
  /** Occurs in the JSON of every packed entry that has such a value. */
  readonly inJson: string | RegExp;
}

const ANY_ADDRESS: AddressTest = {
  isWanted: (value) => /^(?:\d+\.){3}\d|^[0-9a-f]*:[0-9a-f]*:/iu.test(pathText(value)),
  inJson: "",
};

function addressTest(address: string): AddressTest {
  const wanted = hostPart(address);
  const isWanted = (value: Value): boolean => {
    const text = pathText(value);
    // Only an IPv6 address has several spellings.
    if (wanted.includes(":") ? !text.includes(":") : !text.startsWith(wanted)) return false;
    return text.length <= MAX_ADDRESS && hostPart(text) === wanted;
  };
  const inJson = wanted.includes(":") ? /"[0-9a-f]*:[0-9a-f]*:/iu : wanted;
  return { isWanted, inJson };
}

/**
 * The outermost list entries of interfaces in which the address stands; the container, where there is no list but that of its addresses.
 */
function interfacesWith(tree: DataTree, { isWanted, inJson }: AddressTest): readonly InstancePath[] {
  const found: InstancePath[] = [];
  const search = (children: Children, above: InstancePath, around: InstancePath | undefined): void => {
    for (const node of children.values()) {
      if (!node.schema.config) continue;
      if (node.kind === "leaf" || node.kind === "leaf-list-entry") {
        if (around !== undefined && isWanted(node.value)) found.push(around);
      } else if (hasChildren(node) && mayMatch(node, inJson)) {
        const path = [...above, segmentOf(node)];
        const keys = node.kind === "entry" ? node.keys : [];
        const isEntry = keys.length > 0 && around?.at(-1)?.kind !== "entry" && !keys.every(isWanted);
        const isInterface = around === undefined ? /interface/iu.test(node.schema.name) : isEntry;
        const holder = isInterface ? path : around;
        if (holder !== undefined && keys.some(isWanted)) found.push(holder);
        search(node.children, path, holder);
      }
    }
  };
  search(tree.roots, [], undefined);
  return found;
}

/** An IPv6 address with zone and prefix length. */
const MAX_ADDRESS = 64;
const canonicalAddress = typedefCanonicaliser(["ietf-inet-types:ipv6-address"]) ?? ((text: string) => text);

/** Without prefix length, mask and zone, in one spelling. */
function hostPart(text: string): string {
  return canonicalAddress(/^[^/% ]*/u.exec(text)?.[0] ?? text);
}

/** The entries of one user, or of all. */
export function userEntries(tree: DataTree, userLeafs: readonly string[], user?: string): readonly InstancePath[] {
  const leafs = userLeafs.flatMap((schemaPath) => leafAt(tree.schema, schemaPath) ?? []);
  const names = leafs.flatMap((leaf) => [...leafInstances(tree, leaf)]);
  return names.filter(({ text }) => user === undefined || text === user).map(({ path }) => holderOf(path));
}

/** Undefined where the modules have no such leaf. */
function leafAt(schema: Schema, schemaPath: string): ValueSchema | undefined {
  const node = nodeAtSchemaPath(schema, schemaPath);
  return node?.kind === "leaf" || node?.kind === "leaf-list" ? node : undefined;
}

/** Follows references one step, in both directions. Those that look where another leaf says name too much by their value alone. */
class Surroundings {
  readonly #tree: DataTree;
  readonly #references: SchemaReferences;
  /** By leaf, then by value. */
  readonly #values = new Map<ValueSchema, ReadonlyMap<string, readonly InstancePath[]>>();

  constructor(tree: DataTree, softReferences: readonly SoftReference[]) {
    this.#tree = tree;
    this.#references = SchemaReferences.of(tree.schema, softReferences);
  }

  /** The entry, the nodes that refer to it, and the nodes that any of these refer to. */
  around(entry: InstancePath): readonly InstancePath[] {
    const referring = this.referringTo(entry);
    const list = findNode(this.#tree, entry)?.schema;
    // A VRF that lists its interfaces names the others too: they are no part of the way.
    const named = referring.flatMap((each) => this.namedBy(each, { except: list }));
    return [entry, ...referring, ...this.namedBy(entry, { except: undefined }), ...named];
  }

  /** What names this entry by one of its keys. */
  referringTo(entry: InstancePath): readonly InstancePath[] {
    const node = findNode(this.#tree, entry);
    if (node?.kind !== "entry") return [];
    return node.schema.keys.flatMap((key, index) => {
      const value = node.keys[index];
      if (value === undefined) return [];
      // Where a key is itself a leafref to a leaf of the entry, others name that leaf.
      const names = [key.schemaPath, ...(this.#references.from(key)?.targets.keys() ?? [])];
      const leafs = names.flatMap((name) => this.#references.to(name)).filter(({ leaf }) => !this.#isGuided(leaf));
      return leafs.flatMap(({ leaf }) => this.#holders(leaf, pathText(value)));
    });
  }

  /** What values at and below `path` name, but for entries of one list. */
  namedBy(path: InstancePath, { except }: { readonly except: DataSchemaNode | undefined }): readonly InstancePath[] {
    const top = schemaAlong(this.#tree.schema, path).at(-1);
    const leafs = top === undefined ? [] : this.#references.within(top).filter(({ leaf }) => !this.#isGuided(leaf));
    return leafs.flatMap(({ leaf, targets }) => {
      const named = [...targets.keys()]
        .filter((target) => except === undefined || !target.startsWith(`${except.schemaPath}/`))
        .flatMap((target) => leafAt(this.#tree.schema, target) ?? []);
      const texts = [...leafInstances(this.#tree, leaf, path)].map(({ text }) => text);
      return named.flatMap((target) =>
        texts.flatMap((text) => {
          const holders = this.#holders(target, text);
          // A key that refers to a leaf of its own entry (`../config/name`) names nothing else of that value.
          return holders.some((each) => isAncestorPath(path, each)) ? [] : holders;
        }),
      );
    });
  }

  #isGuided(leaf: ValueSchema): boolean {
    return this.#references.guidesOf(leaf).length > 0;
  }

  #holders(leaf: ValueSchema, text: string): readonly InstancePath[] {
    let values = this.#values.get(leaf);
    if (values === undefined) {
      const found = new Map<string, InstancePath[]>();
      for (const { path, text: value } of leafInstances(this.#tree, leaf)) appendTo(found, value, holderOf(path));
      this.#values.set(leaf, (values = found));
    }
    return values.get(text) ?? [];
  }
}
