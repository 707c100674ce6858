/** Notes the labels, variables and vendor documents that instances read while they are compiled. */
import serialize from "canonicalize";
import { compareText } from "../../model/compare-text.ts";
import type { DeviceMetadata } from "../../model/device-metadata.ts";
import { getOrCreate } from "../../model/grouped.ts";
import type { DeviceInputs } from "../instance-details.ts";

interface Device {
  readonly id: string;
  readonly device: string;
  readonly metadata?: DeviceMetadata;
}

class MapReads {
  readonly #names = new Set<string>();
  #isWhole = false;

  /** CEL and selectors test for an own property before they read it, and list the keys to use the whole map. */
  watch<T extends object>(map: T): T {
    return new Proxy(map, {
      getOwnPropertyDescriptor: (target, name) => {
        if (typeof name === "string") this.#names.add(name);
        return Reflect.getOwnPropertyDescriptor(target, name);
      },
      ownKeys: (target) => {
        this.#isWhole = true;
        return Reflect.ownKeys(target);
      },
    });
  }

  get isWhole(): boolean {
    return this.#isWhole;
  }

  valuesIn(map: Readonly<Record<string, unknown>> = {}): Readonly<Record<string, string>> | undefined {
    const names = this.#isWhole ? Object.keys(map) : [...this.#names];
    return names.length === 0 ? undefined : Object.fromEntries(names.map((name) => [name, valueText(map, name)]));
  }
}

export function valueText(map: Readonly<Record<string, unknown>>, name: string): string {
  return serialize(Object.hasOwn(map, name) ? map[name] : null) ?? "null";
}

/** The labels and variables as an instance read them. Those that it did not read have their present values. */
export function recordedMetadata(present: DeviceMetadata = {}, read: Partial<DeviceInputs> = {}): DeviceMetadata {
  const asRead = <T>(now: Readonly<Record<string, T>> = {}, texts: DeviceInputs["labels"] = {}, isWhole = false) =>
    Object.fromEntries([
      ...Object.entries(now).filter(([name]) => !isWhole && !Object.hasOwn(texts, name)),
      ...Object.entries(texts).flatMap(([name, text]) =>
        text === "null" ? [] : [[name, JSON.parse(text) as T] as const],
      ),
    ]);
  return {
    ...present,
    labels: asRead(present.labels, read.labels, read.allLabels),
    variables: asRead(present.variables, read.variables, read.allVariables),
  };
}

/** What one instance read of one device. */
export class DeviceReads {
  readonly labels = new MapReads();
  readonly variables = new MapReads();
  readonly vendorDocuments = new Set<string>();
  readonly #device: Device;
  #readsName = false;

  constructor(device: Device) {
    this.#device = device;
  }

  noteName(): void {
    this.#readsName = true;
  }

  /** Undefined if nothing was read. */
  inputs(): DeviceInputs | undefined {
    const { id, device: name, metadata = {} } = this.#device;
    const labels = this.labels.valuesIn(metadata.labels);
    const variables = this.variables.valuesIn(metadata.variables);
    const { providerConfigRef } = metadata;
    const read: Omit<DeviceInputs, "device"> = {
      ...(this.#readsName && { name }),
      ...(labels && { labels }),
      ...(this.labels.isWhole && { allLabels: true }),
      ...(variables && { variables }),
      ...(this.variables.isWhole && { allVariables: true }),
      ...(providerConfigRef !== undefined && this.vendorDocuments.has(providerConfigRef) && { providerConfigRef }),
    };
    return Object.keys(read).length === 0 ? undefined : { device: id, ...read };
  }
}

export class InputLog {
  readonly #reads = new Map<string, Map<string, DeviceReads>>();

  on(service: string, device: Device): DeviceReads {
    const devices = getOrCreate(this.#reads, service, () => new Map<string, DeviceReads>());
    return getOrCreate(devices, device.id, () => new DeviceReads(device));
  }

  /** Sorted by device id. */
  metadataOf(service: string): readonly DeviceInputs[] {
    return this.#of(service)
      .flatMap((reads) => reads.inputs() ?? [])
      .sort((a, b) => compareText(a.device, b.device));
  }

  vendorDocumentsOf(service: string): ReadonlySet<string> {
    return new Set(this.#of(service).flatMap((reads) => [...reads.vendorDocuments]));
  }

  #of(service: string): readonly DeviceReads[] {
    return [...(this.#reads.get(service)?.values() ?? [])];
  }
}

/** The target on which the log notes what this instance reads. */
export function watchedBy<T extends Device>(
  log: InputLog | undefined,
  service: string,
  target: T,
): T & { readonly reads?: DeviceReads } {
  if (log === undefined) return target;
  const reads = log.on(service, target);
  return {
    ...target,
    reads,
    metadata: { ...target.metadata, labels: reads.labels.watch(target.metadata?.labels ?? {}) },
  };
}
