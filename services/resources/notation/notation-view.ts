/** The configuration as the mapping of one new object sees it: with the nodes of its notation already in place. */
import { pathsAndAncestors } from "../../../model/path.ts";
import type { DataSchemaNode, Schema } from "../../../model/schema.ts";
import { allEntries } from "../../../resources/mapping/entry-indexes.ts";
import { type Location, parentOf } from "../../../resources/mapping/location.ts";
import type { ConfigView, EntrySearch, PresentNode, ResourceItem } from "../../../resources/mapping/mapping.ts";
import { SubmissionView } from "../desired-view.ts";

export interface NotationNodes {
  /** The object's list entry. */
  readonly entry: Location | undefined;
  readonly use: readonly ResourceItem[];
  readonly omit: readonly ResourceItem[];
  /** In an adopted object: paths of the new list entries, to which the notation is confined. */
  readonly newEntries?: ReadonlySet<string>;
}

export class NotationView implements ConfigView {
  /** Paths of the omitted nodes that the mapping asked for, and so has dealt with itself. */
  readonly asked = new Set<string>();
  readonly #device: ConfigView;
  readonly #use: readonly Location[];
  readonly #used: SubmissionView;
  readonly #omitted: ReadonlySet<string>;
  /** The object stays new, so the notation creates neither its entry nor a node above that. */
  readonly #outer: ReadonlySet<string>;

  constructor(schema: Schema, device: ConfigView, { entry, use, omit }: NotationNodes) {
    this.#device = device;
    this.#use = use;
    this.#used = new SubmissionView(schema, { items: new Map(), links: [] });
    this.#used.add(use.map(({ text, value }) => ({ text, value, relation: "owns" })));
    this.#omitted = new Set(omit.map(({ text }) => text));
    this.#outer = pathsAndAncestors(entry === undefined ? [] : [entry.text]);
  }

  get(at: Location): PresentNode | undefined {
    const present = this.#device.get(at);
    const used = this.#used.get(at);
    if (present === undefined) return used && { ...used, inNotation: "only" };
    return used !== undefined && used.value === present.value ? { ...present, inNotation: "also" } : present;
  }

  isDeleted(at: Location): boolean {
    return this.#device.isDeleted?.(at) === true;
  }

  isOmitted({ text }: Location): boolean {
    if (!this.#omitted.has(text)) return false;
    this.asked.add(text);
    return true;
  }

  has(at: Location): boolean {
    return this.#device.has(at) || this.adds(at);
  }

  /** Only the notation has it. */
  adds(at: Location): boolean {
    return this.#used.has(at) && !this.#outer.has(at.text) && !this.#device.has(at);
  }

  children(parent: Location, only?: DataSchemaNode): readonly Location[] {
    const present = this.#device.children(parent, only);
    const added = this.#used.children(parent, only).filter((each) => this.adds(each));
    return added.length === 0 ? present : [...present, ...added];
  }

  candidates(search: EntrySearch): readonly Location[] {
    const assumed = this.#use.flatMap((each) => this.#missingAlong(each));
    const present = this.#device.candidates?.(search, assumed) ?? allEntries(this.#device, search.list.schema);
    const added = allEntries(this.#used, search.list.schema).filter((each) => this.#isListed(each) && this.adds(each));
    return [...present, ...added];
  }

  /** The node and its ancestors, as far as the device lacks them. */
  #missingAlong(at: Location): readonly Location[] {
    return at.schema === undefined || this.#device.has(at) ? [] : [at, ...this.#missingAlong(parentOf(at))];
  }

  /** The entries above it exist. */
  #isListed(at: Location): boolean {
    const parent = parentOf(at);
    return (
      parent.schema === undefined || ((parent.schema.kind !== "list" || this.has(parent)) && this.#isListed(parent))
    );
  }
}
