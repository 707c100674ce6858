/** Compares what a document states on its device with what it writes on an empty one. */
import { isAtOrBelow, isWithin, parentPathText, pathsAndAncestors, subtreeRoots } from "../../../model/path.ts";
import type { Yield } from "../../compile/yield.ts";
import { itemValue } from "../../ownership/draft/assert-yields.ts";
import { isKeyCopy } from "../config-values.ts";
import { isWritten } from "../../../resources/mapping/is-written.ts";
import type { ReadObject } from "../resource-candidates.ts";
import type { Survey } from "../survey.ts";

export interface NotationChoice {
  /** Paths of nodes of the device. */
  readonly use: readonly string[];
  /** Nodes that the device lacks. */
  readonly omit: readonly Yield[];
}

export type FreshYields = ReadonlyMap<ReadObject, readonly Yield[]>;

export class NotationCandidates {
  readonly #survey: Survey;
  readonly #fresh: FreshYields;
  /** The nodes of the device, and those that the empty one gets. */
  readonly #present: ReadonlySet<string>;
  readonly #written: ReadonlySet<string>;

  constructor(fresh: FreshYields, survey: Survey) {
    const written = [...fresh.values()].flat().filter(isWritten);
    this.#survey = survey;
    this.#fresh = fresh;
    this.#present = pathsAndAncestors([...survey.target.desired.items.keys()]);
    this.#written = pathsAndAncestors(written.map(({ text }) => text));
  }

  /** `stated` are the yields of the object's document on its device. */
  of(object: ReadObject, stated: readonly Yield[]): NotationChoice {
    const fresh = (this.#fresh.get(object) ?? []).filter(isWritten);
    if (fresh.length === 0) return { use: [], omit: [] };
    const omit = this.#added(fresh);
    // Another value for a chosen leaf is a native setting.
    const differing = fresh.filter((each) => each.chosen !== true && this.#differs(each)).map(({ text }) => text);
    const own = new Set(object.nodes.slice(0, 1));
    const isAffected = omit.length + differing.length > 0;
    // Another document may write the node of an object that is recorded elsewhere, such as the source of a Junos VTEP.
    const isMissing = (path: string): boolean =>
      own.has(path) ? fresh.every(({ text }) => !isAtOrBelow(text, path)) : !this.#written.has(path);
    const missing = stated
      .filter(({ text, absent }) => absent !== true && this.#present.has(text) && isMissing(text))
      .filter((each) => isAffected || isWritten(each) || isWithin(each.text, own))
      .map(({ text }) => text);
    const holders = pathsAndAncestors(missing.map(parentPathText));
    const use = [...new Set([...differing, ...missing])].filter((path) => !holders.has(path) && this.#isStatable(path));
    return { use, omit };
  }

  /** The highest of the yields that the device lacks. */
  #added(fresh: readonly Yield[]): readonly Yield[] {
    const added = new Map(
      fresh.filter((each) => !this.#present.has(each.text) && !isImplied(each)).map((each) => [each.text, each]),
    );
    return [...added.values()].filter(({ text }) => !subtreeRoots(parentPathText(text)).some((at) => added.has(at)));
  }

  #differs({ text, value }: Yield): boolean {
    const item = this.#survey.values.get(text);
    const present = item && itemValue(item);
    return value?.kind === "plain" && present?.kind === "plain" && value.text !== present.text;
  }

  #isStatable(path: string): boolean {
    const { schemaOf, withheld, target, owned } = this.#survey;
    const schema = schemaOf(path);
    if (schema === undefined || target.isSecret(schema) || isKeyCopy(schema)) return false;
    return withheld(path) === undefined && !owned.has(path);
  }
}

function isImplied({ schema, value, implied }: Yield): boolean {
  const isDefault = schema.kind === "leaf" && value?.kind === "plain" && value.text === schema.defaultText;
  return implied === true || isDefault || isKeyCopy(schema);
}
