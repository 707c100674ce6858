/** What a loss breaks, and the words for it. */
import { type CodedText, coded } from "../../model/coded-text.ts";
import { grouped } from "../../model/grouped.ts";
import { type InstancePath, formatInstancePath } from "../../model/path.ts";
import type { MissingTarget } from "../../plan/cli/references.ts";
import type { DanglingReference } from "../../plan/order/dangling-references.ts";
import { pathWords } from "../../plan/review/path-words.ts";
import { namesText } from "../../plan/text/value-text.ts";
import type { NamedObject } from "../../resources/references/named-objects.ts";
import type { Use } from "../../resources/references/object-users.ts";

/** Lost configuration that other configuration names. */
export interface Target {
  /** Unique in a configuration. */
  readonly key: string;
  /** That of its effects. */
  readonly kind: string;
  readonly label: string;
  readonly definition: readonly InstancePath[];
  readonly object?: NamedObject;
  /** The dialect or the roles of a CLI device know users of it. */
  readonly isLine?: true;
  /** A VLAN whose users are all trunks that carry it without naming it. */
  readonly isOnlyCarried?: boolean;
}

export interface BrokenReference extends DanglingReference, Use {
  /** `to` belongs to it. */
  readonly target: Target;
  /** On a CLI device: the line of `from`, quoted. */
  readonly line?: string | undefined;
  /** The words around the name only resemble those for the target. */
  readonly isGuessed?: boolean;
}

export interface Breakage {
  readonly references: readonly BrokenReference[];
  /** Why more may break. */
  readonly unknown: readonly { readonly target: Target; readonly causes: readonly string[] }[];
  /** The maps, lists and blocks that new CLI lines name, and that never existed. */
  readonly absent: readonly MissingTarget[];
}

const MAX_CAUSES = 10;

export function objectTarget(object: NamedObject): Target {
  const { key, kind, label, definition } = object;
  return { key, kind: kind === "address" ? "Interface" : kind, label, definition, object };
}

export function entryTarget(definition: readonly InstancePath[], label: string): Target {
  return { key: formatInstancePath(definition[0] ?? []), kind: "reference", label, definition };
}

/** One sentence for each kind of target. */
export function unknownUses(unknown: Breakage["unknown"]): (CodedText & { readonly kind: string })[] {
  return Array.from(
    grouped(unknown, ({ target }) => target.kind),
    ([kind, all]) => {
      const labels = all.map(({ target }) => target.label);
      const causes = [...new Set(all.flatMap((each) => each.causes))];
      const more = causes.length > MAX_CAUSES ? [`and ${String(causes.length - MAX_CAUSES)} more`] : [];
      const shown = [...causes.slice(0, MAX_CAUSES), ...more].join("; ");
      const message = `the list of what uses ${namesText(labels)} may be incomplete: ${shown}`;
      return { kind, ...coded("unknown-uses", [labels, causes.length], message) };
    },
  );
}

export function wordsOf(path: InstancePath): string {
  return pathWords(formatInstancePath(path));
}
