/** The stored documents of changed instances, with the labels, variables and pool values of their last put. */
import { getOrCreate } from "../../model/grouped.ts";
import type { CompileOptions, PreparedInstance } from "../../services/compile/prepare-instances.ts";
import type { DesiredState, ServiceState } from "../../services/desired-state.ts";
import { recordedMetadata } from "../../services/inputs/input-log.ts";
import { Allocator } from "../../services/pools/allocator.ts";
import { previousResources } from "../../services/resources/previous-resources.ts";
import type { PutChoice } from "./put-choice.ts";
import type { PutDocuments } from "./put-documents.ts";
import { preparedAsStored } from "./resources/retry-waiting.ts";
import { CompileBudget } from "../../services/compile/compile-budget.ts";
import type { PreviousResource } from "../../services/instance-details.ts";
import { inTurns } from "../../runtime/in-turns.ts";

export interface PutSources {
  readonly documents: PutDocuments;
  readonly choice: PutChoice;
  readonly state: DesiredState;
  readonly options: CompileOptions;
}

export interface LastPut {
  /** Under the name that it is stored with. */
  readonly service: ServiceState;
  /** Undefined if the document no longer compiles. */
  readonly prepared: PreparedInstance | undefined;
  readonly options: CompileOptions;
}

export class LastPuts {
  readonly #sources: PutSources;
  readonly #known = new Map<string, Promise<LastPut>>();

  constructor(sources: PutSources) {
    this.#sources = sources;
  }

  /** `name` is that of the submitted instance, which may rename the service. */
  of(service: ServiceState, name: string): Promise<LastPut> {
    return getOrCreate(this.#known, name, () =>
      this.#read({ ...service, name: this.#sources.documents.renames.get(name) ?? name }),
    );
  }

  async resources(names: readonly string[]): Promise<NonNullable<CompileOptions["previous"]>> {
    const all = new Map<string, ReadonlyMap<string, readonly PreviousResource[]>>();
    for (const name of new Set(names)) {
      const stored = this.#sources.documents.stored.get(name);
      if (stored?.details?.resources === undefined) continue;
      const { service, prepared, options } = await this.of(stored, name);
      const targets = (prepared?.instance.targets ?? []).flatMap((each) => options.targetOf(each.name) ?? []);
      all.set(name, await inTurns(previousResources(service, prepared, targets)));
    }
    return all;
  }

  async #read(service: ServiceState): Promise<LastPut> {
    const { documents, state, options } = this.#sources;
    const devices = service.targets.flatMap((id) => state.devices.get(id)?.name ?? []);
    const prepared = devices.length === 0 ? undefined : await preparedAsStored(documents.store, service, devices);
    const recorded = new Map(service.details?.inputs?.metadata?.map((each) => [each.device, each]));
    // A costly stored document must not spend the budget of the one that replaces it.
    const budget = new CompileBudget();
    return {
      service,
      prepared: prepared?.kind === "ok" ? prepared.value[0] : undefined,
      options: {
        ...options,
        targetOf: (name) => {
          const target = options.targetOf(name);
          return target && { ...target, budget };
        },
        allocator: new Allocator({ pools: options.allocator?.pools ?? new Map(), services: [service] }),
        metadataOf: ({ id, metadata }) => recordedMetadata(metadata, recorded.get(id)),
      },
    };
  }
}
