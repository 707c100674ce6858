import {
  findChild,
  type XmlElement,
  type XmlNode,
  xmlElement,
  xmlTextElement,
} from "../../../codec/xml/xml-element.ts";
import { type DeviceReport, ProviderError, ProviderErrorCode } from "../../error.ts";
import {
  type NetconfCapabilities,
  supportsWithDefaults,
  type WithDefaultsMode,
} from "../../../codec/netconf/capabilities.ts";
import { netconfBaseNamespace as base, withDefaultsNamespace } from "../../../codec/netconf/namespaces.ts";
import type { NetconfSession, RpcRequest } from "./netconf-session.ts";
import { RpcEffect } from "./rejection.ts";
import type { DataReader } from "./xml-channel.ts";

/*
 * The operations of RFC 6241, each for one session. What a capability guards is checked first and
 * throws CapabilityMissing before anything is sent; everything else that can go wrong is described at
 * `NetconfSession.request`.
 */

export type Datastore = "running" | "candidate" | "startup";

/** What an operation without data answers: warnings are no failure, and are shown (RFC 6241, 4.3). */
export interface Acknowledged {
  readonly warnings: readonly DeviceReport[];
}

export interface DataReply extends Acknowledged {
  /** The `data` element; its children are the top-level data nodes. */
  readonly data: XmlElement;
}

export interface ReadOptions {
  /** The children of a subtree filter (RFC 6241, 6). Left out: everything. An empty list selects nothing. */
  readonly filter?: readonly XmlElement[];
  /** Left out: the server's basic mode. */
  readonly withDefaults?: WithDefaultsMode;
  /** Reads the data while it arrives: `data` of the reply is empty then. */
  readonly dataReader?: DataReader;
  readonly isKnownReply?: RpcRequest["isKnownReply"];
}

/** get-config (RFC 6241, 7.1). */
export async function getConfig(
  session: NetconfSession,
  options: ReadOptions & { readonly source: Datastore },
): Promise<DataReply> {
  requireDatastore(session, options.source, "get-config");
  return readData(
    session,
    operation("get-config", [named("source", options.source), ...readParameters(session, options)]),
    options,
  );
}

/** get (RFC 6241, 7.7): running configuration and state together. */
export async function getState(session: NetconfSession, options: ReadOptions = {}): Promise<DataReply> {
  return readData(session, operation("get", readParameters(session, options)), options);
}

export interface EditConfigOptions {
  readonly target: "running" | "candidate";
  /**
   * Top-level data nodes, with `nc:operation` where an operation is meant; the prefix `nc` is declared for all of
   * them.
   */
  readonly config: readonly XmlElement[];
  readonly defaultOperation?: "merge" | "replace" | "none";
  readonly testOption?: "test-then-set" | "set" | "test-only";
  readonly errorOption?: "stop-on-error" | "continue-on-error" | "rollback-on-error";
}

/**
 * edit-config (RFC 6241, 7.2). A rejected edit of running without rollback-on-error is OutcomeUnknown: a part of it
 * may be in effect.
 */
export async function editConfig(session: NetconfSession, options: EditConfigOptions): Promise<Acknowledged> {
  const { capabilities } = session;
  requireDatastore(session, options.target, "edit-config");
  if (options.target === "running") {
    requireCapability(session, {
      isOffered: capabilities.writableRunning,
      capability: ":writable-running",
      usedBy: "edit-config of running",
    });
  }
  if (options.testOption !== undefined) {
    const needsNewer = options.testOption === "test-only";
    const has = needsNewer ? capabilities.validate === "1.1" : capabilities.validate !== undefined;
    requireCapability(session, {
      isOffered: has,
      capability: needsNewer ? ":validate:1.1" : ":validate",
      usedBy: `test-option ${options.testOption}`,
    });
  }
  if (options.errorOption === "rollback-on-error") {
    requireCapability(session, {
      isOffered: capabilities.rollbackOnError,
      capability: ":rollback-on-error",
      usedBy: "error-option rollback-on-error",
    });
  }
  const body = operation("edit-config", [
    named("target", options.target),
    ...optional("default-operation", options.defaultOperation),
    ...optional("test-option", options.testOption),
    ...optional("error-option", options.errorOption),
    configElement(options.config),
  ]);
  return acknowledge(session, body, editEffect(options));
}

function editEffect(options: EditConfigOptions): RpcEffect {
  if (options.target === "candidate" || options.testOption === "test-only") {
    return RpcEffect.None;
  }
  return options.errorOption === "rollback-on-error" ? RpcEffect.MayChange : RpcEffect.MayChangeInPart;
}

