/** The text of Junos or SR Linux to a data tree. */
import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";
import { getOrCreate } from "../../model/grouped.ts";
import { nearNames } from "../../model/near-names.ts";
import { type Children, type DataNode, NO_CHILDREN, childrenIn } from "../../model/tree.ts";
import type { UnmanagedReason } from "../../model/unmanaged.ts";
import { displayValue, valuesEqual } from "../../model/value.ts";
import { instancePath } from "../data-findings.ts";
import { type ReadDataOptions, TreeAssembler } from "../data-reading.ts";
import type { ReadTree } from "../data-scope.ts";
import { TextLines } from "../text-lines.ts";
import { activateAdvice } from "./activation-advice.ts";
import { type Command, commandsOf } from "./commands.ts";
import { Draft } from "./draft.ts";
import { type Misfit, type Step, pathTextOf, stepsTo } from "./match-words.ts";
import { SetTextError, type Word, statementsOf, withLineFeeds } from "./statements.ts";
import type { SetSyntax } from "./syntax.ts";

export type SetTextDiagnosticCode = "set-text" | "statement-ignored";

export interface SetTextOptions extends ReadDataOptions {
  readonly source: string;
  /** The configuration that the text changes. Default: none. */
  readonly start?: Children;
  /** A person wrote the text, so its keywords may be abbreviated. In a backup, such a word is a keyword that the modules lack. */
  readonly isTyped?: boolean;
}

export interface SetTextTree extends ReadTree {
  /** The nodes that the text sets, moves or deletes, in its order. */
  readonly changes: readonly { readonly verb: "set" | "insert" | "delete"; readonly step: Step }[];
  /** Those of the warnings that are about a `delete` of a missing node. */
  readonly misses: readonly Diagnostic[];
}

const MAX_WARNINGS = 100;
const MAX_LINES_SHOWN = 10;

/**
 * Runs the statements in their order. One that does not fit the modules sets nothing: it is an error, or an unmanaged node
 * if the scope tolerates that. Both name its line. A mistake in quotes or braces is always an error.
 */
export function readSetText(syntax: SetSyntax, given: string, options: SetTextOptions): Result<SetTextTree> {
  const lines = new TextLines(withLineFeeds(given), options.source);
  const reading = new Reading(syntax, lines, options);
  const onAbbreviation = options.isTyped === true ? reading.abbreviated.bind(reading) : undefined;
  try {
    const statements = statementsOf(syntax.vendor, lines.text);
    for (const command of commandsOf(syntax, statements, onAbbreviation)) reading.run(command);
    return reading.result();
  } catch (error) {
    if (!(error instanceof SetTextError)) throw error;
    return failure([textDiagnostic(error, lines)]);
  }
}

export function textDiagnostic(
  { message, offset, remedy }: SetTextError,
  lines: Pick<TextLines, "positionOf">,
): Diagnostic {
  const places = [{ kind: "source", position: lines.positionOf(offset) }] as const;
  return {
    code: "set-text" satisfies SetTextDiagnosticCode,
    severity: "error",
    message,
    places,
    ...(remedy !== undefined && { remedy }),
  };
}

class Reading {
  readonly #lines: TextLines;
  readonly #assembler: TreeAssembler;
  readonly #start: Children | undefined;
  readonly #draft: Draft;
  readonly #changes: SetTextTree["changes"][number][] = [];
  /** By offset, so that a block with an unknown head is reported once. */
  readonly #misfits = new Map<number, Misfit>();
  readonly #deactivated = new Map<string, Misfit>();
  /** Where each leaf was set last. */
  readonly #setAt = new WeakMap<object, number>();
  readonly #abbreviations = new Set<string>();
  readonly #warnings: Diagnostic[] = [];
  readonly #misses: Diagnostic[] = [];
  #isEmpty = true;

  constructor(syntax: SetSyntax, lines: TextLines, options: SetTextOptions) {
    this.#lines = lines;
    this.#assembler = new TreeAssembler(syntax.schema, options, (offset) => lines.positionOf(offset));
    this.#start = options.start;
    this.#draft = new Draft(options.start ?? NO_CHILDREN);
  }

