/** Groups the values of one object that no field gives into native settings. */
import { compareText } from "../../../model/compare-text.ts";
import { grouped } from "../../../model/grouped.ts";
import {
  type InstancePath,
  listPath,
  listPathText,
  parentPathText,
  pathsAndAncestors,
  segmentsEqual,
} from "../../../model/path.ts";
import { parseInstancePath } from "../../../model/paths/parse-path.ts";
import { isUserOrdered } from "../../../model/tree.ts";
import { capabilitiesOf } from "../../../resources/families.ts";
import { ConfigNode } from "../../../resources/mapping/config-node.ts";
import { parentOf } from "../../../resources/mapping/location.ts";
import { newMapping } from "../../../resources/mapping/mapping.ts";
import { type NativeReading, nativeMember, nativeSteps } from "../../../resources/mapping/native-subtrees.ts";
import type { NativeSetting } from "../../resources/native/native-template.ts";
import { PART_MARK, objectEntry, partEntry } from "../../resources/native/object-entry.ts";
import { isKeyCopy } from "../config-values.ts";
import { type PresentObject, type ReadObject, escapedSpec } from "../resource-candidates.ts";
import { pathsDownTo } from "../rest-areas.ts";
import type { Survey } from "../survey.ts";
import type { WrittenSetting } from "./setting-lines.ts";
import { fieldSpellers, spelledPath, spelledValue, spellersOf } from "./self-references.ts";

export interface FoundSetting extends NativeSetting {
  readonly written: WrittenSetting;
}

export interface Leftover {
  readonly object: ReadObject;
  readonly nodes: PresentObject["nodes"];
  /** Paths of the values to state. */
  readonly values: readonly string[];
  /** They only show a notation, so a copy may have those of its original. */
  readonly isNotation?: boolean;
}

/** Each is the highest node that is not `covered`, or its whole list. Relative paths come first. */
export function foundSettings(
  leftover: Leftover,
  covered: ReadonlySet<string>,
  survey: Survey,
): readonly FoundSetting[] {
  const { schema, isSecret } = survey.target;
  const included = pathsAndAncestors(leftover.values);
  // A carried OpenConfig entry needs the copies of its keys.
  const hasKeys = (path: string): boolean => path.endsWith("/config") && !covered.has(parentPathText(path));
  const isOmitted = (path: string): boolean =>
    !included.has(path) && !hasKeys(path) && !(isKeyCopy(survey.schemaOf(path)) && hasKeys(parentPathText(path)));
  // A covered entry has settings of its own. Its list repeats it only where that gives the others their position.
  const above = pathsAndAncestors(leftover.values.map(parentPathText));
  const isRepeated = (path: string): boolean => {
    const list = path.endsWith("]") && covered.has(path) && above.has(path) ? survey.schemaOf(path) : undefined;
    return list !== undefined && !isUserOrdered(list);
  };
  const isOutside = (path: string): boolean => isOmitted(path) || isRepeated(path);
  const includedIn = grouped(included, listPathText);
  const entriesOf = (list: ConfigNode): readonly ConfigNode[] =>
    isKeyCopy(list.schema) ? list.entries("") : survey.entries.among(list, includedIn.get(list.text) ?? []);
  const highest = leftover.values.map((path) => pathsDownTo(path).find((step) => !covered.has(step)) ?? path);
  const byList = new Map(highest.map((path) => [listPathText(path), path]));
  const isAbsolute = ({ path }: FoundSetting): number => Number(path.startsWith("/"));
  return [...byList.values()]
    .flatMap((text) => settingAt(text, leftover, { schema, isSecret, isOmitted: isOutside, entriesOf }, survey) ?? [])
    .sort((a, b) => isAbsolute(a) - isAbsolute(b) || compareText(a.written[0], b.written[0]));
}

function settingAt(
  text: string,
  leftover: Leftover,
  reading: NativeReading,
  { schemaOf, source }: Survey,
): FoundSetting | undefined {
  const { object, nodes } = leftover;
  const parsed = parseInstancePath(reading.schema, text);
  const schema = schemaOf(text);
  if (parsed.kind === "error" || schema === undefined) return undefined;
  const parent = new ConfigNode(newMapping(source.config, true), parentOf({ path: parsed.value.path, text, schema }));
  const value = nativeMember(parent, schema, reading);
  const path = listPath(parsed.value.path);
  const entry = objectEntry(object.kind, nodes)?.path ?? [];
  const plain = pathFrom(entry, path, nativeSteps(path, reading));
  if (value === undefined || plain === undefined) return undefined;

  if (leftover.isNotation === true) {
    const fields = fieldSpellers(object);
    const spelled = pathFrom(entry, path, nativeSteps(spelledPath(path, fields.keys), reading)) ?? plain;
    return { path: plain, value, written: [spelled, spelledValue(value, schema.name, fields.values)] };
  }
  const hasLayout = capabilitiesOf(source.family).get(object.kind)?.layoutSchema !== undefined;
  const inPart = hasLayout && object.kind !== "Interface" ? pathFromPart(path, nodes, reading) : undefined;
  if (inPart !== undefined) return { path: inPart, value, written: [String(escapedSpec(inPart)), escapedSpec(value)] };

  const { addresses, names, keys } = spellersOf(object);
  const isInside = entry.length > 0 && sharedLength(entry, path) === entry.length;
  const writtenPath =
    pathFrom(entry, path, nativeSteps(spelledPath(path, isInside ? addresses : keys), reading)) ?? plain;
  const written = [writtenPath, spelledValue(value, schema.name, isInside ? () => undefined : names)] as const;
  // A copy would state the setting of its original.
  const isFixed = !isInside && entry.length > 0 && object.name !== "" && !JSON.stringify(written).includes("${self.");
  return isFixed ? undefined : { path: plain, value, written };
}

/** For a node in a part whose name the family chooses. A copy of the document may get another name. */
function pathFromPart(path: InstancePath, nodes: Leftover["nodes"], reading: NativeReading): string | undefined {
  const part = nodes
    .slice(1)
    .find((node) => path.length > node.path.length && sharedLength(node.path, path) === node.path.length);
  if (part === undefined || partEntry(part.name, nodes) !== part) return undefined;
  const steps = nativeSteps(path, reading)?.slice(part.path.length);
  return steps && [PART_MARK + part.name, ...steps].join("/");
}

/** Relative if the node is in the entry, or in an entry around it. */
export function pathFrom(
  entry: InstancePath,
  path: InstancePath,
  steps: readonly string[] | undefined,
): string | undefined {
  if (steps === undefined) return undefined;
  const shared = sharedLength(entry, path);
  if (!entry.slice(0, shared).some(({ kind }) => kind === "entry")) return `/${steps.join("/")}`;
  return "../".repeat(entry.length - shared) + steps.slice(shared).join("/");
}

function sharedLength(entry: InstancePath, path: InstancePath): number {
  const other = entry.findIndex((segment, at) => path[at] === undefined || !segmentsEqual(segment, path[at]));
  return other === -1 ? entry.length : other;
}
