/** The ways to write a stored resource document so that it states what discovery reads on one device. */
import type { DiscoveryTarget, ProofOptions } from "../../discovery/trials.ts";
import { closestWording } from "../data/closest-wording.ts";
import {
  type DataMap,
  type Field,
  dataKey,
  hasExpression,
  interleaved,
  isMap,
  isSameData,
  member,
  withMembers,
} from "../data/document-data.ts";
import { sameOutputTest, withSecrets } from "./document-output.ts";

export interface DeviceContext extends ProofOptions {
  /** Without the links of the documents that are being rewritten. */
  readonly target: DiscoveryTarget;
}

/** They say how to create the object, so they have no effect on a device that has it. */
const CONVENTIONS = ["layout", "notation"];

/** Two compilations each. Beyond that, the rest of a document without expressions gets the discovered wording. */
const MAX_TRIALS = 100;

/**
 * The best first. Only a put can tell whether the secrets of the document are still those of the device, and whether
 * its `exclusive` would delete a value that it cannot state.
 */
export async function wordingsOf(
  stored: DataMap,
  discovered: DataMap,
  family: string,
  context: DeviceContext,
): Promise<readonly DataMap[]> {
  const wanted = withDiscovered(stored, discovered, family);
  const closest = await closestDocument(stored, wanted, context);
  if (closest === undefined) return [stored];
  const isChanged = !isSameData(closest, stored);
  const conventions = CONVENTIONS.filter((key) => {
    const isComputed = hasExpression(member(stored, key));
    return !isComputed && (isChanged || member(discovered, key) !== undefined);
  });
  const best = withMembers(closest, Object.fromEntries(conventions.map((key) => [key, member(wanted, key)])));
  const plain = withMembers(wanted, { exclusive: member(discovered, "exclusive") });
  return [best, withSecrets(best) as DataMap, wanted, plain];
}

/** Undefined if the trials do not suffice to keep the expressions. */
export async function closestDocument(
  written: DataMap,
  wanted: DataMap,
  context: DeviceContext,
): Promise<DataMap | undefined> {
  if (isSameData(written, wanted)) return written;
  const hasSameOutput = await sameOutputTest(wanted, context.target, context);
  let trials = 0;
  const fits = async (document: Field): Promise<boolean> =>
    isMap(document) &&
    (statesVrf(document) || !statesVrf(wanted)) &&
    ++trials <= MAX_TRIALS &&
    (await hasSameOutput(document));
  const closest = (await closestWording(written, wanted, fits)) as DataMap;
  return trials > MAX_TRIALS && hasExpression(written) ? undefined : closest;
}

/** Without `vrf`, an interface stays in the VRF that it is in, so no compilation on this device shows that it is missing. */
function statesVrf(document: DataMap): boolean {
  return member(member(document, "spec"), "vrf") !== undefined;
}

/** The stored document keeps its name, targets and settings, and its sections for other families. */
function withDiscovered(stored: DataMap, discovered: DataMap, family: string): DataMap {
  const isSameKind = member(stored, "kind") === member(discovered, "kind");
  const sections = ["native", ...CONVENTIONS].map((key) => {
    const written = member(stored, key);
    const others = isMap(written) && isSameKind ? written : {};
    const all = withMembers(others, { [family]: member(member(discovered, key), family) });
    return [key, Object.keys(all).length === 0 ? undefined : all] as const;
  });
  const result = withMembers(stored, {
    kind: member(discovered, "kind"),
    exclusive: isSameKind ? exclusiveOf(stored, discovered) : member(discovered, "exclusive"),
    spec: member(discovered, "spec"),
    ...Object.fromEntries(sections),
  });
  const keys = interleaved(Object.keys(stored), keysAfterHead(stored, discovered));
  return withMembers(
    {},
    Object.fromEntries([...keys, ...Object.keys(result)].map((key) => [key, member(result, key)])),
  );
}

/** A discovered document has no name and no targets yet. Its other members follow those. */
function keysAfterHead(stored: DataMap, discovered: DataMap): readonly string[] {
  const written = Object.keys(stored);
  const head = written.slice(0, written.indexOf("spec")).filter((key) => member(discovered, key) === undefined);
  return [...new Set(["kind", ...head, ...Object.keys(discovered)])];
}

/**
 * Whether others may add items is the author's decision. Discovery makes it only for a document that had no list.
 * `true` ends with the last list, because a put on a new device would refuse it.
 */
function exclusiveOf(stored: DataMap, discovered: DataMap): Field {
  const written = member(stored, "exclusive");
  const suggested = member(discovered, "exclusive");
  if (suggested === undefined) return written === true ? undefined : written;
  const hadList = dataKey(member(stored, "spec")).includes(":[");
  return written ?? (hadList ? undefined : suggested);
}
