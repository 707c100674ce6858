/** A stored plan as protocol requests, and the running configuration that it is based on. */
import type { DeviceRequests } from "../../../contract/api/plans/views.ts";
import { treeOfContent } from "../../../graph/documents/content-trees.ts";
import { readKnowledge } from "../../../graph/documents/device-knowledge.ts";
import { must, readObservation } from "../../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import { operationsFromDocuments } from "../../../plan/documents/operation-json.ts";
import type { PlanSection } from "../../../plan/documents/plan-document.ts";
import { PROTOCOL_FORMS, writeInProtocol, writeUndo } from "../../../plan/render/protocol-form.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { badRequest, notFound } from "../../base/request-error.ts";
import { findPlan } from "./find-plan.ts";
import { readHeader, readSection } from "../../base/stored/plan-document.ts";
import { setSyntaxOf } from "../../../codec/set-text/syntax.ts";
import { groupBy } from "../../../model/grouped.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import type { DeviceLines } from "../../../plan/review/plan-markdown.ts";
import { breathe } from "../../../runtime/in-turns.ts";
import { findDevice } from "../../inventory/devices/find-device.ts";
import { parseSectionDocument } from "../../../plan/documents/read-document.ts";
import type { ProcedureTerms } from "../../../plan/documents/procedure-terms.ts";
import { stepText } from "../../../plan/procedure/steps.ts";

const FORMS = [...PROTOCOL_FORMS, "undo"] as const;

type Form = (typeof FORMS)[number];
type Sources = Pick<RequestContext, "store" | "schemas" | "read">;

/** Each one costs reading a whole configuration. */
const MAX_DEVICES_WITH_LINES = 100;

export async function renderPlan(
  context: RequestContext,
  plan: string,
  protocol: string,
): Promise<readonly DeviceRequests[]> {
  const { store } = context;
  const view = await findPlan(store, plan);
  const form = FORMS.find((each) => each === protocol);
  if (form === undefined)
    throw notFound("unknown-form", `unknown format ${protocol}; expected one of ${FORMS.join(", ")}`);
  const { scope, sections, procedure } = await readHeader(store, view.plan.digest);
  if (scope.kind === "host")
    throw badRequest(`plan ${plan} exports a goal file for host ${scope.host} and has no protocol request`);
  if (procedure !== undefined) return renderSteps(context, procedure, form, plan);
  return Promise.all(
    Object.values(sections).map(async (digest) => renderSection(context, await readSection(store, digest), form, plan)),
  );
}

/** Each is named by its step and device. */
async function renderSteps(
  context: Sources,
  { rounds }: ProcedureTerms,
  form: Form,
  plan: string,
): Promise<readonly DeviceRequests[]> {
  const rendered: DeviceRequests[] = [];
  for (const [index, step] of rounds.flatMap(({ steps }) => [...steps.entries()])) {
    if (step.kind !== "change") continue;
    for (const digest of Object.values((await readHeader(context.store, step.plan)).sections)) {
      const requests = await renderSection(context, await readSection(context.store, digest), form, plan);
      rendered.push({ ...requests, name: stepText(index, step, requests.name) });
    }
  }
  return rendered;
}

/** The commands that would correct the drift that a check found. */
export async function renderDrift(context: RequestContext, device: string, digest: string): Promise<DeviceRequests> {
  const record = await findDevice(context.store, device);
  const { id, name } = record;
  const section = parseSectionDocument(await context.store.documents.getText(digest), {
    expected: digest,
    actual: digest,
  });
  if (section.kind === "error" || section.value.device !== id)
    throw notFound("unknown-document", `${digest} is not the section of a drift check of ${name}`);
  return renderSection(context, section.value, "cli", "drift", context.profileOf(record));
}

/** The `set` and `delete` lines of a plan's Junos and SR Linux devices. Devices with the same lines share them. */
export async function plannedSetLines(context: Sources, header: string): Promise<readonly DeviceLines[]> {
  const sections = Object.values((await readHeader(context.store, header)).sections);
  const devices: DeviceRequests[] = [];
  for (const digest of sections.length > MAX_DEVICES_WITH_LINES ? [] : sections) {
    const section = await readSection(context.store, digest);
    if (section.operations.length > 0 && setSyntaxOf(await context.schemas.get(section.moduleSet)) !== undefined)
      devices.push(await renderSection(context, section, "cli", header));
    await breathe();
  }
  return groupBy(devices, ({ requests }) => requests.join("")).map((alike) => ({
    title: deviceRanges(alike.map(({ name }) => name)),
    lines: alike[0].requests.map((line) => line.slice(0, -1)),
  }));
}

async function renderSection(
  { store, schemas, read }: Sources,
  section: PlanSection,
  form: Form,
  plan: string,
  profile?: DeviceProfile,
): Promise<DeviceRequests> {
  const { name } = section;
  const schema = await schemas.get(section.moduleSet);
  const knowledge = form === "netconf" ? await readKnowledge(read, section.profile) : undefined;
  const planned = {
    observed: treeOfContent(schema, await observedContent(store, section)),
    operations: must("plan section", operationsFromDocuments(schema, section.operations)),
    patchId: `${plan}/${name}`,
    target: name,
    written: section.cli?.written,
    writesSetup: true,
    insertAttributes: knowledge?.profile.insertAttributes,
    profile,
  };
  const written = form === "undo" ? writeUndo(planned) : writeInProtocol(form, planned);
  return written.kind === "ok"
    ? { name, ...written.value, problems: [] }
    : { name, requests: [], wholeLists: [], problems: written.diagnostics };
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
