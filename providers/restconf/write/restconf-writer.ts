/** The write primitives of RESTCONF: one YANG Patch, or a sequence of single edits. */
import { textOf } from "../../../codec/xml/xml-element.ts";
import { ProviderError, ProviderErrorCode, isProviderError } from "../../error.ts";
import { checkSaveResult } from "../../save-result.ts";
import { partlyApplied } from "../../transport/request-errors.ts";
import { RpcEffect } from "../../transport/classify-error.ts";
import type { Change, DeviceWriter, Saving, WriteReply } from "../../write.ts";
import { descendants, replyDocument } from "../client/reply-document.ts";
import { type Reply, type RestconfRequest, isMissing, isRefusal } from "../client/restconf-client.ts";
import { operationRequest } from "../operation-request.ts";
import { type RestconfSession, capabilityOf, send } from "../restconf-session.ts";
import { ConditionalEdits } from "./conditional-edits.ts";
import { EditRequests, type SingleEdit } from "./edit-requests.ts";

export function restconfWriter(session: RestconfSession): DeviceWriter {
  return {
    check: (change) => {
      const requests = new EditRequests(session, change);
      if (usesYangPatch(session)) requests.yangPatch();
      else requests.singleEdits();
    },
    commit: (change) => commit(session, change),
    sequence: isAtomic(session) ? undefined : "ordered",
    saving: savingOf(session),
  };
}

function usesYangPatch(session: RestconfSession): boolean {
  const { write } = session.options;
  return write === "yang-patch" || (write !== "single-edits" && capabilityOf(session, "yang-patch") !== undefined);
}

function isAtomic(session: RestconfSession): boolean {
  return usesYangPatch(session) && session.options.write !== "prefer-yang-patch";
}

async function commit(session: RestconfSession, change: Change): Promise<WriteReply> {
  const requests = new EditRequests(session, change);
  const edits = new ConditionalEdits(session, change);
  const patched = usesYangPatch(session) ? await edits.send(requests.yangPatch(), 0) : undefined;
  const isRefused = patched !== undefined && lacksYangPatch(patched);
  if (isRefused && isAtomic(session)) throw patchRefusal(session.client.rejection(patched));
  if (patched === undefined || isRefused) await sendEach(session, edits, requests.singleEdits(), change);
  else checkPatched(session, patched, change);
  return { warnings: isRefused ? [PATCH_REFUSED] : [], conditional: await edits.wereGuarded() };
}

function patchRefusal({ message, reports }: ProviderError): ProviderError {
  return new ProviderError({
    code: ProviderErrorCode.DeviceRejected,
    message: `${message}. The device refused YANG Patch. To allow a change that is not atomic, run tenure device set with --provider-option write=single-edits, then refresh the plan`,
    reports,
  });
}

const PATCH_REFUSED = {
  type: "protocol",
  tag: "operation-not-supported",
  severity: "warning",
  message: "the device advertises YANG Patch but refused it; the change was sent as single edits",
  info: [],
} as const;

/** The server refused the method or the media type, and did not look at the edits. */
function lacksYangPatch(reply: Reply): boolean {
  return [405, 415, 501].includes(reply.status) && descendants(replyDocument(reply), "yang-patch-status").length === 0;
}

async function sendEach(
  { client }: RestconfSession,
  edits: ConditionalEdits,
  requests: readonly SingleEdit[],
  { onAnswer }: Change,
): Promise<void> {
  const deleted: RestconfRequest[] = [];
  /** A refused delete is tried again after the others. If it stays refused, the edit itself may still delete the node. */
  const deleteImplied = async (deletes: readonly RestconfRequest[], done: number): Promise<void> => {
    const refused: RestconfRequest[] = [];
    for (const request of deletes) {
      try {
        const reply = await edits.send(request, done);
        if (isMissing(reply)) continue;
        client.checkWritten(reply);
        deleted.push(request);
        onAnswer?.({ path: request.name ?? request.path, answer: "accepted" });
      } catch (error) {
        if (!isRefusal(error)) throw error;
        refused.push(request);
      }
    }
    if (refused.length > 0 && refused.length < deletes.length) await deleteImplied(refused, done);
  };
  for (const [done, { implied, ...request }] of requests.entries()) {
    const path = request.name ?? request.path;
    try {
      await deleteImplied(implied, done);
      const reply = await edits.send(request, done);
      // An earlier edit may have deleted the node implicitly.
      if (request.method === "DELETE" && isMissing(reply)) {
        onAnswer?.({ path, answer: "missing", message: client.rejection(reply).message });
        continue;
      }
      client.checkWritten(reply);
      onAnswer?.({ path, answer: "accepted" });
    } catch (error) {
      // An edit that may be repeated, such as one whose If-Match failed, has changed nothing.
      if (!(isProviderError(error) && error.retryable)) onAnswer?.({ path, answer: "failed" });
      const applied = done + deleted.length;
      if (applied === 0 || !isProviderError(error)) throw error;
      throw partlyApplied(
        error,
        `${String(applied)} of ${String(requests.length + deleted.length)} edits had been applied`,
      );
    }
  }
}

/** Some servers commit each edit of a patch by itself. A final refusal is read back anyway; one to be retried is not. */
function checkPatched({ client }: RestconfSession, reply: Reply, { onAnswer }: Change): void {
  try {
    client.checkWritten(reply);
  } catch (error) {
    const ids = descendants(replyDocument(reply), "edit-id").map(textOf);
    const wasStarted = ids.some((id) => id !== "1");
    const failed = descendants(replyDocument(reply), "edit").find((edit) => descendants(edit, "errors").length > 0);
    const reached = Number(descendants(failed, "edit-id").map(textOf)[0] ?? 0);
    for (const path of reply.request.editPaths?.slice(0, reached) ?? []) onAnswer?.({ path, answer: "failed" });
    throw wasStarted && isProviderError(error) && error.retryable
      ? partlyApplied(error, "earlier edits may be in effect")
      : error;
  }
}

function savingOf(session: RestconfSession): Saving {
  const { save = "if-advertised" } = session.profile;
  // A RESTCONF server updates its startup datastore with each edit (RFC 8040, 1.4).
  if (save === "if-advertised" || save === "by-commit") return { method: "by-commit" };
  if (typeof save === "string") return { method: "none" };
  return {
    method: "rpc",
    save: async () => {
      const request = { ...operationRequest(session.encoding, save), effect: RpcEffect.MayChange };
      const reply = await send(session, request);
      session.client.checkWritten(reply);
      checkSaveResult(session.client.target, session.profile, replyDocument(reply));
      return { warnings: [] };
    },
  };
}
