/** A device's configuration for a family's `read`, without secrets. It records what `read` looks for. */
import type { DesiredItem } from "../../model/item.ts";
import { formatSegment, parentPathText } from "../../model/path.ts";
import type { DataSchemaNode, Schema } from "../../model/schema.ts";
import { UnmanagedIndex, type UnmanagedNode } from "../../model/unmanaged.ts";
import { REDACTED } from "../../model/redacted.ts";
import type { Location } from "../../resources/mapping/location.ts";
import type { ConfigView, PresentNode } from "../../resources/mapping/mapping.ts";
import { SortedPaths } from "../../services/ownership/sorted-paths.ts";
import { SubmissionView } from "../../services/resources/desired-view.ts";
import { ConsultedNodes } from "./consulted-nodes.ts";
import type { HiddenTest } from "./query-model.ts";
import type { DeviceData } from "./subject.ts";

export class RedactedView implements ConfigView {
  readonly unmanaged = new Set<UnmanagedNode>();
  readonly consulted: ConsultedNodes;
  hidEntries = false;
  readonly #items: ReadonlyMap<string, DesiredItem>;
  readonly #view: SubmissionView;
  readonly #index: UnmanagedIndex;
  readonly #isHidden: HiddenTest;

  constructor(schema: Schema, { items, unmanaged = [] }: DeviceData, isHidden: HiddenTest) {
    this.#items = "get" in items ? items : new Map(items.map((each) => [each.item.path, each]));
    this.#view = new SubmissionView(schema, { items: this.#items, links: [] });
    this.#index = new UnmanagedIndex(unmanaged);
    this.#isHidden = isHidden;
    this.consulted = new ConsultedNodes(schema);
  }

  get(at: Location): PresentNode | undefined {
    this.#look(at.text);
    if (at.schema !== undefined) this.consulted.node(at.schema);
    const node = this.#view.get(at);
    return node?.value !== undefined && node.value !== "" && this.#isSecret(at) ? { ...node, value: REDACTED } : node;
  }

  has(at: Location): boolean {
    this.#look(at.text);
    this.consulted.existence(at.schema, () => this.#firstBelow(at.text));
    return this.#view.has(at);
  }

  children(parent: Location, only?: DataSchemaNode): readonly Location[] {
    const step = only && formatSegment({ kind: "node", module: only.module, name: only.name }, parent.schema?.module);
    const scope = step === undefined ? parent.text : `${parent.text}/${step}`;
    this.#look(scope);
    for (const node of this.#index.below(scope))
      if (parentPathText(node.path) === parent.text) this.unmanaged.add(node);
    if (only === undefined) this.consulted.childrenOf(parent.schema);
    else this.consulted.node(only);
    const all = this.#view.children(parent, only);
    // The path of an entry holds its key or value.
    const shown = all.filter((at) => !at.text.endsWith("]") || !this.#isSecret(at));
    this.hidEntries ||= shown.length < all.length;
    return shown;
  }

  #firstBelow(parent: string): string | undefined {
    return SortedPaths.of(this.#items).find(`${parent}/`, (path) => this.#items.get(path)?.item.kind !== "order");
  }

  #isSecret({ schema, text }: Location): boolean {
    if (schema !== undefined && this.#isHidden(schema)) return true;
    const item = this.#items.get(text)?.item;
    return item !== undefined && "value" in item && item.value.kind === "sealed";
  }

  #look(path: string): void {
    const node = path === "" ? undefined : this.#index.covering(path);
    if (node !== undefined) this.unmanaged.add(node);
  }
}
