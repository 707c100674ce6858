/** The edit of ports on a lab, without a server. */
import { KINDS } from "../../../resources/families.ts";
import type { Result } from "../../../model/diagnostic.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import { readSubmission } from "../../../services/documents/documents.ts";
import { Inventory } from "../../../services/inputs/inventory.ts";
import { resourceYaml } from "../../../services/inputs/stored-text.ts";
import { editPorts } from "../../../services/ports/edit-ports.ts";
import type { PortChanges } from "../../../services/ports/port-changes.ts";
import { type Port, desiredSource, readPorts } from "../../../services/ports/read-ports.ts";
import { presentInMemory } from "../../../services/put/memory/present-in-memory.ts";
import { requestInMemory } from "../../../services/put/memory/request-in-memory.ts";
import { type ProposedPut, compilePut } from "../../../services/put/put.ts";
import type { DiscoveryTarget } from "../../../services/discovery/trials.ts";
import type { ResourceLab } from "../resources/lab.ts";
import { valueOf } from "../results.ts";

function targetOf(lab: ResourceLab): DiscoveryTarget {
  const services = [...lab.state.services.values()].map(({ name, details, definition }) => ({
    name,
    resources: details?.resources?.[0]?.resources ?? [],
    isResource: KINDS.has(definition.name),
  }));
  return { ...lab.discoveryTarget, services };
}

export function storedText(service: ServiceState): string {
  return resourceYaml(service, JSON.parse(service.definition.document), new Inventory([{ id: "r1", name: "r1" }]));
}

export function portsOf(lab: ResourceLab): readonly Port[] {
  return readPorts(desiredSource({ target: targetOf(lab) }));
}

function proposeEdit(lab: ResourceLab, ports: readonly string[], changes: PortChanges): Promise<Result<ProposedPut>> {
  const target = targetOf(lab);
  const present = presentInMemory(lab.state, [target]);
  return editPorts(
    { ports, changes },
    {
      target,
      services: lab.state.services,
      storedText: (service) => Promise.resolve(storedText(service)),
      outdated: () => undefined,
      drifted: () => Promise.resolve(new Set()),
      breathe: () => Promise.resolve(),
      compile: async ({ files, repair }) => {
        const read = readSubmission(files);
        const request = read.kind === "ok" ? await requestInMemory(read.value, present, { repair }) : read;
        return request.kind === "ok" ? compilePut(request.value, present) : request;
      },
    },
  );
}

export async function editInMemory(lab: ResourceLab, ports: readonly string[], changes: PortChanges): Promise<void> {
  lab.accept(valueOf(await proposeEdit(lab, ports, changes)).proposal);
}

export async function editRefusal(lab: ResourceLab, ports: readonly string[], changes: PortChanges): Promise<string> {
  const result = await proposeEdit(lab, ports, changes);
  return result.kind === "ok" ? "accepted" : result.diagnostics.map(({ message }) => message).join("\n");
}
