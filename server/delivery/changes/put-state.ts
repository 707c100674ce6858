/** The present state of a put, read from the store at the revision at which its documents were read. */
import type { UnreadDevice } from "../../../contract/planned-devices.ts";
import { canonicalText } from "../../../graph/documents/typed-documents.ts";
import type { ScopedRole } from "../../../model/scoped-roles.ts";
import { breathe } from "../../../runtime/in-turns.ts";
import type { PresentState } from "../../../services/put/present-state.ts";
import { earlierLinks } from "../../inventory/dialects/translate.ts";
import { type CompileContext, accessFinder, schemasFor } from "../../inventory/compile-context.ts";
import type { DocumentTerms } from "./newer-puts/comparison.ts";
import { definitionReader } from "../../intent/changes/put-definitions.ts";
import type { PutDocuments } from "./put-documents.ts";
import { poolSources } from "./put-pools.ts";
import { targetFinder } from "../../intent/changes/put-targets.ts";
import { providerConfigs } from "../../intent/changes/provider-configs.ts";
import { includableServices } from "./resources/retry-options.ts";
import { revertFinder } from "./reverted-puts.ts";

export interface PutTerms extends DocumentTerms, Pick<PresentState, "driftOf"> {
  /** The submitter's roles, if they are limited to selectors. */
  readonly roles?: readonly ScopedRole[] | undefined;
  /** Devices that could not be read, and so get no repair. */
  readonly unread?: readonly UnreadDevice[] | undefined;
  /** Called whenever the put may pause. */
  readonly throwIfCancelled?: () => void;
}

export function presentState(context: CompileContext, documents: PutDocuments, terms: PutTerms): PresentState {
  const { store, records } = documents;
  return {
    devices: records,
    desired: store,
    readDefinition: definitionReader(store),
    providerConfigs: () => providerConfigs(store),
    schemasOf: (state) => schemasFor(context, state),
    targetsIn: async (state) => targetFinder(context, records, state, await schemasFor(context, state)),
    pools: (users) => poolSources(context, store, users),
    // A document without a file cannot repeat a put that was reverted.
    ...(documents.submission.isUnfiled !== true && {
      history: {
        revertOf: revertFinder(documents),
        linksAt: (service, revision) => earlierLinks(context, service, revision),
      },
    }),
    accessOf: accessFinder(context, records),
    driftOf: terms.driftOf,
    mayRetry: (waiting) => includableServices(context.store, waiting, terms.roles),
    canonicalText: (json) => canonicalText(json as object),
    breathe: () => {
      terms.throwIfCancelled?.();
      return breathe();
    },
  };
}
