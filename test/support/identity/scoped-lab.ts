/** Two sites, `ams` and `fra`, each with a device, a service, a watch and a waiting plan; and users scoped to `ams`. */
import type { ChangeServiceInput } from "../../../contract/workflows.ts";
import type { TestApiOptions } from "../api-server.ts";
import { WatchRegistry } from "../../../server/operations/devices/watch/watch-registry.ts";
import type { WatchService } from "../../../server/operations/devices/watch/watch-service.ts";
import { putModuleSet, putPlan } from "../api-lab.ts";
import { ServiceLab } from "../service-lab.ts";
import { openApiWithUsers } from "./api-with-users.ts";

export const mtuDefinition = (version: string): string => `kind: definition
name: mtu
version: "${version}"
parameters: {type: object, properties: {port: {type: string}, mtu: {type: integer}}}
rules:
  - path: /lab:ports/port[name='\${params.port}']/mtu
    value: \${params.mtu}
`;

export const scopedService = (name: string, targets: string, mtu = 9000): string => `kind: service
name: ${name}
definition: mtu
parameters: {port: ${name}, mtu: ${String(mtu)}}
targets: [${targets}]
`;

export type ScopedLab = Awaited<ReturnType<typeof openScopedLab>>;

export async function openScopedLab(auth: object = {}, options: TestApiOptions = {}) {
  // The registry needs the store, which the API opens.
  const watches = {} as { registry: WatchRegistry };
  const api = await openApiWithUsers(auth, { watches: watches as WatchService, ...options });
  const { store, temporal } = api;
  const noSchedules = { put: () => Promise.resolve(), remove: () => Promise.resolve() };
  watches.registry = new WatchRegistry(store.paths.driftWatches, store.claim.files, noSchedules as never);
  const services = new ServiceLab(store);
  for (const site of ["ams", "fra"]) await services.add(`${site}1`, { labels: { site } });
  const imported = await store.currentRevision();
  await services.record(mtuDefinition("1"));
  for (const site of ["ams", "fra"]) {
    await services.record(scopedService(site, `${site}1`));
    const device = { id: `d-${site}1`, name: `${site}1` };
    await putPlan(store, { id: `p-${site}aaaaa`, device, moduleSet: await putModuleSet(store), state: "waiting" });
    await api.as("operator", "POST /v1/drift-watches", { name: site, devices: [`site=${site}`] });
  }
  await services.record(mtuDefinition("2"));
  for (const role of ["operator", "approver"]) {
    const name = `ams-${role}`;
    await api.post("/v1/users", { name, roles: ["viewer"], scopedRoles: [{ role, selector: "site=ams" }] });
    api.tokens[name] = (await api.post<{ token: string }>("/v1/tokens", { user: name })).body.token;
  }
  const start = temporal.start.bind(temporal);
  // A handler that waits for its workflow gets a reply.
  temporal.start = async (request) => {
    const started = await start(request);
    temporal.states.set(request.id, { kind: "completed", result: { kind: "saved", device: "d-ams1" } } as never);
    return started;
  };

  /** Sends a request, and compiles the change that it starts. A refusal of its scope there counts as 403. */
  async function attempt(caller: string, endpoint: string, body?: object) {
    temporal.started.length = 0;
    temporal.updates.length = 0;
    const state = async () => JSON.stringify([await store.devices(), await store.services(), watches.registry.watches]);
    const before = await state();
    const reply = await api.as(caller, endpoint, body);
    const effects = [
      ...temporal.started.map(({ workflow }) => workflow).filter((name) => name !== "changeService"),
      ...temporal.updates.map(({ name }) => name),
      ...((await state()) === before ? [] : ["state"]),
    ];
    const input = temporal.started.find(({ workflow }) => workflow === "changeService")?.input as
      | ChangeServiceInput
      | undefined;
    try {
      if (input !== undefined) await services.submit(input.submission, input);
      return { status: reply.status, message: String(reply.body.message), effects };
    } catch (error) {
      const { message } = error as Error;
      return { status: message.includes("out of scope") ? 403 : 400, message, effects };
    }
  }
  return { api, services, imported, attempt };
}
