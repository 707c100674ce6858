/** The edits that turn one document of a service into another. */
import serialize from "canonicalize";
import type { FileEdit } from "../../plan/documents/file-edits.ts";
import type { PlainJson, PlainJsonObject } from "../../plan/documents/plain-json.ts";
import { redactParameters } from "../compile/secret-parameters.ts";
import { DELETE_OBJECT } from "../instance-details.ts";
import type { InstanceDocument } from "./document-types.ts";

type Field = PlainJson | undefined;

/** Maps are edited field by field, and lists as a whole. The values of `hidden` parameters are redacted. */
export function documentEdits(from: InstanceDocument, to: InstanceDocument, hidden: readonly string[]): FileEdit[] {
  const wanted = documentFields(to);
  const data = to.ownDefinition === undefined ? "parameters" : "spec";
  const shown = { ...wanted, [data]: redactParameters(wanted[data] ?? {}, new Set(hidden)) };
  return editsAt([], documentFields(from), wanted, shown);
}

export function documentFields(instance: InstanceDocument): PlainJsonObject {
  const { ownDefinition, definition, pinned, description, team, onRemove, parametersJson } = instance;
  const fields = ownDefinition?.json ?? {
    kind: "service",
    definition: definition.name,
    version: pinned === false ? undefined : definition.version,
    description,
    team,
    onRemove,
    parameters: parametersJson,
  };
  const targets = instance.targets.map(({ name }) => name).sort();
  const unstored = instance.deletesObjects && { onRemove: DELETE_OBJECT };
  return { ...(fields as PlainJsonObject), ...unstored, name: instance.name, targets };
}

function editsAt(path: readonly string[], from: Field, to: Field, shown: Field): FileEdit[] {
  if (serialize(from) === serialize(to)) return [];
  const field = path.join(".");
  if (to === undefined) return [{ field }];
  if (!isMap(from) || !isMap(to) || !isMap(shown)) return [{ field, value: JSON.stringify(shown) }];
  const keys = [...new Set([...Object.keys(from), ...Object.keys(to)])].sort();
  return keys.flatMap((key) => editsAt([...path, key], member(from, key), member(to, key), member(shown, key)));
}

function member(map: PlainJsonObject, key: string): Field {
  return Object.hasOwn(map, key) ? map[key] : undefined;
}

function isMap(value: Field): value is PlainJsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
