/** The documents of the existing services of a device, prepared for a put on an empty one. */
import { getOrCreate } from "../../model/grouped.ts";
import type { PreparedInstance } from "../compile/prepare-instances.ts";
import type { ServiceState } from "../desired-state.ts";
import { readStoredDefinition } from "../documents/stored-definition.ts";
import type { PresentState } from "../put/present-state.ts";
import { previousDocument } from "../put/previous-document.ts";
import type { DiscoveryTarget, ProofOptions, Trial } from "./trials.ts";

/** Gives the text of a stored document by its digest. */
type TextReader = (document: string) => Promise<string>;

/** Serves all devices at one revision. */
export class StoredDocuments {
  readonly #services: ReadonlyMap<string, ServiceState>;
  readonly #readText: TextReader;
  /** Those with several targets. */
  readonly #shared = new Map<ServiceState, Promise<PreparedInstance | undefined>>();

  constructor(services: readonly ServiceState[], readText: TextReader) {
    this.#services = new Map(services.map((each) => [each.name, each]));
    this.#readText = readText;
  }

  /** Without the services that cannot be compiled here: those with pool values, or whose document is no longer valid. */
  async trialsOn({ device, services }: DiscoveryTarget, { breathe }: ProofOptions): Promise<readonly Trial[]> {
    const trials: Trial[] = [];
    for (const { name } of services) {
      await breathe();
      const service = this.#services.get(name);
      if (service === undefined || service.details?.allocations?.length) continue;
      const prepare = (): Promise<PreparedInstance | undefined> => this.#prepare(service, device);
      const prepared = await (service.targets.length > 1 ? getOrCreate(this.#shared, service, prepare) : prepare());
      if (prepared !== undefined) trials.push(trialOn(device, prepared));
    }
    return trials;
  }

  originOf(service: string): string | undefined {
    return this.#services.get(service)?.details?.origin;
  }

  /** Its definitions are read under its own name, so that an error in them is traced to the service. */
  #prepare(service: ServiceState, device: string): Promise<PreparedInstance | undefined> {
    const readDefinition: PresentState["readDefinition"] = async (document, name) => {
      const text = withNewSecrets(await this.#readText(document));
      const read = readStoredDefinition(text, name, sourceOf(service.name));
      if (read.kind === "error") throw new InvalidDefinition();
      return read.value;
    };
    const renewed = { ...service, parameters: withNewSecrets(service.parameters) };
    return previousDocument({ readDefinition, devices: [] }, renewed, [device]).catch(unlessInvalid);
  }
}

class InvalidDefinition extends Error {}

function unlessInvalid(error: unknown): undefined {
  if (!(error instanceof InvalidDefinition)) throw error;
}

/** An empty device has no secret to keep, so each gets a reference, which is never resolved. `json` is canonical. */
function withNewSecrets(json: string): string {
  return json.replaceAll('"secretRef":"existing"', '"secretRef":"env:SECRET"');
}

/** As in the positions of `previousDocument`. */
function sourceOf(service: string): string {
  return `service ${service}`;
}

function trialOn(device: string, prepared: PreparedInstance): Trial {
  const { instance, definition } = prepared;
  const { name } = instance;
  const targets = instance.targets.map((each) => ({ ...each, name: device }));
  return {
    name,
    source: sourceOf(name),
    candidate: { kind: definition.name, name, head: "", body: "", nodes: [] },
    // A nested definition may name any of the service's targets.
    prepared: { ...prepared, instance: { ...instance, targets }, allTargets: ["*"] },
  };
}
