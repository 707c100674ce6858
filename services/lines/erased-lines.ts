/**
 * A line that the device erases for a service's line returns when that line is deleted:
 *
 *     put      + neighbor X peer-group G     - neighbor X remote-as 5     the link notes the erased line
 *     remove   - neighbor X peer-group G     + neighbor X remote-as 5
 */
import { type Dialect, dialectOf } from "../../codec/cli/dialect.ts";
import { matchLine, wordsOf } from "../../codec/cli/match-line.ts";
import { needsChild } from "../../codec/cli/pattern.ts";
import { type CliState, configLine, extended, lineAt, pathOf, stateOf } from "../../codec/cli/predict/state.ts";
import type { Chain } from "../../codec/cli/predict/store.ts";
import { withoutSideEffects } from "../../codec/cli/typed/printed-text.ts";
import type { Diagnostic } from "../../model/diagnostic.ts";
import { formatInstancePath, subtreeRoots } from "../../model/path.ts";
import type { ErasedLine, ServiceLink } from "../desired-state.ts";
import type { DeviceDraft } from "../ownership/draft/device-draft.ts";
import type { Explanation } from "../ownership/explanation.ts";
import { draftTree, writeLine } from "./derived-lines.ts";
import { noteErased, ownersOf } from "./erased-notes.ts";

export type ErasedLineDiagnosticCode = "line-not-restored";

interface Erasure {
  readonly link: ServiceLink;
  readonly line: ErasedLine;
}

/** Needs a draft in which the `ended` links are released. Returns a warning for each line that does not return. */
export function restoreErasedLines(
  draft: DeviceDraft,
  ended: readonly ServiceLink[],
  explain: Explanation[],
): readonly Diagnostic[] {
  const dialect = dialectOf(draft.schema);
  const noted = ended.filter(({ erased }) => erased !== undefined);
  if (dialect === undefined || noted.length === 0) return [];
  for (const { path, erased = [] } of noted) noteErased(draft, path, erased);
  const last = noted.filter(({ path }) => ownersOf(draft, path).length === 0);
  let open = last.flatMap((link) => (link.erased ?? []).map((line): Erasure => ({ link, line })));
  const restorer = new Restorer(dialect, draft, explain);
  // One line may need another, such as its block.
  for (let before = Infinity; open.length < before;) {
    before = open.length;
    open = open.filter((each) => !restorer.restore(each));
  }
  return open.map(notRestored);
}

class Restorer {
  readonly #dialect: Dialect;
  readonly #draft: DeviceDraft;
  readonly #explain: Explanation[];
  readonly #changed: ReadonlySet<string>;
  #state: CliState;

  constructor(dialect: Dialect, draft: DeviceDraft, explain: Explanation[]) {
    this.#dialect = dialect;
    this.#draft = draft;
    this.#explain = explain;
    this.#changed = new Set(draft.touched().flatMap(subtreeRoots));
    this.#state = stateOf(draftTree(dialect, draft));
  }

  /** True if the line returns, has a later value, or has lost its owner. */
  restore({ link, line }: Erasure): boolean {
    const chain = chainOfText(this.#state, line.text);
    if (chain === undefined) return false;
    const placed = configLine(chain);
    const path = formatInstancePath(placed.path);
    if (lineAt(this.#state, placed.path) !== undefined) return true;
    if (line.wasOwned === true && ownersOf(this.#draft, path).length === 0) return true;
    if (line.isPartial === true || !this.#changed.has(link.path) || this.#isUnwanted(path)) return false;
    const next = withoutSideEffects(this.#dialect, this.#state, { action: "set", chain });
    if (next === undefined) return false;
    this.#state = next;
    writeLine(this.#draft, placed, { kind: "service", service: link.service }, this.#explain);
    return true;
  }

  /** This change deletes it or its entry, or a rule forbids it. */
  #isUnwanted(path: string): boolean {
    const draft = this.#draft;
    return subtreeRoots(path).some((root) => {
      const isDeleted = this.#changed.has(root) && draft.base.items.has(root) && draft.item(root) === undefined;
      return isDeleted || draft.linksAt(root).some(({ absent }) => absent === true);
    });
  }
}

/** Undefined if a block around the line no longer exists. */
function chainOfText(state: CliState, texts: readonly string[]): Chain | undefined {
  let chain: Chain = [];
  for (const [at, text] of texts.entries()) {
    const hasChildren = at < texts.length - 1;
    const match = matchLine((chain.at(-1) ?? state.top).pattern, wordsOf(text), { absence: "none", hasChildren });
    if (match === undefined) return undefined;
    chain = extended(state, chain, [...match.groups, match.step]);
    if (hasChildren && !needsChild(match.step.pattern) && lineAt(state, pathOf(chain)) === undefined) return undefined;
  }
  return chain;
}

function notRestored({ link: { service }, line }: Erasure): Diagnostic {
  return {
    code: "line-not-restored" satisfies ErasedLineDiagnosticCode,
    severity: "warning",
    places: [{ kind: "field", path: service }],
    message: `the device erased "${line.text.join(" > ")}" for service ${service}, and this plan does not restore it`,
    remedy: "if you need the line, add it with: tenure load",
  };
}
