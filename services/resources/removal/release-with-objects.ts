/** Law 8 of a resource: an object is deleted with its last document, or the plan says why it stays. */
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { isAtOrBelow } from "../../../model/path.ts";
import { pathWords } from "../../../plan/review/path-words.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { labelOf } from "../../../resources/effects/wording.ts";
import type { ModelFamily } from "../../../resources/family.ts";
import { isLogical, isPhysicalPort } from "../../../resources/objects/logical-objects.ts";
import { cachedReader, subjectIn } from "../../../resources/read-resources.ts";
import type { DesiredState, ServiceLink } from "../../desired-state.ts";
import type { DeviceDraft } from "../../ownership/draft/device-draft.ts";
import { release } from "../../ownership/draft/release.ts";
import type { Explanation } from "../../ownership/explanation.ts";
import { draftView } from "../draft-view.ts";
import { objectKey } from "../predecessors.ts";
import { idsOf, storedBridges } from "../stated-bridges.ts";
import { type Candidate, deleteObjects, isDeletable } from "./delete-objects.ts";
import { type LeavingObject, type ServiceChange, leavingObjects } from "./leaving-objects.ts";
import type { DeviceAccess } from "./management-access.ts";
import { unownedSettings } from "./port-remainder.ts";
import { deleteUnits } from "./port-units.ts";

const MAX_PATHS = 20;

export interface Release {
  readonly changes: readonly ServiceChange[];
  readonly services: DesiredState["services"];
  readonly access: DeviceAccess | undefined;
  /** The links that end. They were already taken out of the draft. */
  readonly links: readonly ServiceLink[];
  /** The paths that `onRemove: keep` or `restore` protects. */
  readonly spared: ReadonlySet<string>;
}

export interface Outliving {
  /** One for each object that outlives its document. */
  readonly warnings: readonly Diagnostic[];
  /** The services that leave an object with its settings. */
  readonly keeping: readonly string[];
}

/** Like `release`. */
export function releaseWithObjects(
  draft: DeviceDraft,
  { changes, services, access, spared, links: ended }: Release,
  explain: Explanation[],
): Outliving {
  const links = ended.filter(({ path }) => !spared.has(path));
  const { objects: leaving, ports } = leavingObjects(draft, changes, services);
  const family = (leaving[0] ?? ports[0])?.change.resources.family;
  const asked = leaving.filter(({ change }) => change.resources.deletesObjects);
  const bridgeIds = idsOf(storedBridges(services, draft.base.device));
  let staying: ReadonlyMap<Candidate, string> = new Map();
  if (family === undefined || !leaving.some(isDeletable)) release(draft, links, explain);
  else staying = deleteObjects(draft, { family, bridgeIds, access, leaving, links, spared }, explain);
  const retired = ports.filter(({ change }) => change.resources.deletesObjects);
  if (family !== undefined && retired.length > 0) deleteUnits(draft, retired, { family, spared }, explain);
  const settled = new Set(asked.map(objectKey));
  const others = leaving.filter((each) => isPhysicalPort(each) || !settled.has(objectKey(each)));
  const warnings = [
    ...[...staying].map(([object, reason]) => stayWarning(draft, object, reason)),
    ...(family === undefined ? [] : remainderWarnings(draft, family, others, explain)),
  ];
  return { warnings, keeping: [...staying.keys()].map(({ service }) => service) };
}

/** For the adopted objects that lose only some nodes. An object that is owned, or listed as kept, needs no warning. */
function remainderWarnings(
  draft: DeviceDraft,
  family: ModelFamily,
  leaving: readonly LeavingObject[],
  explanations: readonly Explanation[],
): readonly Diagnostic[] {
  const adopted = leaving.filter((each) => each.origin !== "created" && (isLogical(each) || isPhysicalPort(each)));
  if (adopted.length === 0) return [];
  const read = cachedReader(family, { schema: draft.schema, desired: draftView(draft) }, leaving);
  const kept = new Set(explanations.flatMap(({ kind, path }) => (kind === "kept" ? path : [])));
  return adopted.flatMap(({ change, ...object }): Diagnostic | [] => {
    const nodes = subjectIn(read(object.kind, {}), object.kind, object)?.nodes ?? [];
    const [entry, ...parts] = nodes.map(({ text }) => text);
    if (entry === undefined) return [];
    const isExplained = kept.has(entry) || draft.linksAtOrBelow(entry).some(({ relation }) => relation === "owns");
    if (!isLogical(object)) {
      const memberships = parts.filter((path) => !isAtOrBelow(path, entry) && draft.linksAt(path).length === 0);
      const settings = [...memberships.map((path) => pathWords(path)), ...unownedSettings(draft, entry)];
      return isExplained && settings.length === 0 ? [] : portWarning(change.service, object.name, settings);
    }
    if (isExplained) return [];
    const message = `${labelOf(object.kind, object)} stays, because it existed before the service`;
    return { ...warning(change.service, message), remedy: `to delete it, run tenure delete for ${entry}` };
  });
}

function portWarning(service: string, name: string, settings: readonly string[]): Diagnostic {
  const message = `interface ${name} stays, because it is a physical port`;
  if (settings.length === 0) return warning(service, message);
  return {
    ...warning(service, `${message}, and keeps ${namesText(settings, MAX_PATHS)}`),
    remedy: "no service owns those settings; tenure delete removes them",
  };
}

function stayWarning(draft: DeviceDraft, object: Candidate, reason: string): Diagnostic {
  const subtrees = [...object.subtrees].filter((path) => draft.subtree(path).length > 0);
  const message = `${labelOf(object.kind, object)} stays with its settings, because ${reason}`;
  const remedy = `to delete it, change that first or in the same put, or later run tenure delete for ${namesText(subtrees, MAX_PATHS)}`;
  return { ...warning(object.service, message), remedy };
}

function warning(service: string, message: string): Diagnostic {
  return { code: "resource", severity: "warning", places: [{ kind: "field", path: service }], message };
}
