/**
 * Submits and compiles an edit of ports. The submission holds the request and no file, so each new plan of the change
 * splits the documents as they are then. Two changes can thus wait for the same window although their ports share a document.
 */
import type { StartedSubmission } from "../../../contract/api/common.ts";
import type { PortEditRequest } from "../../../contract/api/ports/routes.ts";
import type { StoredPortEdit, SubmissionDocument } from "../../../contract/documents.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { breathe } from "../../../runtime/in-turns.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import { type UnfiledService, mainOrigin } from "../../../services/documents/origins.ts";
import { outputReason } from "../../../services/inputs/outdated.ts";
import { type PortPut, editPorts } from "../../../services/ports/edit-ports.ts";
import { editTitle } from "../../../services/ports/port-changes.ts";
import { compilePut } from "../../../services/put/put.ts";
import { RefusedError } from "../../base/refused-error.ts";
import { storeSubmission } from "../../base/stored/stored-submission.ts";
import { desiredPorts, portDevice } from "../../intent/ports/desired-ports.ts";
import { exportedInstanceText } from "../../intent/services/lifecycle/export-services.ts";
import { readPresentInputs } from "../../intent/services/lifecycle/outdated-services.ts";
import { type CompiledSubmission, orRefuse, refusal } from "../../inventory/compile-context.ts";
import { desiredNow } from "../../inventory/devices/current-desired.ts";
import { findDevice } from "../../inventory/devices/find-device.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { type ExpectDiagnosticCode, type PutDocuments, readDocuments } from "./put-documents.ts";
import { type PutTerms, presentState } from "./put-state.ts";
import { finishPut } from "./put.ts";
import { type ChangeContext, startChange } from "./start-change.ts";

export async function submitPortEdit(
  context: ChangeContext,
  device: string,
  { ports, changes, ...change }: PortEditRequest,
  actor: string,
): Promise<StartedSubmission> {
  const { id, name } = await findDevice(context.store, device);
  const portEdit = { device: id, ports, changes };
  const document = await storeSubmission(context, { format: "tenure-submission/1", files: [], portEdit });
  const names = ports.map((port) => port.name);
  const label =
    change.title === undefined && ({ title: editTitle(name, names, changes), isTitleDerived: true } as const);
  return startChange(context, { kind: "put", document }, { change: { ...change, ...label }, actor });
}

export async function compilePortEdit(
  context: ServerContext,
  { device: id, ports, changes }: StoredPortEdit,
  terms: PutTerms,
): Promise<CompiledSubmission> {
  const { store } = context;
  const record = await context.device(id);
  const now = await desiredNow(store);
  const present = await readPresentInputs(store, now);
  const services = new Map((await now.services()).map((each) => [each.name, each]));
  await refuseChangedPorts(context, record, ports);
  const device = await portDevice(context, record);
  if (device === undefined) throw new RefusedError(`${record.name} is not imported`, []);
  const digests = new Map<string, string>();
  const result = await editPorts(
    { ports: ports.map(({ name }) => name), changes },
    {
      ...device,
      services,
      breathe,
      outdated: (service) => outputReason(service, present)?.message,
      drifted: async () => (await terms.driftOf?.(id))?.services ?? new Set(),
      async storedText(service) {
        const text = await exportedInstanceText(store, service, present);
        digests.set(service.name, digestOf(text));
        return text;
      },
      async compile(put) {
        const names = [...digests.keys(), ...put.added.keys()];
        const submission: SubmissionDocument = {
          format: "tenure-submission/1",
          files: put.files,
          repair: put.repair.length > 0 && put.repair,
          expect: names.map((service) => ({ service, digest: digests.get(service) })),
          isUnfiled: true,
          unfiled: unfiledServices(put, services, id),
        };
        const documents = await readDocuments(context, submission, terms);
        return compilePut(documents, presentState(context, documents, terms));
      },
    },
  );
  const put = orRefuse(result);
  return finishPut(put.compiled.context.request as PutDocuments, put);
}

async function refuseChangedPorts(
  context: ServerContext,
  record: DeviceRecord,
  ports: StoredPortEdit["ports"],
): Promise<void> {
  const digests = new Map((await desiredPorts(context, record)).ports.map(({ name, digest }) => [name, digest]));
  const changed = ports.filter(({ name, expect }) => expect !== undefined && expect !== digests.get(name));
  const errors = changed.map(
    ({ name }): Diagnostic<ExpectDiagnosticCode> => ({
      code: "service-changed",
      severity: "error",
      message: `${name} or its service was changed after this edit was started`,
      places: [],
      remedy: "look at the port's present values, and repeat the edit",
    }),
  );
  if (errors.length > 0) throw refusal(errors);
}

/** A copy belongs to the directory of its source. A first document belongs to the one with most services on the device. */
function unfiledServices(
  { added }: PortPut,
  services: ReadonlyMap<string, ServiceState>,
  device: string,
): readonly UnfiledService[] {
  const main = mainOrigin([...services.values()], [device]);
  return [...added].map(([name, splitFrom]) => {
    const origin = splitFrom === undefined ? main : services.get(splitFrom)?.details?.origin;
    return { name, origin, splitFrom };
  });
}