  abbreviated({ text, offset }: Word, keyword: string): void {
    const message = `${text} is read as ${keyword}`;
    if (!this.#abbreviations.has(message)) this.#warn(offset, message);
    this.#abbreviations.add(message);
  }

  run(command: Command): void {
    this.#isEmpty = false;
    // A path inside an excluded list may hold a secret, so not even a mistake in it is reported.
    if (stepsTo(command.step).some(({ parent, schema }) => this.#assembler.skips(parent, schema, command.offset)))
      return;
    if (command.verb === "misfit") {
      this.#misfits.set(command.offset, command);
      return;
    }
    const { verb, step, offset } = command;
    switch (verb) {
      case "set":
        this.#set(step, offset);
        return;
      case "delete":
        this.#delete(this.#deleted(step, command.value), offset);
        return;
      case "replace":
        this.#delete(step, undefined);
        return;
      case "insert":
        if (!this.#draft.move(step, command.where, command.anchor))
          throw new SetTextError(
            offset,
            "insert needs two different entries that exist",
            "set the entry before you insert it",
          );
        this.#changes.push({ verb, step });
        return;
      case "deactivate":
        this.#deactivated.set(pathTextOf(step), {
          code: "deactivated-node",
          message: "deactivated",
          place: step,
          step,
          offset,
          remedy: "activate or delete the node; desired configuration cannot contain deactivated nodes",
        });
        return;
      case "activate":
        if (this.#deactivated.delete(pathTextOf(step))) return;
        throw this.#activateError(step, offset);
      case "annotate":
      case "protect":
      case "unprotect":
        this.#warn(offset, `${verb} is ignored`);
    }
  }

  result(): Result<SetTextTree> {
    if (this.#isEmpty) throw new SetTextError(0, "the text has no configuration statement");
    this.#report([...this.#misfits.values(), ...this.#deactivated.values()].sort((a, b) => a.offset - b.offset));
    for (const [key, node] of this.#draft.roots()) this.#assembler.root.children.set(key, node);
    const read = this.#assembler.result();
    return read.kind === "ok"
      ? ok({ ...read.value, changes: this.#changes, misses: this.#misses }, [...read.warnings, ...this.#warnings])
      : read;
  }

  #activateError(step: Step, offset: number): SetTextError {
    if (this.#start === undefined)
      return new SetTextError(offset, "activate needs a node that this text deactivates", "remove this line");
    const isDesired = new Draft(this.#start).find(step) !== undefined;
    const state = isDesired ? "is already active in" : "is not in";
    const message = `Tenure cannot activate a node on a device. This one ${state} the desired configuration`;
    return new SetTextError(offset, message, activateAdvice(step.schema, isDesired));
  }

  #set(step: Step, offset: number): void {
    const { node } = step;
    if (node?.kind !== "leaf") this.#draft.set(step);
    else {
      const known = this.#draft.find(step);
      const earlier =
        known?.kind === "leaf" && !valuesEqual(known.value, node.value) ? this.#setAt.get(known) : undefined;
      if (earlier !== undefined) this.#warn(earlier, `line ${this.#lineOf(offset)} sets ${node.schema.name} again`);
      const leaf = { ...node, origin: this.#assembler.originOf(node.schema, node.value, "none") };
      this.#setAt.set(leaf, offset);
      this.#draft.set({ ...step, node: leaf });
    }
    this.#changes.push({ verb: "set", step });
  }

  /** `delete ... vrf-target target:1:1` undoes the same `set` line, so it leaves `vrf-target auto`. */
  #deleted(step: Step, value: Step | undefined): Step {
    const siblings = [...childrenIn(this.#draft.find(step)).values()];
    return value !== undefined && siblings.some(({ schema }) => schema !== value.schema) ? value : step;
  }

  /** `offset` is given if the node is expected to exist. */
  #delete(step: Step, offset: number | undefined): void {
    const isFound = this.#draft.delete(step);
    if (!isFound && offset !== undefined) {
      const warning = this.#warn(offset, `nothing to delete: statement not found${this.#nearest(step)}`);
      if (warning !== undefined) this.#misses.push(warning);
    }
    this.#changes.push({ verb: "delete", step });
  }

  /** Names an entry that is spelt nearly as the first missing one. */
  #nearest(step: Step): string {
    const missing = stepsTo(step).find((each) => each.node?.kind !== "container" && !this.#draft.find(each));
    if (missing?.node === undefined || missing.segment.kind === "node") return "";
    const entries = [...this.#draft.siblings(missing).values()].filter(({ schema }) => schema === missing.schema);
    const [nearest] = nearNames(entryName(missing.node), entries.map(entryName));
    return nearest === undefined ? "" : `; the nearest ${missing.schema.name} is ${JSON.stringify(nearest)}`;
  }

  /** An unmanaged node has no position, so its message lists the lines. */
  #report(misfits: readonly Misfit[]): void {
    const tolerated = new Map<string, Misfit[]>();
    for (const misfit of misfits) {
      if (!this.#assembler.tolerates(reasonOf(misfit))) this.#assembler.error(misfit, misfit.offset, reasonOf(misfit));
      else getOrCreate(tolerated, instancePath(misfit.place, misfit.below), () => []).push(misfit);
    }
    for (const [first, ...more] of tolerated.values()) {
      if (first === undefined) continue;
      const shown = [first, ...more.slice(0, MAX_LINES_SHOWN - 1)].map(({ offset }) => this.#lineOf(offset));
      const rest = more.length < MAX_LINES_SHOWN ? "" : ` and ${String(more.length + 1 - MAX_LINES_SHOWN)} more`;
      const message = `${first.message} (line${more.length === 0 ? "" : "s"} ${shown.join(", ")}${rest})`;
      this.#assembler.error({ ...first, message }, first.offset, reasonOf(first));
    }
  }

  /** Returns the warning, if it is shown. */
  #warn(offset: number, text: string): Diagnostic | undefined {
    if (this.#warnings.length > MAX_WARNINGS) return undefined;
    const isShown = this.#warnings.length < MAX_WARNINGS;
    const message = isShown ? text : "more warnings are not shown";
    const places = [{ kind: "source", position: this.#lines.positionOf(offset) }] as const;
    this.#warnings.push({
      code: "statement-ignored" satisfies SetTextDiagnosticCode,
      severity: "warning",
      message,
      places,
    });
    return isShown ? this.#warnings.at(-1) : undefined;
  }

  #lineOf(offset: number): string {
    return String(this.#lines.positionOf(offset).line);
  }
}

function entryName(node: DataNode): string {
  if (node.kind === "entry") return node.keys.map(displayValue).join(" ").trim();
  return "value" in node ? displayValue(node.value) : "";
}

function reasonOf({ code }: Misfit): UnmanagedReason {
  if (code === "deactivated-node") return "deactivated";
  return code === "unknown-node" ? code : "invalid-value";
}