/** copy-config from running to startup. Needs no :startup: some devices accept it without advertising that. */
export async function copyToStartup(session: NetconfSession): Promise<Acknowledged> {
  const body = operation("copy-config", [named("target", "startup"), named("source", "running")]);
  return acknowledge(session, body, RpcEffect.MayChange);
}

/** A vendor's RPC. Any reply without an rpc-error is a success. */
export async function invoke(
  session: NetconfSession,
  body: XmlElement,
): Promise<Acknowledged & { readonly reply: XmlElement }> {
  return await session.request({ body, effect: RpcEffect.MayChange, expects: "data" });
}

/**
 * validate (RFC 6241, 8.6.4.1) of a datastore or of a whole configuration. Not every server survives it before a
 * commit: see its profile.
 */
export async function validate(
  session: NetconfSession,
  options: { readonly source: Datastore | readonly XmlElement[] },
): Promise<Acknowledged> {
  requireCapability(session, {
    isOffered: session.capabilities.validate !== undefined,
    capability: ":validate",
    usedBy: "validate",
  });
  return acknowledge(
    session,
    operation("validate", [sourceElement(session, options.source, "validate")]),
    RpcEffect.None,
  );
}

/** lock (RFC 6241, 7.5). LockDenied names the owner: `lockOwner(error)`. */
export async function lock(session: NetconfSession, options: { readonly target: Datastore }): Promise<Acknowledged> {
  requireDatastore(session, options.target, "lock");
  return acknowledge(session, operation("lock", [named("target", options.target)]), RpcEffect.None);
}

/**
 * unlock (RFC 6241, 7.6), only of a lock that this session was granted. Unlocking candidate discards what it holds.
 */
export async function unlock(session: NetconfSession, options: { readonly target: Datastore }): Promise<Acknowledged> {
  requireDatastore(session, options.target, "unlock");
  return acknowledge(session, operation("unlock", [named("target", options.target)]), RpcEffect.None);
}

/** kill-session (RFC 6241, 7.9). */
export async function killSession(session: NetconfSession, id: number): Promise<Acknowledged> {
  return acknowledge(session, operation("kill-session", [leaf("session-id", String(id))]), RpcEffect.MayChange);
}

/** discard-changes (RFC 6241, 8.3.4.2): candidate becomes running again, whoever made the changes in it. */
export async function discardChanges(session: NetconfSession): Promise<Acknowledged> {
  requireCapability(session, {
    isOffered: session.capabilities.candidate,
    capability: ":candidate",
    usedBy: "discard-changes",
  });
  return acknowledge(session, operation("discard-changes"), RpcEffect.None);
}

/**
 * commit (RFC 6241, 8.3.4.1) of the whole candidate. It also confirms a confirmed commit that this same session
 * began without persist.
 */
export async function commit(session: NetconfSession): Promise<Acknowledged> {
  requireCapability(session, { isOffered: session.capabilities.candidate, capability: ":candidate", usedBy: "commit" });
  return acknowledge(session, operation("commit"), RpcEffect.MayChange);
}

export interface ConfirmedCommitOptions {
  /** Whole seconds, at least 1; the server reverts by itself after them. */
  readonly timeoutSeconds: number;
  /**
   * Keeps the pending commit beyond this session, to be confirmed or cancelled under this id. Without it the end of
   * the session reverts.
   */
  readonly persist?: string;
  /** Prolongs the pending commit of this id instead of beginning one. */
  readonly persistId?: string;
}

/**
 * Confirmed commit (RFC 6241, 8.4). A failed one may still have armed its timer on some servers: cancel it by its
 * id.
 */
export async function confirmedCommit(session: NetconfSession, options: ConfirmedCommitOptions): Promise<Acknowledged> {
  const { timeoutSeconds, persist, persistId } = options;
  requireConfirmedCommit(session, persist ?? persistId, "confirmed commit");
  if (!Number.isInteger(timeoutSeconds) || timeoutSeconds < 1 || timeoutSeconds > 4_294_967_295) {
    throw new ProviderError({
      code: ProviderErrorCode.InvalidArgument,
      message: `a confirmed commit on ${session.target} needs a time-out of whole seconds, not ${String(timeoutSeconds)}`,
      details: [{ fieldPath: "timeoutSeconds", description: "an integer from 1 to 4294967295" }],
    });
  }
  const body = operation("commit", [
    xmlElement({ namespace: base, name: "confirmed" }),
    leaf("confirm-timeout", String(timeoutSeconds)),
    ...optional("persist", persist),
    ...optional("persist-id", persistId),
  ]);
  return acknowledge(session, body, RpcEffect.MayChange);
}

/**
 * Confirms the pending commit of this id, from any session. The server also commits whatever else candidate holds.
 */
