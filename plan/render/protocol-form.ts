/**
 * The operations of one device as a person reads them in the words of a protocol, whatever the device itself speaks. To read and not to send:
 * secrets are fingerprints.
 */
import { type JsonObject, type JsonValue, formatJson, jsonObject, jsonString } from "../../codec/json/json-value.ts";
import { formatGnmiPath } from "../../codec/path/gnmi-path-text.ts";
import { formatXml } from "../../codec/xml/format-xml.ts";
import { layOut } from "../../codec/xml/xml-layout.ts";
import { describeXmlError } from "../../codec/xml/xml-result.ts";
import { messagesOf } from "../../model/coded-text.ts";
import { type Result, failure, mapOk, ok } from "../../model/diagnostic.ts";
import { formatInstancePath } from "../../model/path.ts";
import type { Schema } from "../../model/schema.ts";
import type { DataTree } from "../../model/tree.ts";
import type { Operation } from "../operation.ts";
import { withImplicitAppends } from "./implicit-appends.ts";
import { type EditConfig, type EditConfigOptions, renderEditConfig } from "./render-edit-config.ts";
import { type GnmiSetRequest, type GnmiUpdate, renderGnmiSet } from "./render-gnmi-set.ts";
import { renderYangPatch } from "./render-yang-patch.ts";
import { type Dialect, dialectOf } from "../../codec/cli/dialect.ts";
import { type CommandOptions, commandLines, commandsBetween, undoCommands } from "../cli/commands.ts";
import { gapEffects } from "../cli/planned-commands.ts";
import { commandWarnings } from "../cli/read-only.ts";
import type { DeviceProfile } from "../device/device-profile.ts";
import { applyOperations } from "../compare/apply-operations.ts";
import { changeLines } from "../../codec/set-text/print-set-text.ts";
import { setSyntaxOf } from "../../codec/set-text/syntax.ts";

export const PROTOCOL_FORMS = ["netconf", "restconf", "gnmi", "cli"] as const;
export type ProtocolForm = (typeof PROTOCOL_FORMS)[number];

export interface PlannedOperations extends CommandOptions, Pick<EditConfigOptions, "insertAttributes"> {
  /** The tree that the operations were planned for. */
  readonly observed: DataTree;
  readonly operations: readonly Operation[];
  /** Names a YANG Patch. */
  readonly patchId: string;
  /** Name of the device, which gNMI has in the prefix. */
  readonly target?: string;
  /** Needed unless the operations are those of a plan, which only a profile that writes can have. */
  readonly profile?: DeviceProfile | undefined;
}

export interface ProtocolText {
  /** What would be sent, in this order: the `<config>` of an edit-config, a YANG Patch, a gNMI Set. None for no operations. */
  readonly requests: readonly string[];
  /** Paths of lists and leaf-lists that are set as a whole although the plan changes a part of them. */
  readonly wholeLists: readonly string[];
  /** To be shown with the requests. */
  readonly warnings?: readonly string[];
}

/** Errors are those of the renderers: what the protocol has no words for. */
export function writeInProtocol(form: ProtocolForm, planned: PlannedOperations): Result<ProtocolText> {
  const { observed, operations, patchId, insertAttributes, target = "" } = planned;
  if (operations.length === 0) return ok({ requests: [], wholeLists: [] });
  switch (form) {
    case "netconf": {
      const sent = withImplicitAppends(observed, operations);
      const edits = renderEditConfig(observed.schema, sent, { reveal: "fingerprint", insertAttributes });
      return edits.kind === "error" ? edits : writeEdits(observed.schema, edits.value);
    }
    case "cli": {
      const dialect = dialectOf(observed.schema);
      if (dialect === undefined) return writeSetLines(observed, applyOperations(observed, operations));
      return writeCommands(dialect, planned);
    }
    case "restconf": {
      const patch = renderYangPatch(observed.schema, operations, { patchId, reveal: "fingerprint" });
      return patch.kind === "error" ? patch : ok({ requests: [indented(patch.value)], wholeLists: [] });
    }
    case "gnmi": {
      const set = renderGnmiSet(observed, operations, { target, identities: "alone", reveal: "fingerprint" });
      if (set.kind === "error") return set;
      const { request, wholeLists } = set.value;
      return ok({ requests: [indented(setToJson(request))], wholeLists: wholeLists.map(formatInstancePath) });
    }
  }
}

