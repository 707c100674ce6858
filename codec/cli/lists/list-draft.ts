/**
 * One rule list while typed text edits it. The text may be commands, or the list as it should be:
 *
 *     Present        Typed          Result
 *     10 permit A    permit A       10 permit A
 *     20 deny any    permit B       15 permit B    appended as 30, then moved above the next entry that exists
 *                    deny any       20 deny any
 */
import { Refused } from "../predict/refusal.ts";
import { type Entries, type ListEntry, type Numbering, STEP, isRemark, placeOf, printEntries } from "./entries.ts";
import { type NumberedRule, withKeptNumbers } from "./keep-numbers.ts";

type DraftEntry = ListEntry & NumberedRule;

export class ListDraft {
  readonly numbering: Numbering;
  #entries: DraftEntry[] = [];
  #loose: readonly string[];
  readonly #byRule = new Map<string, ListEntry>();
  /** By number. An entry that is removed and written again keeps its remarks. */
  readonly #removed = new Map<number, ListEntry>();
  /** The typed remarks that wait for their entry. */
  readonly #remarks: string[] = [];
  /** The entries appended since the text last named a present one. */
  #appended: ListEntry[] = [];
  #lastNamed = 0;

  constructor(numbering: Numbering, { entries, loose }: Entries) {
    this.numbering = numbering;
    this.#loose = loose;
    for (const entry of entries) this.#put(entry);
  }

