/** `service export`: stored documents as files. */
import type { ServiceExport } from "../../../../contract/api/services/views.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { compareText } from "../../../../model/compare-text.ts";
import type { DefinitionWrite, ServiceState } from "../../../../services/desired-state.ts";
import type { PresentInputs } from "../../../../services/inputs/outdated.ts";
import { type VersionFields, documentYaml, isResource } from "../../../../services/inputs/stored-text.ts";
import { CONFIG_PREFIX } from "../../../../services/resources/resource-documents.ts";
import { desiredNow } from "../../../inventory/devices/current-desired.ts";
import { storedDefinition } from "../definitions.ts";
import { findServices } from "../service-views.ts";
import { outdatedServices, readPresentInputs } from "./outdated-services.ts";
import { storedInstanceText, storedJson } from "./stored-instance.ts";
import type { CacheContext } from "../../../base/caches.ts";

/** A put reads one document of a name and skips hidden directories. */
const EARLIER = ".earlier";
const FOLDERS: Readonly<Record<string, string>> = { config: "provider-configs", pool: "pools" };

/** Without names: every instance and every stored document. */
export async function exportServices(
  context: CacheContext,
  names: readonly string[] | undefined,
): Promise<ServiceExport> {
  const { store } = context;
  const now = await desiredNow(store);
  const present = await readPresentInputs(store, now);
  const services = await findServices(now, names);
  const files: ServiceExport["files"][number][] = [];
  for (const service of services)
    files.push({ path: `services/${service.name}.yaml`, text: await exportedInstanceText(store, service, present) });
  const used = services.flatMap((service) => usedDocuments(service, present));
  for (const each of await withNested(store, [...used, ...(names ? [] : present.definitions.values())], present))
    files.push({ path: pathOf(each, present), text: documentYaml(await storedJson(store.documents, each.document)) });
  // The file of an instance that is only behind a newer version names its own.
  const outdated = [...(await outdatedServices(context, services))].filter(([, reasons]) =>
    reasons.some(({ kind, version }) => kind !== "definition" || version === undefined),
  );
  return { files: files.sort((a, b) => compareText(a.path, b.path)), outdated: outdated.map(([name]) => name) };
}

export function exportedInstanceText(
  store: GraphStore,
  service: ServiceState,
  present: PresentInputs,
): Promise<string> {
  return storedInstanceText(store, service, { inventory: present.inventory, ...exportedVersion(service, present) });
}

function exportedVersion({ definition, details }: ServiceState, { definitions }: PresentInputs): VersionFields {
  const { name, version } = definition;
  if (details?.inputs?.pinned === true) return { version };
  if (definitions.get(name)?.version === version) return {};
  return details?.inputs === undefined ? { version } : { version, pinned: false };
}

function usedDocuments(service: ServiceState, { definitions }: PresentInputs): readonly DefinitionWrite[] {
  const { definition, details } = service;
  // An older release did not record the vendor documents of resources.
  const recorded =
    details?.inputs === undefined && details?.resources !== undefined
      ? [...definitions.values()].filter(({ name }) => name.startsWith(CONFIG_PREFIX))
      : (details?.documents ?? []);
  const used = isResource(service) ? recorded : [definition, ...recorded];
  // Only definitions can be used in an earlier version.
  return used.flatMap((each) => [...(each.name.includes(".") ? [] : [each]), definitions.get(each.name) ?? []].flat());
}

/** Each document once, with the newest version of all that the definitions nest. */
export async function withNested(
  store: GraphStore,
  documents: readonly DefinitionWrite[],
  { definitions }: PresentInputs,
): Promise<readonly DefinitionWrite[]> {
  const found = new Map(documents.map((each) => [each.document, each]));
  for (const { name, document } of found.values()) {
    const { nested = [] } = storedDefinition(await store.documents.getText(document), name);
    for (const each of nested.flatMap(({ definition }) => definitions.get(definition.name) ?? []))
      found.set(each.document, each);
  }
  return [...found.values()];
}

/** A version is free text, so only its harmless characters get into a file name. */
function pathOf({ name, version, document }: DefinitionWrite, { definitions }: PresentInputs): string {
  if (definitions.get(name)?.document !== document)
    return `${EARLIER}/${name}-${version.replaceAll(/[^\w.-]/gu, "_")}-${document.slice(-8)}.yaml`;
  const [prefix = "", rest] = name.split(".");
  return rest === undefined ? `definitions/${name}.yaml` : `${FOLDERS[prefix] ?? prefix}/${rest}.yaml`;
}
