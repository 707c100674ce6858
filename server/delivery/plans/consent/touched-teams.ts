/** Reads what a plan touches of the services that have a team, from the present desired state. */
import { readFormat } from "../../../../graph/documents/typed-documents.ts";
import { compareText } from "../../../../model/compare-text.ts";
import { grouped } from "../../../../model/grouped.ts";
import type { TouchedService } from "../../../../plan/approval/team-consent.ts";
import { type PlanSection, sectionFormat } from "../../../../plan/documents/plan-document.ts";
import type { DesiredDevice, DeviceWrites, RevisionBody } from "../../../../services/desired-state.ts";
import { subtreeShutDown } from "../../../../services/teams/shutdown.ts";
import {
  type NodeChange,
  type Teams,
  brokenServices,
  changedServices,
  teamOf,
  touchedOnDevice,
} from "../../../../services/teams/touched-services.ts";
import { type PlanParts, type ScopeContext, desiredChanges, planScope } from "../../../base/stored/plan-scope.ts";

export type ConsentContext = ScopeContext & { readonly read: (digest: string) => Promise<string> };

export interface PlanChanges extends PlanParts {
  readonly isOwnershipOnly: boolean;
}

/** For each service, a change of the service itself comes first. */
export async function touchedServices(context: ConsentContext, plan: PlanChanges): Promise<readonly TouchedService[]> {
  const { store } = context;
  const { body } = plan;
  const byNodes: TouchedService[] = [];
  for (const each of planScope(plan)) {
    const device = await store.desiredDevice(each.device);
    const teams = await teamsOf(context, device?.links.map(({ service }) => service) ?? []);
    if (device === undefined || teams.size === 0) continue;
    const schema = await context.schemaOf(device.moduleSet);
    const values = new Map(
      each.writes?.put.map(({ item }) => [
        item.path,
        item.kind === "leaf" && item.value.kind === "plain" ? item.value.text : "",
      ]),
    );
    const desired = (await desiredChanges(context, each)).map((change) => ({
      ...change,
      value: values.get(change.path),
    }));
    const changes = [...(await sectionChanges(context, each.section)), ...desired]
      .map(({ op, path, value }): NodeChange => ({ op, path, shutsDown: subtreeShutDown(schema, path, value) }))
      .concat(plan.isOwnershipOnly ? ownershipChanges(device, each.writes) : []);
    byNodes.push(...touchedOnDevice(device, changes, teams));
  }
  byNodes.sort((a, b) => compareText(a.device ?? "", b.device ?? ""));
  if (body === undefined) return byNodes;
  const { services } = await store.desiredState({ devices: [], services: body.services.map(({ name }) => name) });
  const names = new Map((await store.devices()).map(({ id, name }) => [id, name]));
  const nameOf = (id: string): string => names.get(id) ?? id;
  const examples = grouped(byNodes, ({ service }) => service);
  const changed: TouchedService[] = [];
  for (const touch of changedServices(body, services)) {
    const example = examples.get(touch.service)?.[0] ?? (await someLink(context, touch.service, body, nameOf));
    changed.push({
      ...touch,
      ...(example && { device: example.device, path: example.path, relation: example.relation }),
    });
  }
  const teams = await teamsOf(
    context,
    body.statuses.map(({ service }) => service),
  );
  return [...changed, ...byNodes, ...brokenServices(body, teams, nameOf)];
}

async function teamsOf({ store }: ConsentContext, names: readonly string[]): Promise<Teams> {
  const teams = new Map<string, string>();
  if (names.length === 0) return teams;
  const { services } = await store.desiredState({ devices: [], services: [...new Set(names)] });
  for (const [name, service] of services) {
    const team = teamOf(service);
    if (team !== undefined) teams.set(name, team);
  }
  return teams;
}

async function sectionChanges(
  { read }: ConsentContext,
  digest: string | undefined,
): Promise<readonly (NodeChange & { readonly value?: string | undefined })[]> {
  if (digest === undefined) return [];
  const { operations } = await readFormat<PlanSection>(read, digest, sectionFormat);
  return operations.flatMap(({ op, path, after, implied = [] }) => [
    { op, path, value: typeof after === "object" ? "" : after?.toString() },
    ...implied.map((gone) => ({ op: "delete" as const, path: gone.path })),
  ]);
}

function ownershipChanges({ links }: DesiredDevice, writes: DeviceWrites | undefined): readonly NodeChange[] {
  const key = ({ service, path }: { readonly service: string; readonly path: string }): string => `${service} ${path}`;
  const owned = new Set(links.filter(({ relation }) => relation === "owns").map(key));
  const taken = (writes?.putLinks ?? []).filter((link) => !owned.has(key(link)));
  return [...taken, ...(writes?.removeLinks ?? [])]
    .filter(({ relation }) => relation === "owns")
    .map(({ path }) => ({ op: "ownership", path }));
}

/** Preferably on a device that the body writes. */
async function someLink(
  { store }: ConsentContext,
  service: string,
  { devices }: RevisionBody,
  nameOf: (id: string) => string,
): Promise<Pick<TouchedService, "device" | "path" | "relation"> | undefined> {
  const written = new Set(devices.map(({ device }) => device));
  const links = (await store.linksOf(service))
    .filter(({ implied }) => !implied)
    .map(({ device, path, relation }) => ({ device: nameOf(device), path, relation, isWritten: written.has(device) }))
    .sort((a, b) => compareText(a.device, b.device) || compareText(a.path, b.path));
  return links.find(({ isWritten }) => isWritten) ?? links[0];
}
