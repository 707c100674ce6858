/**
 * What a device shows, in the words of the configuration that it is compared with: where its text means the same, the other text stands.
 * After that a plain comparison is right, and whatever is taken over from the device (imports) keeps the words that somebody chose.
 */
import { type InstancePath, formatInstancePath } from "../../model/path.ts";
import {
  type Children,
  type DataNode,
  type DataTree,
  type LeafNode,
  hasChildren,
  segmentOf,
} from "../../model/tree.ts";
import type { Value } from "../../model/value.ts";
import { type DeviceMemory, type SecretReading, emptyMemory, sameFingerprint } from "./device-memory.ts";
import { type DeviceQuirks, meaningBy, noQuirks } from "./device-quirks.ts";
import type { Finding } from "../finding.ts";
import { NodePatterns } from "./profile/node-patterns.ts";
import { secretReturnOf } from "./secrets/secret-rule.ts";
import { vanishes } from "./without-nodes.ts";
import { haveSameText, mayContain } from "../../model/packed-entries.ts";

/** What is known of a device beyond its schema: the quirks of its kind, and what this one taught. */
export interface KnownDevice {
  readonly quirks: DeviceQuirks;
  readonly memory: DeviceMemory;
}

/** A device that does what the RFCs say. */
export const plainDevice: KnownDevice = { quirks: noQuirks, memory: emptyMemory };

/** What the shown configuration is held against. */
export type Reference =
  /** Desired state: its secrets are compared by what the device showed when it was last known to have them. */
  | { readonly kind: "desired" }
  /**
   * What the device showed before, but for the secrets at these paths, which were written since: whatever text it shows for those is theirs.
   */
  | { readonly kind: "seen"; readonly written: ReadonlySet<string> };

export interface Worded {
  /** The shown configuration; the same tree where every word is as it was. */
  readonly tree: DataTree;
  /** One `unverifiable` for each secret that differs at each read. */
  readonly findings: readonly Finding[];
}

/** Needs trees of one schema. Walks the data, never the schema, which may be far larger. */
export function inWordsOf(wanted: DataTree, shown: DataTree, device: KnownDevice, reference: Reference): Worded {
  if (!speaksOtherwise(device.quirks)) return { tree: shown, findings: [] };
  const words = new Words(device, reference);
  const roots = words.children(wanted.roots, shown.roots, []);
  return { tree: roots === shown.roots ? shown : { schema: shown.schema, roots }, findings: words.findings };
}

/** Can such a device say anything otherwise than desired state does? */
function speaksOtherwise({ prunedWhenEmpty, sameValues, secrets }: DeviceQuirks): boolean {
  return prunedWhenEmpty.length + sameValues.length > 0 || secrets.some(({ returned }) => returned !== "stable");
}

class Words {
  readonly findings: Finding[] = [];
  readonly #secrets: DeviceQuirks["secrets"];
  readonly #meanings: ReadonlyMap<string, (text: string) => string>;
  readonly #pruned: NodePatterns;
  readonly #readings: ReadonlyMap<string, SecretReading>;
  readonly #reference: Reference;
  readonly #hasSecrets = mayContain((schema) => secretReturnOf(this.#secrets, schema) !== undefined);

  constructor({ quirks, memory }: KnownDevice, reference: Reference) {
    this.#secrets = quirks.secrets;
    this.#meanings = new Map(quirks.sameValues.map((rule) => [rule.path, meaningBy(rule)]));
    this.#pruned = new NodePatterns(quirks.prunedWhenEmpty);
    this.#readings = new Map(memory.secrets.map((each) => [each.path, each]));
    this.#reference = reference;
  }

  children(wanted: Children, shown: Children, above: InstancePath): Children {
    let said: Map<string, DataNode> | undefined;
    for (const [key, node] of wanted) {
      if (!hasChildren(node) && !this.#hasRule(node)) continue;
      const other = shown.get(key);
      if (haveSameText(node, other) && !this.#hasSecrets(node)) continue;
      const path = [...above, segmentOf(node)];
      const word = other === undefined ? this.#absent(node, path) : this.#present(node, other, path);
      if (word !== other && word !== undefined) (said ??= new Map(shown)).set(key, word);
    }
    return said ?? shown;
  }

  /** A parent that cannot stand empty is there as much as it can be. */
  #absent(wanted: DataNode, path: InstancePath): DataNode | undefined {
    return vanishes(wanted, path, this.#pruned) ? wanted : undefined;
  }

  #present(wanted: DataNode, shown: DataNode, path: InstancePath): DataNode {
    if (hasChildren(wanted) && hasChildren(shown)) {
      const children = this.children(wanted.children, shown.children, path);
      return children === shown.children ? shown : { ...shown, children };
    }
    if (wanted.kind !== "leaf" || shown.kind !== "leaf") return shown;
    return this.#means(wanted, shown, path) ? { ...shown, value: wanted.value } : shown;
  }

  #hasRule({ schema }: DataNode): boolean {
    return secretReturnOf(this.#secrets, schema) !== undefined || this.#meanings.has(schema.schemaPath);
  }

  #means({ schema, value: wanted }: LeafNode, { value: shown }: LeafNode, path: InstancePath): boolean {
    const returned = secretReturnOf(this.#secrets, schema) ?? "stable";
    if (returned !== "stable") return this.#isSecret(formatInstancePath(path), returned, wanted, shown);
    const meaning = this.#meanings.get(schema.schemaPath);
    if (meaning === undefined || wanted.kind !== "plain" || shown.kind !== "plain") return false;
    return meaning(wanted.text) === meaning(shown.text);
  }

  #isSecret(path: string, returned: "encoded-once" | "opaque", wanted: Value, shown: Value): boolean {
    if (this.#reference.kind === "seen") return returned === "opaque" || this.#reference.written.has(path);
    const reading = this.#readings.get(path);
    if (reading === undefined || wanted.kind !== "sealed" || shown.kind !== "sealed") return false;
    // The device was never given this one, or was given another since.
    if (!sameFingerprint(reading.desired, wanted)) return false;
    if (returned === "encoded-once") return sameFingerprint(reading.shown, shown);
    this.findings.push({ kind: "unverifiable", path, reason: "secret-text" });
    return true;
  }
}
