/** What a form needs to create or edit a service instance. It submits an ordinary put. */
import { z } from "zod";
import type { ServiceFormQuery } from "../../../contract/api/services/requests.ts";
import type { ServiceForm } from "../../../contract/api/services/views.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import { documentKind, documentLabel } from "../../../plan/review/services/document-label.ts";
import { KINDS } from "../../../resources/families.ts";
import { NATIVE } from "../../../resources/kinds/native.ts";
import type { DefinitionWrite, ServiceState } from "../../../services/desired-state.ts";
import { isResource } from "../../../services/inputs/stored-text.ts";
import { documentsOf } from "../../../services/instance-details.ts";
import { desiredNow } from "../../inventory/devices/current-desired.ts";
import { badRequest, notFound } from "../../base/request-error.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { hiddenParameters } from "../../intent/services/hidden-parameters.ts";
import { exportedInstanceText, withNested } from "../../intent/services/lifecycle/export-services.ts";
import { readPresentInputs } from "../../intent/services/lifecycle/outdated-services.ts";
import { storedJson } from "../../intent/services/lifecycle/stored-instance.ts";
import { findService } from "../../intent/services/service-views.ts";
import { hideSecrets } from "../../../services/review/parameter-secrets.ts";
import { withoutLiterals } from "../../intent/services/hidden-literals.ts";
import { readsLiterals } from "../../delivery/scopes/literal-access.ts";
import type { RoleHolder } from "../../../model/scoped-roles.ts";

export async function serviceForm(
  context: ServerContext,
  { definition: name = "", service: serviceName }: ServiceFormQuery,
  reader: RoleHolder,
): Promise<ServiceForm> {
  const { store } = context;
  const present = await readPresentInputs(store, await desiredNow(store));
  const hidden = await hiddenParameters(context);
  const formOf = async (used: DefinitionWrite, secrets: readonly string[], isExact: boolean): Promise<ServiceForm> => {
    const json = await storedJson(store.documents, used.document);
    return definitionForm(used, isExact ? json : await withoutLiterals(context, json), secrets);
  };
  const instanceOf = async (service: ServiceState): Promise<ServiceForm["instance"]> => {
    const text = await exportedInstanceText(store, service, present);
    return { text, digest: digestOf(text), origin: service.details?.origin };
  };
  if (serviceName === undefined) {
    if (KINDS.has(name)) return kindForm(name);
    const newest = present.definitions.get(name);
    if (newest === undefined)
      throw notFound("unknown-definition", `there is no ${documentLabel(name)}`, "tenure definition list");
    if (documentKind(name) !== "definition") throw badRequest(`${documentLabel(name)} has no instances`);
    const secrets = await hidden(await withNested(store, [newest], present), []);
    return formOf(newest, secrets, await readsLiterals(store, reader));
  }
  const service = await findService(store, serviceName);
  const isExact = await readsLiterals(store, reader, service);
  if (isResource(service)) {
    const form = kindForm(service.definition.name);
    // The `native` settings of a document may hold literal secrets.
    return isExact ? { ...form, instance: await instanceOf(service) } : form;
  }
  // A put takes the newest text of the version that the instance has.
  const newest = present.definitions.get(service.definition.name);
  const used = newest?.version === service.definition.version ? newest : service.definition;
  const related = [...documentsOf(service), ...(await withNested(store, [used], present))];
  const secrets = await hidden(related, service.targets);
  const instance = await instanceOf(isExact ? service : redacted(service, secrets));
  return { ...(await formOf(used, secrets, isExact)), instance };
}

function kindForm(name: string): ServiceForm {
  const kind = KINDS.get(name);
  if (kind === undefined || name === NATIVE)
    throw badRequest(`a ${name} document has no form; edit its file, or load configuration lines`);
  const schema = z.toJSONSchema(kind.schema, { io: "input", unrepresentable: "any" });
  return { definition: { name, version: "1" }, schema, secretParameters: [] };
}

function redacted(service: ServiceState, names: readonly string[]): ServiceState {
  return { ...service, parameters: JSON.stringify(hideSecrets(JSON.parse(service.parameters), names).parameters) };
}

function definitionForm(
  { name, version }: DefinitionWrite,
  json: unknown,
  secretParameters: readonly string[],
): ServiceForm {
  const { description, parameters = { type: "object" } } = json as Readonly<Record<string, unknown>>;
  return {
    definition: { name, version, description: typeof description === "string" ? description : undefined },
    schema: parameters,
    secretParameters,
  };
}
