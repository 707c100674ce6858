/** Sends a change: one Set, or the sequence that the profile asks for. */
import { isWithin } from "../../model/path.ts";
import { applyOperations } from "../../plan/compare/apply-operations.ts";
import { compare } from "../../plan/compare/compare.ts";
import { isSecretLeaf } from "../../plan/device/device-profile.ts";
import { operationPath } from "../../plan/operation.ts";
import type { Commit, SetRequest } from "../../proto/gnmi.ts";
import { ProviderError, ProviderErrorCode, isProviderError } from "../error.ts";
import { grpcStatusOf } from "../transport/grpc-error.ts";
import { partlyApplied } from "../transport/request-errors.ts";
import type { Change, WriteReply } from "../write.ts";
import type { GnmiSession } from "./gnmi-session.ts";
import { readByGet } from "./read-config.ts";
import { isBelowAny, setRequests } from "./set-requests.ts";
import { readBySubscription } from "./subscriptions.ts";

const DELETE_FIRST =
  "if the device cannot delete and add in one Set, set --provider-option deleteFirst=true and plan again";

export async function sendSets(session: GnmiSession, change: Change, commit: Commit | undefined): Promise<WriteReply> {
  const { requests, prerequisites, secrets } = setRequests(session, change);
  for (const [done, request] of requests.entries()) {
    try {
      if (done > 0 && done === prerequisites) await verifyPrerequisites(session, change);
      await session.client.set({ ...request, extension: commit === undefined ? [] : [{ commit }] }, secrets);
    } catch (error) {
      if (!isProviderError(error)) throw error;
      const notes = [
        ...(done > 0 ? [`${String(done)} of ${String(requests.length)} Sets had been accepted`] : []),
        ...(grpcStatusOf(error) === "INTERNAL" && deletesAndAdds(request) ? [DELETE_FIRST] : []),
      ];
      throw notes.length === 0 ? error : partlyApplied(error, notes.join("; "));
    }
  }
  return { warnings: [] };
}

function deletesAndAdds({ delete: deletes = [], replace = [], update = [] }: SetRequest): boolean {
  return replace.length > 0 || (deletes.length > 0 && update.length > 0);
}

/** A device may accept, and lose, configuration whose feature is not enabled. */
async function verifyPrerequisites(session: GnmiSession, { base, operations }: Change): Promise<void> {
  const { client, options, profile } = session;
  const paths = new Set(operations.filter(({ path }) => isBelowAny(options.setFirst, path)).map(operationPath));
  const read = options.read === "subscribe" ? readBySubscription : readByGet;
  const { tree } = (await read(session, base.tree.schema)).parse();
  const missing = compare(applyOperations(base.tree, operations), tree, {
    defaultsMode: base.basicMode,
  }).operations.find(
    (left) => "after" in left && !isSecretLeaf(profile, left.after.schema) && isWithin(operationPath(left), paths),
  );
  if (missing === undefined) return;
  const message = `${client.address} does not show ${operationPath(missing)} as it was set (options.setFirst)`;
  throw new ProviderError({
    code: ProviderErrorCode.DeviceRejected,
    message,
    reports: [{ type: "application", tag: "operation-failed", severity: "error", message, info: [] }],
  });
}
