/** Tolerant reading: the rules that make a node unmanaged instead of an error, and the record of such nodes. */
import { compareText } from "../model/compare-text.ts";
import type { DataSchemaNode } from "../model/schema.ts";
import type { DataTree } from "../model/tree.ts";
import { type ReadWarning, UnmanagedIndex, type UnmanagedNode, type UnmanagedReason } from "../model/unmanaged.ts";
import { type Problem, instancePath } from "./data-findings.ts";

export interface ReadScope {
  /** Faults that make a node unmanaged. All others are errors. */
  readonly tolerated: ReadonlySet<UnmanagedReason>;
  /** Why the instances of a schema node are not read at all. */
  readonly exclusionOf: (node: DataSchemaNode) => Omit<UnmanagedNode, "path"> | undefined;
  readonly isSecret: (node: DataSchemaNode) => boolean;
}

/** Both lists are present only after a read with a `ReadScope`. */
export interface ReadTree extends DataTree {
  readonly unmanaged?: readonly UnmanagedNode[];
  readonly readWarnings?: readonly ReadWarning[];
  /** The path of the first node with an ignored annotation that asks for an edit, such as `operation`. */
  readonly ignoredEdit?: string;
}

type Located = Pick<Problem, "place" | "below" | "message">;

const MAX_WARNINGS = 100;

/** Paths are formatted at the end, because the keys of an entry may come last. */
export class ScopeLog {
  count = 0;
  #ignoredEdit: Located | undefined;
  readonly #unmanaged: (Located & { readonly reason: UnmanagedReason })[] = [];
  readonly #warnings = new Map<string, Located & { readonly code: string; count: number }>();

  unmanaged(reason: UnmanagedReason, { place, below, message }: Located): void {
    this.count += 1;
    this.#unmanaged.push({ reason, place, below, message });
  }

  warn(code: string, { place, below, message: text }: Located): void {
    this.count += 1;
    const fits = this.#warnings.size < MAX_WARNINGS || this.#warnings.has(text);
    const message = fits ? text : `more warnings of type ${code}`;
    const known = this.#warnings.get(message);
    if (known === undefined) this.#warnings.set(message, { code, place, below, message, count: 1 });
    else known.count += 1;
  }

  ignoredEdit(node: Located): void {
    this.#ignoredEdit ??= node;
  }

  /** Removes the unmanaged nodes from the tree and lists the outermost ones, sorted by path. */
  finish(tree: DataTree): ReadTree {
    const all = this.#unmanaged.map((each) => ({ ...located(each), reason: each.reason }));
    const index = new UnmanagedIndex(all);
    return {
      ...index.prune(tree),
      ...(this.#ignoredEdit && { ignoredEdit: located(this.#ignoredEdit).path }),
      unmanaged: all.filter((node) => index.covering(node.path) === node).sort((a, b) => compareText(a.path, b.path)),
      readWarnings: [...this.#warnings.values()].map((each) => ({
        ...located(each),
        code: each.code,
        count: each.count,
      })),
    };
  }
}

function located({ place, below, message }: Located): { readonly path: string; readonly message: string } {
  const inherited = `${place?.segment?.module ?? ""}:`;
  const name = below?.startsWith(inherited) === true ? below.slice(inherited.length) : below;
  return { path: storable(instancePath(place, name)), message: storable(message) };
}

/** Canonical JSON has no form for lone surrogates. */
function storable(text: string): string {
  return text.replace(/[\p{Cs}\p{Noncharacter_Code_Point}]/gu, "\uFFFD");
}
