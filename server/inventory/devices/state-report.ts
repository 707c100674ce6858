/** Joins the state that devices reported with the resources that services declare. */
import type { DeviceStateView, ResourceStatusView, StateReport } from "../../../contract/api/devices/run-results.ts";
import type { ReadStateResult, StateDocument, StateQuery } from "../../../contract/workflows/state.ts";
import { loadList } from "../../../graph/documents/stored-list.ts";
import { readFormat } from "../../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { compareNames } from "../../../plan/review/device-ranges.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import { type MonitoredResource, monitoredResources } from "../../../analysis/health/assign-checks.ts";
import { reportedIds, subjectId } from "../../../analysis/health/device-state.ts";

export async function stateReport(store: GraphStore, { query, outcomes }: ReadStateResult): Promise<StateReport> {
  const services = query.path === undefined ? await store.services() : [];
  const devices: DeviceStateView[] = [];
  for (const outcome of await loadList(store, outcomes)) {
    const { device } = outcome;
    const name = (await store.device(device))?.name ?? device;
    // The tables of a snapshot have a route of their own.
    if (outcome.kind === "failed" || query.tables === true) {
      const error = outcome.kind === "failed" ? { code: outcome.code, message: outcome.message } : undefined;
      devices.push({ device, name, error, resources: [], unsupported: [], values: [], unreadable: [] });
      continue;
    }
    const state = await readFormat<StateDocument>(
      (each) => store.documents.getText(each),
      outcome.state,
      "tenure-state/1",
    );
    const { unsupported, values, unreadable } = state;
    const resources = joined(state, services, device).filter((each) => isAsked(query, each));
    devices.push({ device, name, resources, unsupported, values, unreadable });
  }
  return { devices: devices.sort((a, b) => compareNames(a.name, b.name)) };
}

function joined(
  state: StateDocument,
  services: readonly ServiceState[],
  device: string,
): readonly ResourceStatusView[] {
  const keyOf = (each: Omit<MonitoredResource, "enabled">): string => `${each.kind} ${subjectId(each)}`;
  const views = new Map<string, ResourceStatusView>(
    state.resources.map((each) => [keyOf(each), { ...each, services: [] }]),
  );
  for (const service of services) {
    for (const { enabled, ...resource } of monitoredResources(service, device)) {
      const unreported = state.unsupported.includes(resource.kind) ? "unknown" : "missing";
      const key =
        reportedIds(resource.kind, subjectId(resource), state.defaultVrf)
          .map((id) => `${resource.kind} ${id}`)
          .find((each) => views.has(each)) ?? keyOf(resource);
      const view = views.get(key) ?? { ...resource, up: false, state: unreported, services: [] };
      const expected = enabled ? (view.expected ?? "up") : "down";
      views.set(key, { ...view, services: [...view.services, service.name], expected });
    }
  }
  return [...views].sort(([a], [b]) => compareNames(a, b)).map(([, view]) => view);
}

function isAsked({ kind, service }: StateQuery, view: ResourceStatusView): boolean {
  return view.kind === (kind ?? view.kind) && (service === undefined || view.services.includes(service));
}