  /** The printed lines after the last command. `old` has the entries of the list before the text. */
  finish(old: readonly ListEntry[]): readonly string[] {
    const { numbering } = this;
    this.#attachLoose();
    const remarks = this.#remarks.filter((each) => !this.#loose.includes(each));
    const attaches = numbering.attachesRemarks === true;
    if (!attaches) for (const rule of this.#missingAbove(Infinity, remarks)) this.#append(rule, []);
    const entries = numbering.shows === "none" ? this.#entries : withKeptNumbers(old, this.#entries);
    return [...printEntries(numbering, entries), ...this.#loose, ...(attaches ? remarks : [])];
  }

  at(seq: number): ListEntry | undefined {
    const entry = this.#entries[placeOf(this.#entries, seq)];
    return entry?.seq === seq ? entry : undefined;
  }

  add(rule: string): void {
    const present = this.#byRule.get(rule);
    if (isRemark(rule)) this.#remarks.push(rule);
    else if (present === undefined) this.#append(rule, this.#takeRemarks());
    else this.#restate(present);
  }

  insert(seq: number, rule: string): void {
    const present = this.at(seq);
    if (isRemark(rule) && this.numbering.attachesRemarks === true) {
      this.#put({ seq, rule: present?.rule ?? "", remarks: [...new Set([...(present?.remarks ?? []), rule])] });
      return;
    }
    if (this.numbering.shows === "none" && ![rule, ""].includes(present?.rule ?? ""))
      throw new Refused("value", "another entry has that number", `to replace it, write "no ${String(seq)}" first`);
    this.#appended = [];
    this.#putWithRemarks({ seq, rule, remarks: (present ?? this.#removed.get(seq))?.remarks ?? [] });
  }

  /** `rule` is empty for any rule, and `remark` for all remarks of the number. False if the list has no such line. */
  remove(seq: number | undefined, rule: string): boolean {
    const isMeant = (text: string): boolean => rule === "" || text === rule || (rule === "remark" && isRemark(text));
    const candidates = this.#entries.filter((each) => seq === undefined || each.seq === seq);
    const [entry, second] = candidates.filter((each) => [each.rule, ...each.remarks].some(isMeant));
    if (second !== undefined)
      throw new Refused("value", "the list has several such lines", "write the number of the entry after the negation");
    if (entry === undefined && seq !== undefined && candidates.length > 0 && !isRemark(rule))
      throw new Refused("value", "that entry has another rule", `to remove it, write "no ${String(seq)}"`);
    const looseCount = this.#loose.length;
    if (entry === undefined) this.#loose = this.#loose.filter((each) => seq !== undefined || !isMeant(each));
    else if (isMeant(entry.rule)) {
      this.#drop(entry);
      this.#removed.set(entry.seq, entry);
    } else this.#put({ ...entry, remarks: entry.remarks.filter((each) => !isMeant(each)) });
    return entry !== undefined || this.#loose.length < looseCount;
  }

  renumber(first: number, step: number): void {
    const entries = this.#entries;
    this.#entries = [];
    this.#appended = [];
    this.#lastNamed = 0;
    this.#removed.clear();
    for (const [at, entry] of entries.entries()) this.#put({ ...entry, seq: first + at * step, isChosen: false });
  }

  #restate(entry: ListEntry): void {
    if (this.#appended.includes(entry)) return;
    if (entry.seq < this.#lastNamed)
      throw new Refused("value", "the list has this entry further up", "to move it, remove it first");
    this.#lastNamed = entry.seq;
    this.#putWithRemarks(entry);
  }

  /** Also moves the appended entries above it and its remarks. */
  #putWithRemarks(entry: ListEntry): void {
    const typed = this.#remarks.splice(0);
    const attaches = this.numbering.attachesRemarks === true;
    const missing = attaches ? [] : this.#missingAbove(entry.seq, typed);
    const moved = this.#appended.splice(0);
    for (const each of moved) this.#drop(each);
    const remarks = attaches && typed.some((each) => !entry.remarks.includes(each)) ? typed : entry.remarks;
    this.#put({ ...entry, remarks });
    const ownRows = attaches ? 0 : typed.length - missing.length;
    const rows = missing.map((rule) => ({ seq: 0, rule, remarks: [], isChosen: true }));
    this.#spread([...moved, ...rows], placeOf(this.#entries, entry.seq) - ownRows);
  }

  /** Gives the entries numbers between those at `at - 1` and `at`. */
  #spread(entries: readonly ListEntry[], at: number): void {
    const low = this.#entries[at - 1]?.seq ?? 0;
    const room = ((this.#entries[at]?.seq ?? 0) - low) / (entries.length + 1);
    const step = this.numbering.shows === "none" ? room : Math.floor(room);
    if (step === 0 && entries.length > 0)
      throw new Refused("value", "too few numbers are free above it", "resequence the list first");
    for (const [nth, entry] of entries.entries()) this.#put({ ...entry, seq: low + (nth + 1) * step });
  }

  /** None if the remarks are the entries just above that number. */
  #missingAbove(seq: number, remarks: readonly string[]): readonly string[] {
    const start = placeOf(this.#entries, seq) - remarks.length;
    return remarks.every((each, at) => this.#entries[start + at]?.rule === each) ? [] : remarks;
  }

  /** The remarks that belong to an appended entry. */
  #takeRemarks(): readonly string[] {
    const typed = this.#remarks.splice(0);
    if (this.numbering.attachesRemarks !== true) {
      for (const rule of typed) this.#append(rule, []);
      return [];
    }
    return typed;
  }

  /** As on the device, the first appended entry takes the remarks at the end, unless the text ends with them too. */
  #attachLoose(): void {
    const [first] = this.#appended;
    if (first === undefined || this.numbering.attachesRemarks !== true) return;
    const taken = this.#loose.filter((each) => ![...this.#remarks, ...first.remarks].includes(each));
    this.#put({ ...first, remarks: [...taken, ...first.remarks] });
    this.#loose = [];
  }

  #append(rule: string, remarks: readonly string[]): void {
    const entry = { seq: (this.#entries.at(-1)?.seq ?? 0) + STEP, rule, remarks, isChosen: true };
    this.#put(entry);
    this.#appended.push(entry);
  }

  #put(entry: DraftEntry): void {
    const old = this.at(entry.seq);
    if (old !== undefined) this.#drop(old);
    this.#entries.splice(placeOf(this.#entries, entry.seq), 0, entry);
    this.#byRule.set(entry.rule, entry);
  }

  #drop(entry: ListEntry): void {
    this.#entries.splice(placeOf(this.#entries, entry.seq), 1);
    this.#appended = this.#appended.filter((each) => each !== entry);
    if (this.#byRule.get(entry.rule) === entry) this.#byRule.delete(entry.rule);
  }
}
