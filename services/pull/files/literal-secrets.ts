/**
 * Finds the secrets in clear text that an edit would bring into Git. They come from a device whose profile does not mark
 * them, or from a document that was put through the console or the API.
 */
import { getOrCreate } from "../../../model/grouped.ts";
import type { Item } from "../../../model/item.ts";
import { pathSegments, stepOf } from "../../../model/paths/path-text.ts";
import { isSecretReference } from "../../compile/secret-reference.ts";
import type { DeviceId } from "../../desired-state.ts";
import { Verbatim } from "../../discovery/document-text.ts";
import { schemaFinder } from "../../discovery/schema-finder.ts";
import { hasSecretNames, mayLeak } from "../../discovery/withheld-nodes.ts";
import { type Field, isList, isMap, textMember } from "../data/document-data.ts";
import { containsSecret, namesAlong, wordsOf } from "../public-text.ts";
import type { Goal, NewerDocument } from "../pull-sources.ts";

interface Literal {
  /** The members on the way to it. The `value` of a rule or a subtree is followed by the names of its `path`. */
  readonly names: readonly string[];
  readonly text: string;
  readonly isString: boolean;
}

/** A text that discovery would withhold. */
interface Suspect {
  readonly text: string;
  /** Those that state its node. */
  readonly services: readonly string[];
}

export interface DocumentEdit {
  readonly name: string;
  readonly file: Field;
  readonly desired: Field;
  readonly newer?: NewerDocument | undefined;
}

const EXPRESSION = /(?<!\$)\$\{[^}]*\}/gu;

export class LiteralSecrets {
  readonly #goal: Goal;
  readonly #targets: ReadonlyMap<string, readonly DeviceId[]>;
  readonly #byDevice = new Map<DeviceId, Promise<readonly Suspect[]>>();

  constructor(goal: Goal) {
    this.#goal = goal;
    this.#targets = new Map(goal.services.map(({ name, targets }) => [name, targets]));
  }

  /**
   * Whether `desired` has one that the file lacks. A name alone counts only in a stored document. Elsewhere the device's
   * schema decides, because a leaf `key` may as well hold an enumeration.
   */
  async isAddedBy({ name, file, desired, newer }: DocumentEdit): Promise<boolean> {
    const written = literalsOf(file, []);
    const keyOf = ({ names, text }: Literal): string => JSON.stringify([names.at(-1), text]);
    const known = new Set(written.map(keyOf));
    const added = literalsOf(desired, []).filter((each) => !known.has(keyOf(each)));
    const hidden = newer?.hidden ?? [];
    const isHidden = ({ names }: Literal): boolean =>
      hidden.includes("params") || names.some((each) => hidden.includes(each));
    if (added.some((each) => isHidden(each) || looksLikeSecret(each, newer !== undefined))) return true;
    if (added.length === 0) return false;
    const inFile = new Set(written.flatMap(textsIn));
    const suspects = (await this.#suspectsOf(name)).filter(({ text }) => !inFile.has(text));
    return suspects.some((suspect) => added.some((each) => reveals(each, suspect, name)));
  }

  async #suspectsOf(service: string): Promise<readonly Suspect[]> {
    const found: (readonly Suspect[])[] = [];
    for (const id of this.#targets.get(service) ?? [])
      found.push(await getOrCreate(this.#byDevice, id, () => this.#suspectsOn(id)));
    return found.flat();
  }

  async #suspectsOn(id: DeviceId): Promise<readonly Suspect[]> {
    const target = await this.#goal.targetOf(id);
    if (target === undefined) return [];
    const { items, links } = target.desired;
    const schemaOf = schemaFinder(target.schema);
    const leaking = [...items.values()].filter(({ item }) => mayLeak(item, schemaOf(item.path), target));
    return leaking.flatMap(({ item }) => {
      const services = links.flatMap(({ path, service }) => (path === item.path ? service : []));
      return textsOfItem(item).map((text) => ({ text, services }));
    });
  }
}

/** Whether a part of the document has a text that looks like a secret there, by its names or its form. */
export function mayHoldSecret(part: Field, document: Field): boolean {
  const secrets = literalsOf(document, []).filter((each) => looksLikeSecret(each, true));
  return literalsOf(part, []).some(({ text }) => secrets.some((each) => each.text === text));
}

function looksLikeSecret({ names, text, isString }: Literal, countsNames: boolean): boolean {
  const fixed = text.replace(EXPRESSION, "");
  return isString && fixed !== "" && (containsSecret(fixed) || (countsNames && hasSecretNames(names)));
}

/** A template may build the service's value from several parameters. */
function reveals(literal: Literal, { text, services }: Suspect, service: string): boolean {
  const isWhole = textsIn(literal).includes(text);
  if (!services.includes(service)) return isWhole && hasSecretNames(literal.names);
  return isWhole || (literal.isString && literal.text !== "" && text.includes(literal.text));
}

function textsIn({ text }: Literal): readonly string[] {
  return [text, ...wordsOf(text)];
}

function textsOfItem(item: Item): readonly string[] {
  if ("value" in item) return item.value.kind === "plain" ? [item.value.text] : [];
  return stepOf(pathSegments(item.path).at(-1) ?? "").keys.map(([, text]) => text);
}

function literalsOf(value: Field, names: readonly string[]): readonly Literal[] {
  if (value === undefined || isSecretReference(value)) return [];
  if (isList(value)) return value.flatMap((item) => literalsOf(item, names));
  if (value instanceof Verbatim) return [{ names, text: value.text, isString: false }];
  if (!isMap(value)) return [{ names, text: String(value), isString: typeof value === "string" }];
  const path = textMember(value, "path");
  return Object.entries(value).flatMap(([key, each]) =>
    literalsOf(each, [...names, key, ...(key === "value" ? namesAlong(path) : [])]),
  );
}