/** The commands that would undo the whole change. On a CLI device, its gaps and what it leaves are comments. */
export function writeUndo({ observed, operations }: PlannedOperations): Result<ProtocolText> {
  const dialect = dialectOf(observed.schema);
  if (dialect === undefined) return writeSetLines(applyOperations(observed, operations), observed);
  const { commands, gaps, left } = undoCommands(dialect, applyOperations(observed, operations), observed);
  const comments = [...gaps.map(({ message }) => `! gap: ${message}`), ...left.map(({ message }) => `! ${message}`)];
  return ok({ requests: [...commandLines(commands), ...comments].map((line) => `${line}\n`), wholeLists: [] });
}

function writeCommands(dialect: Dialect, planned: PlannedOperations): Result<ProtocolText> {
  const { observed, operations, profile } = planned;
  const warnings = commandWarnings(profile);
  if (warnings.kind === "error") return warnings;
  const expected = applyOperations(observed, operations);
  // An atomic commit has no gaps between its commands.
  const actsAtOnce = ["terminal", "ios-archive"].includes(profile?.shell?.write ?? "");
  return mapOk(commandsBetween(dialect, observed, expected, planned), ({ commands, gaps }) => {
    const undoGaps = actsAtOnce && gaps.length === 0 ? undoCommands(dialect, expected, observed).gaps : [];
    const all = [...warnings.value, ...(actsAtOnce ? messagesOf(gapEffects({ gaps, undoGaps }, [])) : [])];
    return {
      requests: commandLines(commands, "text").map((line) => `${line}\n`),
      wholeLists: [],
      ...(all.length > 0 && { warnings: all }),
    };
  });
}

function writeSetLines(before: DataTree, after: DataTree): Result<ProtocolText> {
  const syntax = setSyntaxOf(before.schema);
  if (syntax !== undefined)
    return ok({ requests: changeLines(syntax, before.roots, after.roots).map((line) => `${line}\n`), wholeLists: [] });
  const message = "this is not a CLI device, and its modules are not those of Junos or SR Linux";
  return failure([{ code: "cli-command", severity: "error", message, places: [] }]);
}

function writeEdits(schema: Schema, edits: readonly EditConfig[]): Result<ProtocolText> {
  const requests: string[] = [];
  for (const element of edits.flatMap((edit) => layOut(schema, edit, "config"))) {
    const text = formatXml(element);
    if (text.kind === "failed") {
      const message = describeXmlError(text.error);
      return failure([{ code: "xml-not-writable", severity: "error", message, places: [] }]);
    }
    requests.push(`${text.value}\n`);
  }
  return ok({ requests, wholeLists: [] });
}

/** Paths as people write them; the parts in the order in which a target carries them out. */
function setToJson(request: GnmiSetRequest): JsonObject {
  const updates = (list: readonly GnmiUpdate[]): readonly JsonValue[] =>
    list.map(({ path, value }) =>
      jsonObject([
        { name: "path", value: jsonString(formatGnmiPath(path)) },
        { name: "val", value },
      ]),
    );
  const parts = [
    { name: "delete", items: request.delete.map((path) => jsonString(formatGnmiPath(path))) },
    { name: "replace", items: updates(request.replace) },
    { name: "update", items: updates(request.update) },
  ];
  const { target } = request.prefix;
  return jsonObject([
    ...(target === "" ? [] : [{ name: "prefix", value: jsonObject([{ name: "target", value: jsonString(target) }]) }]),
    ...parts
      .filter(({ items }) => items.length > 0)
      .map(({ name, items }) => ({ name, value: { kind: "array", items } as const })),
  ]);
}

function indented(value: JsonObject): string {
  return formatJson(value, { layout: "indented" });
}
