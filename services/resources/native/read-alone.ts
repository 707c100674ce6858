/** Reads one object from a few nodes. Reading it from the whole configuration would read all objects of its kind. */
import { grouped } from "../../../model/grouped.ts";
import { listPathText, segmentKey } from "../../../model/path.ts";
import { isUserOrdered } from "../../../model/tree.ts";
import type { Value } from "../../../model/value.ts";
import type { ModelFamily } from "../../../resources/family.ts";
import { type Location, parentOf } from "../../../resources/mapping/location.ts";
import { type DeviceConfig, objectIn, readResources } from "../../../resources/read-resources.ts";
import type { DesiredDevice } from "../../desired-state.ts";
import { SubmissionView, textOf } from "../desired-view.ts";
import { entryAtOrAbove } from "./object-entry.ts";

export interface StatedNode extends Location {
  readonly value?: Value | undefined;
  readonly absent?: boolean | undefined;
}

export interface ObjectOnDevice {
  readonly kind: string;
  readonly spec: unknown;
  readonly family: ModelFamily;
  readonly providerConfig: unknown;
  /** Gives the values of the nodes on which the object only depends. */
  readonly config: DeviceConfig;
}

export type ObjectReading = ReturnType<typeof objectIn>;

export function readWhole({ kind, spec, family, providerConfig, config }: ObjectOnDevice): ObjectReading {
  return objectIn(readResources(kind, family, config, providerConfig), kind, spec);
}

export function readAlone(object: ObjectOnDevice, nodes: readonly StatedNode[]): ObjectReading {
  return readContent(object, contentOf(nodes, object.config));
}

/** A configuration of a few nodes. */
export interface Content {
  /** By path. */
  readonly values: ReadonlyMap<string, Value | undefined>;
  /** The segment keys of each user-ordered list, by its path. */
  readonly orders: readonly (readonly [string, readonly string[]])[];
}

export function contentOf(nodes: readonly StatedNode[], config: DeviceConfig): Content {
  // All that an enabled Junos port may state is the absence of `disable`.
  const holders = nodes.flatMap((node) => (node.absent === true ? (entryAtOrAbove(parentOf(node)) ?? []) : []));
  const present = [...holders, ...nodes.filter(({ absent }) => absent !== true)];
  const entries = present.filter((node) => node.schema !== undefined && isUserOrdered(node.schema));
  const orders = [...grouped(entries, ({ text }) => listPathText(text))].map(([path, list]) => {
    const keys = list.flatMap((entry) => entry.path.slice(-1).map(segmentKey));
    return [path, [...new Set(keys)]] as const;
  });
  return { values: new Map(present.map((node) => [node.text, valueOf(node, config)])), orders };
}

/** Contents with the same text read the same. */
export function contentText({ values, orders }: Content): string {
  return JSON.stringify([[...values.keys()].sort().map((path) => [path, textOf(values.get(path))]), orders]);
}

export function readContent(object: ObjectOnDevice, { values, orders }: Content): ObjectReading {
  const { schema, bridgeIds } = object.config;
  const desired = new SubmissionView(schema, NO_CONFIGURATION);
  desired.add([...values].map(([text, value]) => ({ text, value, relation: "owns" })));
  for (const [path, order] of orders) desired.write({ kind: "order", path, order });
  return readWhole({ ...object, config: { schema, desired, bridgeIds } });
}

const NO_CONFIGURATION: Pick<DesiredDevice, "items" | "links"> = { items: new Map(), links: [] };

function valueOf(node: StatedNode, { desired }: DeviceConfig): Value | undefined {
  if (node.value !== undefined) return node.value;
  const text = desired.get(node)?.value;
  return text === undefined ? undefined : { kind: "plain", type: "string", text };
}
