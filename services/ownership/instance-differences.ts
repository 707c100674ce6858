import serialize from "canonicalize";
import type { ServiceState } from "../desired-state.ts";
import { isSelector } from "../../model/device-selector.ts";
import { KINDS } from "../../resources/families.ts";
import { type InstanceDetails, isMoved } from "../instance-details.ts";
import { POOL_PREFIX } from "../pools/extent.ts";

/** What an instance is: all that a put says of it. Targets are a set. */
export type InstanceContent = Pick<ServiceState, "definition" | "parameters" | "targets" | "details">;

/** In what two instances of one name differ, as their authors wrote them. */
export function instanceDifferences(
  a: InstanceContent,
  b: InstanceContent,
): readonly ("definition" | "parameters" | "targets")[] {
  const others = new Set(b.targets);
  const isSameTargets = a.targets.length === b.targets.length && a.targets.every((id) => others.has(id));
  return [
    ...(a.definition.document === b.definition.document ? [] : (["definition"] as const)),
    ...(a.parameters === b.parameters ? [] : (["parameters"] as const)),
    ...(isSameTargets ? [] : (["targets"] as const)),
  ];
}

export function instancesEqual(stored: InstanceContent | undefined, next: InstanceContent): boolean {
  if (!stored || instanceDifferences(stored, next).length > 0 || isMoved(stored.details, next.details)) return false;
  if (stored.details?.inputs?.team !== next.details?.inputs?.team) return false;
  if (stored.details?.inputs?.onRemove !== next.details?.inputs?.onRemove) return false;
  // An older release recorded no inputs. That alone is worth a plan only for a selector; a resource's is in its document.
  const addsSelector = !KINDS.has(next.definition.name) && next.details?.inputs?.targets.some(isSelector) === true;
  const ignored =
    stored.details?.inputs === undefined && !addsSelector
      ? { inputs: undefined, documents: undefined, spellings: undefined, empty: undefined }
      : {};
  return detailsText({ ...stored.details, ...ignored }) === detailsText({ ...next.details, ...ignored });
}

type Compared = { readonly [Field in keyof InstanceDetails]: InstanceDetails[Field] | undefined };

/**
 * Without what changes nothing by itself: the file and line of a failed precondition, the origin of an object, the
 * order of keys, the text of a pool, and the marks of `withMarks`.
 */
function detailsText({ resources, inputs, documents, ...others }: Compared): string | undefined {
  const placeless = resources?.map((each) => ({
    ...each,
    resources: each.resources.map((resource) => ({ ...resource, origin: undefined })),
    preconditions: each.preconditions?.map(({ message, field }) => ({ message, field })),
  }));
  return serialize({
    ...others,
    file: undefined,
    isGuarded: undefined,
    keepsExisting: undefined,
    limitsSecretRefs: undefined,
    resources: placeless,
    inputs: inputs && { ...inputs, keyOrders: undefined },
    documents: documents?.filter(({ name }) => !name.startsWith(POOL_PREFIX)),
  });
}
