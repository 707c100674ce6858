/** The server's side of `ServerClient`. The routes for workers call it, as does a device worker in the same process. */
import type { DeviceLock } from "../../../contract/activities/transaction.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { type ServerClient, ServerError } from "../../../runtime/api/server-client.ts";
import { errorMessage } from "../../../runtime/error-message.ts";
import { recordBehaviour } from "../../inventory/devices/behaviour/stored-behaviour.ts";
import { concurrentChanges } from "../../delivery/changes/own-changes.ts";
import { errorAnswer } from "../../base/request-error.ts";
import { askFence, reportFacts } from "../../delivery/transactions/fence.ts";
import { recordSaveIntent } from "../../inventory/transactions/save-state.ts";
import { saveRefusal } from "../../delivery/transactions/unapproved-drift.ts";
import type { CredentialGuard } from "../../inventory/credentials/credential-guard.ts";
import { recordRead } from "../../inventory/running/record-read.ts";
import type { ServerContext } from "../../inventory/server-context.ts";

/** A ciphertext is found by key and fingerprint, whatever its YANG type. */
const SEALED = { kind: "sealed", type: "string" } as const;

type LoginService = Pick<ServerClient, "askLogin" | "reportLogin">;

export function loginService(credentials: CredentialGuard): LoginService {
  return {
    askLogin: (attempt) => credentials.ask(attempt),
    reportLogin: (attempt, result) => {
      credentials.report(attempt, result);
      return Promise.resolve();
    },
  };
}

/** `fail` translates every error. */
export function workerService(context: ServerContext, fail?: (error: unknown) => never): ServerClient {
  const { store, credentials } = context;
  const { documents, sealedDocuments, transactions } = store;
  /** The transaction journal may be older than the devices. */
  const unlessLost = async <T>(call: () => Promise<T>): Promise<T> => {
    store.losses.requireNone();
    return call();
  };
  return {
    ...loginService(credentials),
    getDocument: (digest) => documents.getText(digest).catch(fail),
    putDocuments: (contents) => documents.putAll(contents).catch(fail),
    claim: ({ transaction, device }) => unlessLost(() => transactions.claim(transaction, device)).catch(fail),
    fence: (question) => unlessLost(() => askFence(store, question)).catch(fail),
    saveRefusal: (question) => saveRefusal(context, question).catch(fail),
    announceSave: (lock) => unlessLost(() => recordSaveIntent(store, lock)).catch(fail),
    holdsLock: (lock) => unlessLost(() => holdsLock(store, lock)).catch(fail),
    report: (claim, facts) => reportFacts(store, claim, facts).catch(fail),
    recordBehaviour: (device, learned) => recordBehaviour(store, device, learned).catch(fail),
    recordRead: (report) => {
      recordRead(context, report);
      return Promise.resolve();
    },
    recordTrace: (session) => {
      context.traces.add(session);
      return Promise.resolve();
    },
    concurrentChanges: ({ device, revision }) => concurrentChanges(context, device, revision).catch(fail),
    putCiphertext: (name, ciphertext) => sealedDocuments.put({ ...name, ...SEALED }, ciphertext).catch(fail),
    getCiphertext: (name) => sealedDocuments.get({ ...name, ...SEALED }).catch(fail),
  };
}

/** A replaced leader has outdated locks, and must not answer. */
async function holdsLock(store: GraphStore, { device, token }: DeviceLock): Promise<boolean> {
  await store.claim.confirm();
  return store.locks.holds(token, `device/${device}`);
}

/** Activities retry a failure of the store in the same way, whether or not it came over HTTP. */
export function inProcessClient(context: ServerContext): ServerClient {
  return workerService(context, (error) => {
    throw new ServerError(`the Tenure server failed: ${errorMessage(error)}`, errorAnswer(error)?.status, error);
  });
}
