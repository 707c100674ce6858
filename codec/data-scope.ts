/** Tolerant reading: the rules that make a node unmanaged instead of an error, and the record of such nodes. */
import type { SourcePosition } from "../model/diagnostic.ts";
import { compareText } from "../model/compare-text.ts";
import type { DataSchemaNode } from "../model/schema.ts";
import type { DataTree } from "../model/tree.ts";
import { type ReadWarning, UnmanagedIndex, type UnmanagedNode, type UnmanagedReason } from "../model/unmanaged.ts";
import { type Problem, instancePath } from "./data-findings.ts";
import { type UnmanagedContent, type UnmanagedText, nodesText, prunedNodes } from "./unmanaged-content.ts";

/** Junos gives this to an account without the permission `secret`. Written back, it would become the password. */
export const WITHHELD_SECRET = "/* SECRET-DATA */";

export interface ReadScope {
  /** Faults that make a node unmanaged. All others are errors. */
  readonly tolerated: ReadonlySet<UnmanagedReason>;
  /** Why the instances of a schema node are not read at all. */
  readonly exclusionOf: (node: DataSchemaNode) => Omit<UnmanagedNode, "path"> | undefined;
  readonly isSecret: (node: DataSchemaNode, text?: string) => boolean;
}

/** Both lists are present only after a read with a `ReadScope`. */
export interface ReadTree extends DataTree {
  readonly unmanaged?: readonly UnmanagedNode[];
  readonly readWarnings?: readonly ReadWarning[];
  /** The path of the first node with an ignored annotation that asks for an edit, such as `operation`. */
  readonly ignoredEdit?: string;
  /** With `keepsPositions`, by path: where the text first has that node, and each excluded or deactivated one. */
  readonly positions?: ReadonlyMap<string, SourcePosition>;
  /** Absent if no unmanaged node was read. */
  readonly unmanagedContent?: UnmanagedContent;
  /** The dropped annotations of top-level nodes, as `NAME=VALUE` lines. */
  readonly remarks?: string;
}

type Located = Pick<Problem, "place" | "below" | "message">;

const MAX_WARNINGS = 100;

/** Paths are formatted at the end, because the keys of an entry may come last. */
export class ScopeLog {
  count = 0;
  #ignoredEdit: Located | undefined;
  readonly #unmanaged: (Located & { readonly reason: UnmanagedReason })[] = [];
  readonly #warnings = new Map<string, Located & { readonly code: string; count: number }>();
  readonly #texts: (Pick<Located, "place" | "below"> & { readonly text: string; readonly mayBeState: boolean })[] = [];
  readonly #positions: (Located & { readonly source: SourcePosition })[] = [];
  #remarks = "";

  /** Keeps the content of a node that the tree does not get. The schema does not say whether an unknown node is state. */
  keep(at: Pick<Located, "place" | "below">, text: string, mayBeState = false): void {
    this.#texts.push({ ...at, text, mayBeState });
  }

  remark(name: string, value: string): void {
    this.#remarks += `${name}=${value}\n`;
  }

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

  position(node: Located, source: SourcePosition): void {
    this.#positions.push({ ...node, source });
  }

  /** Removes the unmanaged nodes from the tree and lists the outermost ones, sorted by path. */
  finish(tree: DataTree, { hasState }: { readonly hasState: boolean }): ReadTree {
    const all = this.#unmanaged.map((each) => ({ ...located(each), reason: each.reason }));
    const index = new UnmanagedIndex(all);
    const positions = new Map([...this.#positions].reverse().map((each) => [located(each).path, each.source]));
    return {
      ...(positions.size > 0 && { positions }),
      ...index.prune(tree),
      ...(all.length > 0 && { unmanagedContent: this.#content(tree, all, hasState) }),
      ...(this.#remarks !== "" && { remarks: this.#remarks }),
      ...(this.#ignoredEdit && { ignoredEdit: located(this.#ignoredEdit).path }),
      unmanaged: all.filter((node) => index.covering(node.path) === node).sort((a, b) => compareText(a.path, b.path)),
      readWarnings: [...this.#warnings.values()].map((each) => ({
        ...located(each),
        code: each.code,
        count: each.count,
      })),
    };
  }

  /** In a reply with state, an unknown node outside a `config` container may be a counter, and is not kept. */
  #content(tree: DataTree, all: readonly UnmanagedNode[], hasState: boolean): UnmanagedContent {
    const texts: UnmanagedText[] = [];
    for (const { text, mayBeState, ...at } of this.#texts) {
      const { path } = located({ ...at, message: "" });
      if (!hasState || !mayBeState || isInConfigContainer(path)) texts.push({ path, text });
    }
    const inactive = all.filter(({ reason }) => reason === "deactivated");
    const faulty = new UnmanagedIndex(all.filter(({ reason }) => reason !== "deactivated"));
    const sound = faulty.prune(tree, ({ path }, node) => texts.push({ path, text: nodesText([node]) }));
    const deactivated = prunedNodes(sound, new UnmanagedIndex(inactive));
    return {
      ...(deactivated.roots.size > 0 && { deactivated }),
      texts: texts.sort((a, b) => compareText(a.path, b.path)),
    };
  }
}

/** In the style of OpenConfig. */
export function isInConfigContainer(path: string): boolean {
  return /[/:]config(\/|$)/u.test(path);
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
