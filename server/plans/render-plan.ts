/** A stored plan as protocol requests, and the running configuration that it is based on. */
import type { DeviceRequests } from "../../contract/api/plans/views.ts";
import { treeOfContent } from "../../graph/documents/content-trees.ts";
import { must, readObservation } from "../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../graph/store.ts";
import { operationsFromDocuments } from "../../plan/documents/operation-json.ts";
import type { PlanSection } from "../../plan/documents/plan-document.ts";
import { PROTOCOL_FORMS, writeInProtocol, writeUndo } from "../../plan/render/protocol-form.ts";
import type { RequestContext } from "../request-context.ts";
import { badRequest, notFound } from "../request-error.ts";
import { findPlan } from "./find-plan.ts";
import { readHeader, readSection } from "./plan-document.ts";

const FORMS = [...PROTOCOL_FORMS, "undo"] as const;

export async function renderPlan(
  { store, schemas }: RequestContext,
  plan: string,
  protocol: string,
): Promise<readonly DeviceRequests[]> {
  const view = await findPlan(store, plan);
  const form = FORMS.find((each) => each === protocol);
  if (form === undefined)
    throw notFound("unknown-form", `unknown format ${protocol}; expected one of ${FORMS.join(", ")}`);
  const { scope, sections } = await readHeader(store, view.plan.digest);
  if (scope.kind === "host")
    throw badRequest(`plan ${plan} exports a goal file for host ${scope.host} and has no protocol request`);
  return Promise.all(
    Object.entries(sections).map(async ([name, digest]) => {
      const section = await readSection(store, digest);
      const schema = await schemas.get(section.moduleSet);
      const planned = {
        observed: treeOfContent(schema, await observedContent(store, section)),
        operations: must("plan section", operationsFromDocuments(schema, section.operations)),
        patchId: `${plan}/${name}`,
        target: name,
        written: section.cli?.written,
        writesSetup: true,
      };
      const written = form === "undo" ? writeUndo(planned) : writeInProtocol(form, planned);
      return written.kind === "ok"
        ? { name, ...written.value, problems: [] }
        : { name, requests: [], wholeLists: [], problems: written.diagnostics };
    }),
  );
}

export async function plannedObservation(store: GraphStore, plan: string, device: string): Promise<string> {
  const { sections } = await readHeader(store, (await findPlan(store, plan)).plan.digest);
  const digest = sections[device];
  if (digest === undefined) throw notFound("unknown-device", `plan ${plan} does not include device ${device}`);
  return observedContent(store, await readSection(store, digest));
}

async function observedContent(store: GraphStore, section: PlanSection): Promise<string> {
  const read = (document: string) => store.documents.getText(document);
  return read((await readObservation(read, section.observation)).content);
}
