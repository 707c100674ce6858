/** The catalog's ends of changes and facts about plans. */
import { type ChangeEntry, type EndEntry, type FactEntry, type FactKey, factId } from "../journal/change-record.ts";
import type { Recorded } from "../reads/row-reader.ts";
import { canonicalJson } from "../canonical-json.ts";

export type ChangeEvent = ChangeEntry & Recorded;
export type Fact = FactEntry & Recorded;
export type ChangeEventLookup = Omit<ChangeEvents, "add">;

export class ChangeEvents {
  readonly #ends = new Map<string, EndEntry & Recorded>();
  readonly #facts = new Map<string, Fact>();
  readonly #holding = new Map<FactEntry["type"], Map<string, Fact>>();

  end(change: string): (EndEntry & Recorded) | undefined {
    return this.#ends.get(change);
  }

  /** Also if it no longer holds. */
  fact(key: FactKey): Fact | undefined {
    return this.#facts.get(factId(key));
  }

  /** Of any plan, in no particular order. */
  holding(type: FactEntry["type"]): readonly Fact[] {
    return [...(this.#holding.get(type)?.values() ?? [])];
  }

  /** Whether recording the entry would say nothing new. */
  has(entry: ChangeEntry): boolean {
    if (entry.event === "ended") return this.#ends.has(entry.plan);
    const stored = this.fact(entry);
    return stored !== undefined && canonicalJson({ ...entry, time: stored.time }) === canonicalJson(stored);
  }

  /** Call it in the order of the journal. */
  add(event: ChangeEvent): void {
    if (event.event === "ended") {
      this.#ends.set(event.plan, event);
      return;
    }
    const id = factId(event);
    const holding = this.#holding.getOrInsert(event.type, new Map());
    this.#facts.set(id, event);
    if (event.holds) holding.set(id, event);
    else holding.delete(id);
  }
}
