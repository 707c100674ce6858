import { type XmlElement, xmlElement, xmlTextElement } from "../../../codec/xml/xml-element.ts";
import type { DataSchemaNode } from "../../../model/schema.ts";
import { type DataTree, emptyTree } from "../../../model/tree.ts";
import {
  type EditResult,
  deleteStartup,
  discardChanges,
  lock,
  unlock,
  validateDatastore,
} from "../../datastore/datastores.ts";
import { findModuleText } from "../../datastore/module-library.ts";
import type { ReportMode } from "../../datastore/with-defaults.ts";
import type { Device } from "../../device.ts";
import { deviceState } from "../../device-state.ts";
import type { Fault } from "../../faults/faults.ts";
import type { Handled } from "../../faults/request-gate.ts";
import { reportXml } from "../../report.ts";
import { type RpcError, protocolError } from "../../rpc-error.ts";
import type { RequestRole } from "../../rpc-log.ts";
import { type WrittenData, configText } from "./config-text.ts";
import { configFromDialect, configInDialect } from "./dialect.ts";
import { type SessionId, baseNamespace, monitoringNamespace } from "./netconf-names.ts";
import type { ConfigSource, ProtocolRequest } from "./protocol-request.ts";
import { readEdit } from "./read-edit.ts";
import { filterSubtree } from "./subtree-filter.ts";

type ReadRequest = Extract<ProtocolRequest, { kind: "get" | "get-config" | "get-schema" }>;

/** Carries out a NETCONF operation. The value is the content of the reply; without one the reply is `<ok/>`. */
export function executeRequest(
  device: Device,
  session: SessionId,
  request: ProtocolRequest,
  faults: readonly Fault[],
): Handled<XmlElement | WrittenData> {
  if (request.kind === "get" || request.kind === "get-config" || request.kind === "get-schema") {
    return read(device, request, faults);
  }
  const errors = change(device, session, request, faults);
  const { saveRpc } = device.offer;
  if (request.kind !== "save" || saveRpc?.result === undefined) return { errors };
  return { errors, value: xmlTextElement({ namespace: saveRpc.namespace, name: "result" }, saveRpc.result) };
}

export function roleOf(device: Device, request: ProtocolRequest): RequestRole | undefined {
  switch (request.kind) {
    case "get":
    case "get-schema":
      return "discover";
    case "get-config":
      return "read";
    case "edit-config":
    case "copy-config":
      if (request.kind === "edit-config" && request.testOption === "test-only") return undefined;
      return ({ running: "write", startup: "save", candidate: undefined } as const)[request.target];
    case "commit":
      if (request.mode.kind === "confirmed") return "write";
      return request.persistId === undefined && device.datastores.pending === undefined ? "write" : "confirm";
    case "cancel-commit":
      return "cancel";
    case "save":
      return "save";
    default:
      return undefined;
  }
}

function read(device: Device, request: ReadRequest, faults: readonly Fault[]): Handled<XmlElement | WrittenData> {
  if (request.kind === "get-schema") {
    const found = findModuleText(device.library, request.identifier, request.version);
    if (found.kind === "error") return { errors: [found.error] };
    const namespace = device.offer.dialect.schemaDataNamespace ?? monitoringNamespace;
    return { errors: [], value: xmlTextElement({ namespace, name: "data" }, found.text) };
  }
  const roots = namedRoots(device, request.filter);
  const stored = device.read(request.kind === "get" ? "running" : request.source, faults);
  // State is derived from the whole configuration, which a request for the monitoring data does not need.
  const tree = request.kind === "get" && roots.length > 0 ? device.withState(stored) : stored;
  const text = isPlainRead(device, request) ? configText(tree) : "";
  if (text !== "") return { errors: [], value: { kind: "written", text } };
  const isSelected = device.recording !== undefined || roots.some(({ name, config }) => config || hasRoot(tree, name));
  const config = isSelected ? configOf(device, tree, request.report) : [];
  const content = request.kind === "get" ? [...config, ...stateOf(device)] : config;
  const children = request.filter === undefined ? content : filterSubtree(device.schema, content, request.filter);
  return { errors: [], value: xmlElement({ namespace: baseNamespace, name: "data", children }) };
}

function namedRoots({ schema }: Device, filter: readonly XmlElement[] | undefined): readonly DataSchemaNode[] {
  return [...schema.roots.values()].filter((root) => filter?.some(({ name }) => name === root.name) ?? true);
}

/** The reply shows the whole tree as it is stored. */
function isPlainRead({ offer: { dialect }, recording }: Device, request: ReadRequest): boolean {
  if (request.kind !== "get-config" || request.filter !== undefined || request.report !== "explicit") return false;
  return (recording ?? dialect.configNamespace ?? dialect.commitTimeAttribute) === undefined;
}

function configOf({ offer, recording, changedAt }: Device, tree: DataTree, mode: ReportMode): readonly XmlElement[] {
  // A recording already shows the defaults of the device's basic mode.
  const roots =
    recording?.report(tree, mode === offer.withDefaults.basicMode ? "explicit" : mode) ?? reportXml(tree, mode);
  return roots.map((root) => configInDialect(offer.dialect, root, changedAt));
}

function hasRoot({ roots }: DataTree, name: string): boolean {
  return [...roots.values()].some(({ schema }) => schema.name === name);
}

function stateOf(device: Device): readonly XmlElement[] {
  const { offer, capabilities, library, datastores } = device;
  return deviceState({ offer, capabilities, library, datastores, sessions: device.sessions() });
}

function change(
  device: Device,
  session: SessionId,
  request: Exclude<ProtocolRequest, ReadRequest>,
  faults: readonly Fault[],
): readonly RpcError[] {
  const { datastores: state, rules } = device;
  switch (request.kind) {
    case "edit-config": {
      const config = configFromDialect(device.schema, device.offer.dialect, request.config);
      const { edits, errors } = readEdit(device.schema, config, request.defaultOperation);
      const { target, testOption: test, errorOption } = request;
      return errors.length > 0 ? errors : device.edit({ session, target, test, errorOption, edits }, faults);
    }
    case "copy-config": {
      const { source, target } = request;
      if (source.kind === "datastore" && source.name === target) {
        return [protocolError("invalid-value", "source and target are the same")];
      }
      const { tree, errors } = sourceTree(device, source);
      return errors.length > 0 ? errors : device.replace({ session, target, tree }, faults);
    }
    case "save":
      return device.save(session);
    case "delete-config":
      return device.take(deleteStartup(state, { session }));
    case "validate": {
      if (request.source.kind === "datastore") return device.take(validateDatastore(state, rules, request.source.name));
      const { tree, errors } = device.treeOf(request.source.config);
      return errors.length > 0 ? errors : rules.check(tree);
    }
    case "commit":
      return device.commit({ session, mode: request.mode, persistId: request.persistId }, faults);
    case "cancel-commit":
      return device.cancel(request.persistId, session);
    case "discard-changes":
      return device.take(discardChanges(state, { session }));
    case "lock":
      return device.take(lock(state, rules, { session, target: request.target }));
    case "unlock":
      return device.take(unlock(state, rules, { session, target: request.target }));
    case "close-session":
      device.close(session);
      return [];
    case "kill-session":
      return device.kill(session, request.session);
  }
}

function sourceTree(device: Device, source: ConfigSource): EditResult {
  if (source.kind === "inline") return device.treeOf(source.config);
  const tree = device.datastores[source.name];
  if (tree !== undefined) return { tree, errors: [] };
  return { tree: emptyTree(device.schema), errors: [protocolError("data-missing", `${source.name} does not exist`)] };
}
