/** The server's side of `ServerClient`, called directly by a device worker in the same process. */
import { errorAnswer } from "../../server/request-error.ts";
import { recordLesson } from "../../server/devices/behaviour/stored-behaviour.ts";
import type { GraphStore } from "../../graph/store.ts";
import { askFence, reportFacts } from "../../server/transactions/fence.ts";
import { errorMessage } from "../../runtime/error-message.ts";
import { type ServerClient, OwnerError } from "../../runtime/api/server-client.ts";

const SEALED = { kind: "sealed", type: "string" } as const;

export function localOwner(store: GraphStore): ServerClient {
  const { documents, sealedDocuments, transactions } = store;
  return {
    getDocument: (digest) => documents.getText(digest).catch(fail),
    putDocuments: (contents) => documents.putAll(contents).catch(fail),
    claim: ({ transaction, device }) => transactions.claim(transaction, device).catch(fail),
    fence: (question) => askFence(store, question).catch(fail),
    report: (claim, facts) => reportFacts(store, claim, facts).catch(fail),
    teach: (device, lesson) => recordLesson(store, device, lesson).catch(fail),
    putCiphertext: (name, ciphertext) => sealedDocuments.put({ ...name, ...SEALED }, ciphertext).catch(fail),
    getCiphertext: (name) => sealedDocuments.get({ ...name, ...SEALED }).catch(fail),
  };
}

/** Activities retry a failure of the store in the same way, whether or not it came over HTTP. */
function fail(error: unknown): never {
  throw new OwnerError(`the Tenure server failed: ${errorMessage(error)}`, errorAnswer(error)?.status, error);
}
