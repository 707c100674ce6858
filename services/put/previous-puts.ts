/** The previous documents of one put, each read once, with the labels, variables and pool values that they had. */
import { getOrCreate } from "../../model/grouped.ts";
import { withPauses } from "../../model/steps.ts";
import { CompileBudget } from "../compile/compile-budget.ts";
import type { CompileOptions, PreparedInstance } from "../compile/prepare-instances.ts";
import type { DesiredState, ServiceState } from "../desired-state.ts";
import { recordedMetadata } from "../inputs/input-log.ts";
import type { PreviousResource } from "../instance-details.ts";
import { Allocator } from "../pools/allocator.ts";
import { previousResources } from "../resources/previous-resources.ts";
import { wasLimited } from "./guard-marks.ts";
import { previousDocument } from "./previous-document.ts";
import { type PutContext, previousName } from "./put-context.ts";

export interface PreviousPut {
  /** Under its previous name. */
  readonly service: ServiceState;
  /** Undefined if it is no longer valid. */
  readonly document: PreparedInstance | undefined;
  /** They compile the document with the inputs of that put. */
  readonly options: CompileOptions;
}

export class PreviousPuts {
  readonly #context: PutContext;
  readonly #state: DesiredState;
  readonly #options: CompileOptions;
  readonly #known = new Map<string, Promise<PreviousPut>>();

  constructor(context: PutContext, state: DesiredState, options: CompileOptions) {
    this.#context = context;
    this.#state = state;
    this.#options = options;
  }

  /** Takes a record of `PutContext.previous`. */
  of(service: ServiceState): Promise<PreviousPut> {
    const name = previousName(this.#context, service.name);
    return getOrCreate(this.#known, service.name, () => this.#read({ ...service, name }));
  }

  /** By next name and device, the resources in the previous documents of these services. */
  async resources(names: readonly string[]): Promise<NonNullable<CompileOptions["previous"]>> {
    const all = new Map<string, ReadonlyMap<string, readonly PreviousResource[]>>();
    for (const name of new Set(names)) {
      const record = this.#context.previous.get(name);
      if (record?.details?.resources === undefined) continue;
      const { service, document, options } = await this.of(record);
      const targets = (document?.instance.targets ?? []).flatMap((each) => options.targetOf(each.name) ?? []);
      all.set(name, await withPauses(previousResources(service, document, targets), options.breathe));
    }
    return all;
  }

  async #read(service: ServiceState): Promise<PreviousPut> {
    const options = this.#options;
    const devices = service.targets.flatMap((id) => this.#state.devices.get(id)?.name ?? []);
    const document = devices.length === 0 ? undefined : await previousDocument(this.#context.present, service, devices);
    const recorded = new Map(service.details?.inputs?.metadata?.map((each) => [each.device, each]));
    // A costly previous document must not spend the budget of the next one.
    const budget = new CompileBudget();
    return {
      service,
      document,
      options: {
        ...options,
        targetOf: (name) => {
          const target = options.targetOf(name);
          return target && { ...target, budget };
        },
        limitsSecretRefs: () => wasLimited(this.#context, service),
        allocator: new Allocator({ pools: options.allocator?.pools ?? new Map(), services: [service] }),
        metadataOf: ({ id, metadata }) => recordedMetadata(metadata, recorded.get(id)),
      },
    };
  }
}
