/** What `gnmic get` prints in its default format: notifications, each with paths and values. */
import { type Result, ok } from "../../model/diagnostic.ts";
import type { DataSchemaNode, Schema } from "../../model/schema.ts";
import { MalformedReply } from "../gnmi/malformed-reply.ts";
import { MergedDocument } from "../gnmi/merged-document.ts";
import { NodeNames } from "../gnmi/node-names.ts";
import { type JsonValue, memberOf } from "../json/json-value.ts";
import { parseJson } from "../json/parse-json.ts";
import { type GnmiPath, parseGnmiPath } from "../path/gnmi-path-text.ts";
import { inputProblem } from "./input-problem.ts";

const NOTIFICATION = /^\s*(?:\[\s*)?\{\s*"(?:source|timestamp|time|prefix|target|updates|notifications)"\s*:/u;
const UPDATES = /^\s*\[|"updates"\s*:\s*\[\s*\{\s*"(?:Path|values)"/u;
const REMEDY = "save the output of gnmic get --type config -e json_ietf for one device, or RFC 7951 data from the root";

/** RFC 7951 data never starts with an unqualified name, but an object without updates may just lack its module name. */
export function isGnmicOutput(text: string): boolean {
  return NOTIFICATION.test(text) && UPDATES.test(text);
}

export interface GnmicReading {
  readonly source: string;
  readonly nodes: "config" | "all";
  /** Preferred where a name without module is ambiguous. */
  readonly roots: readonly DataSchemaNode[];
}

/** The updates as one RFC 7951 document. */
export function gnmicDocument(schema: Schema, text: string, { source, nodes, roots }: GnmicReading): Result<JsonValue> {
  const json = parseJson(text, { source });
  if (json.kind === "error")
    return { ...json, diagnostics: json.diagnostics.map((each) => ({ ...each, remedy: REMEDY })) };
  const notifications = itemsOf(member(json.value, "notifications") ?? json.value);
  if (new Set(notifications.map((each) => `${stringOf(each, "source")} ${stringOf(each, "target")}`)).size > 1)
    return inputProblem("several-devices", source, "the gnmic output is of several devices", REMEDY);
  const names = new NodeNames(schema, roots);
  const document = new MergedDocument(schema, names, { nodes });
  try {
    const updates = notifications.flatMap((each) => updatesOf(each, names));
    if (updates.length === 0) throw new MalformedReply("it has no updates");
    for (const { path, value } of updates) document.update(path, () => value, { origin: path.origin, isIetf: false });
  } catch (error) {
    if (!(error instanceof MalformedReply)) throw error;
    return inputProblem("wrong-json-type", source, `cannot read this gnmic output: ${error.message}`, REMEDY);
  }
  return ok(document.json());
}

function updatesOf(
  notification: JsonValue,
  names: NodeNames,
): readonly { readonly path: GnmiPath; readonly value: JsonValue }[] {
  if (member(notification, "deletes") !== undefined)
    throw new MalformedReply("it has deletes, so it is not a configuration");
  return itemsOf(member(notification, "updates")).map((update) => {
    const values = member(update, "values");
    const value = values?.kind === "object" && values.members.length === 1 ? values.members[0]?.value : undefined;
    if (value === undefined) throw new MalformedReply("an update does not have one value");
    const parts = [stringOf(notification, "prefix"), stringOf(update, "Path")].map((each) =>
      each.replace(/^\/|\/$/gu, ""),
    );
    return { value, path: pathOf(parts.filter((each) => each !== "").join("/"), names) };
  });
}

/** gnmic writes an origin as it writes a module name: `openconfig:interfaces`. */
function pathOf(text: string, names: NodeNames): GnmiPath {
  const isNode = names.candidates(undefined, /^[^/[]*/u.exec(text)?.[0] ?? "").length > 0;
  const [head = "", origin = ""] = (isNode ? undefined : /^([\w.-]+):\/?/u.exec(text)) ?? [];
  const parsed = parseGnmiPath(`/${text.slice(head.length)}`);
  if (parsed.kind === "error") throw new MalformedReply(`invalid path ${JSON.stringify(text)}`);
  return { ...parsed.value, origin };
}

function member(value: JsonValue, name: string): JsonValue | undefined {
  return value.kind === "object" ? memberOf(value, name) : undefined;
}

function stringOf(value: JsonValue, name: string): string {
  const found = member(value, name);
  return found?.kind === "string" ? found.value : "";
}

function itemsOf(value: JsonValue | undefined): readonly JsonValue[] {
  if (value === undefined) return [];
  return value.kind === "array" ? value.items : [value];
}
