/** The write primitives of gNMI: Set, and the commit-confirmed extension if the profile enables it. */
import type { Commit } from "../../proto/gnmi.ts";
import { isProviderError } from "../error.ts";
import { grpcStatusOf } from "../transport/grpc-error.ts";
import type { ConfirmedCommit, DeviceWriter, PendingCommitReply, RollbackTimer } from "../write.ts";
import type { GnmiSession } from "./gnmi-session.ts";
import { sendSets } from "./send-sets.ts";
import { setRequests } from "./set-requests.ts";

export function gnmiWriter(session: GnmiSession): DeviceWriter {
  const { setFirst, deleteFirst, maxSetPaths, commitConfirmed } = session.options;
  const isOrdered = setFirst.length > 0 || (maxSetPaths !== undefined && !commitConfirmed);
  // gNMI ties no commit to a session. A commit without an id gets one that only this writer knows.
  let ownId = "";
  const confirmedCommit: ConfirmedCommit = {
    persistent: true,
    confirm: (id = ownId) => endCommit(session, { id, confirm: {} }),
    cancel: (id = ownId) => endCommit(session, { id, cancel: {} }),
  };
  return {
    check: (change) => void setRequests(session, change),
    commit: (change, timer) => {
      ownId = timer?.id ?? change.id;
      return sendSets(session, change, timer && startCommit(ownId, timer));
    },
    // Capabilities does not advertise the extension, and a server that ignores it commits for good.
    ...(commitConfirmed ? { confirmedCommit } : {}),
    sequence: deleteFirst ? "delete-first" : isOrdered ? "ordered" : undefined,
    saving: { method: session.profile.save === "by-commit" ? "by-commit" : "none" },
  };
}

function startCommit(id: string, { seconds }: RollbackTimer): Commit {
  return { id, commit: { rollbackDuration: { seconds: String(Math.ceil(seconds)) } } };
}

async function endCommit({ client }: GnmiSession, commit: Commit): Promise<PendingCommitReply> {
  try {
    await client.set({ extension: [{ commit }] });
    return { kind: "done", warnings: [] };
  } catch (error) {
    // The extension defines these as "no commit is pending" and "the pending commit has another id".
    const isGone = ["FAILED_PRECONDITION", "INVALID_ARGUMENT"].includes(grpcStatusOf(error) ?? "");
    if (isGone && isProviderError(error)) return { kind: "not-pending", message: error.message };
    throw error;
  }
}