export async function confirmCommit(
  session: NetconfSession,
  options: { readonly persistId: string },
): Promise<Acknowledged> {
  requireConfirmedCommit(session, options.persistId, "confirming commit");
  return acknowledge(session, operation("commit", [leaf("persist-id", options.persistId)]), RpcEffect.MayChange);
}

/** cancel-commit (RFC 6241, 8.4.4.1): reverts the pending commit of this id, or of this session without one. */
export async function cancelCommit(
  session: NetconfSession,
  options: { readonly persistId?: string } = {},
): Promise<Acknowledged> {
  requireCapability(session, {
    isOffered: session.capabilities.confirmedCommit === "1.1",
    capability: ":confirmed-commit:1.1",
    usedBy: "cancel-commit",
  });
  return acknowledge(
    session,
    operation("cancel-commit", optional("persist-id", options.persistId)),
    RpcEffect.MayChange,
  );
}

async function readData(session: NetconfSession, body: XmlElement, options: ReadOptions): Promise<DataReply> {
  const { reply, warnings } = await session.request({
    body,
    effect: RpcEffect.None,
    expects: "data",
    dataReader: options.dataReader,
    isKnownReply: options.isKnownReply,
  });
  const data = findChild(reply, base, "data");
  if (data === undefined) {
    throw noData(session, body.name);
  }
  return { data, warnings };
}

async function acknowledge(session: NetconfSession, body: XmlElement, effect: RpcEffect): Promise<Acknowledged> {
  const { warnings } = await session.request({ body, effect, expects: "ok" });
  return { warnings };
}

function readParameters(session: NetconfSession, options: ReadOptions): readonly XmlElement[] {
  const { filter, withDefaults } = options;
  if (withDefaults !== undefined) {
    const supported = supportsWithDefaults(session.capabilities, withDefaults);
    requireCapability(session, {
      isOffered: supported,
      capability: `:with-defaults with ${withDefaults}`,
      usedBy: "with-defaults",
    });
  }
  const type = { namespace: "", name: "type", prefix: "", value: "subtree" };
  return [
    ...(filter === undefined
      ? []
      : [xmlElement({ namespace: base, name: "filter", attributes: [type], children: filter })]),
    ...(withDefaults === undefined
      ? []
      : [xmlTextElement({ namespace: withDefaultsNamespace, name: "with-defaults" }, withDefaults)]),
  ];
}

function sourceElement(session: NetconfSession, source: Datastore | readonly XmlElement[], what: string): XmlElement {
  if (typeof source !== "string") {
    return xmlElement({ namespace: base, name: "source", children: [configElement(source)] });
  }
  requireDatastore(session, source, what);
  return named("source", source);
}

function configElement(children: readonly XmlElement[]): XmlElement {
  return xmlElement({ namespace: base, name: "config", children, scope: new Map([["nc", base]]) });
}

function operation(name: string, children: readonly XmlNode[] = []): XmlElement {
  return xmlElement({ namespace: base, name, children });
}

function named(parameter: "source" | "target", datastore: Datastore): XmlElement {
  return operation(parameter, [operation(datastore)]);
}

function leaf(name: string, value: string): XmlElement {
  return xmlTextElement({ namespace: base, name }, value);
}

function optional(name: string, value: string | undefined): readonly XmlElement[] {
  return value === undefined ? [] : [leaf(name, value)];
}

function requireDatastore(session: NetconfSession, datastore: Datastore, what: string): void {
  if (datastore !== "running") {
    requireCapability(session, {
      isOffered: session.capabilities[datastore],
      capability: `:${datastore}`,
      usedBy: `${what} of ${datastore}`,
    });
  }
}

function requireConfirmedCommit(session: NetconfSession, persistId: string | undefined, what: string): void {
  const { confirmedCommit: version }: NetconfCapabilities = session.capabilities;
  const needs = persistId === undefined ? ":confirmed-commit" : ":confirmed-commit:1.1";
  requireCapability(session, {
    isOffered: persistId === undefined ? version !== undefined : version === "1.1",
    capability: needs,
    usedBy: what,
  });
}

interface CapabilityNeed {
  readonly isOffered: boolean;
  readonly capability: string;
  readonly usedBy: string;
}

function requireCapability(session: NetconfSession, { isOffered, capability, usedBy }: CapabilityNeed): void {
  if (!isOffered) {
    throw new ProviderError({
      code: ProviderErrorCode.CapabilityMissing,
      message: `${session.target} does not advertise ${capability}, which ${usedBy} needs`,
      details: [{ fieldPath: "capability", description: capability }],
    });
  }
}

function noData(session: NetconfSession, what: string): ProviderError {
  return new ProviderError({
    code: ProviderErrorCode.ProtocolError,
    message: `the reply of ${session.target} to ${what} has neither data nor an error`,
  });
}
