/**
 * What the compiler can find wrong, and the list it gathers findings in. A grouping is expanded wherever it is used, so
 * one mistake in it would be found many times: equal findings are kept once. The list is bounded, since a hostile
 * module could otherwise produce a finding for each of its characters.
 */
import type { Diagnostic, Result, SourcePosition } from "../diagnostic.ts";
import type { SetAsideModule } from "../schema.ts";

export type YangDiagnosticCode =
  // Text
  | "illegal-character"
  | "statement-syntax"
  | "unterminated-string"
  | "unterminated-comment"
  | "illegal-escape"
  | "nesting-too-deep"
  // Grammar
  | "not-a-module"
  | "unknown-statement"
  | "statement-not-allowed"
  | "statement-missing"
  | "statement-repeated"
  | "statement-order"
  | "argument-missing"
  | "argument-unexpected"
  | "argument-invalid"
  // Modules
  | "duplicate-module"
  | "duplicate-namespace"
  | "duplicate-prefix"
  | "missing-module"
  | "missing-submodule"
  | "wrong-belongs-to"
  | "circular-import"
  | "circular-include"
  | "version-mismatch"
  | "include-incomplete"
  | "revision-order"
  | "unknown-prefix"
  | "module-set-aside"
  // Definitions
  | "duplicate-definition"
  | "circular-typedef"
  | "circular-grouping"
  | "circular-identity"
  | "circular-feature"
  | "circular-leafref"
  | "unknown-type"
  | "unknown-grouping"
  | "unknown-identity"
  | "unknown-feature"
  | "invalid-if-feature"
  | "unknown-extension"
  | "status-conflict"
  // Expressions
  | "xpath-invalid"
  | "path-invalid"
  | "pattern-invalid"
  | "pattern-anchored"
  | "pattern-too-large"
  // Types
  | "restriction-not-allowed"
  | "restriction-missing"
  | "restriction-wider"
  | "restriction-invalid"
  | "duplicate-enum-or-bit"
  | "leafref-target-not-found"
  | "leafref-to-state"
  | "default-invalid"
  | "default-conditional"
  // Data tree
  | "duplicate-node"
  | "refine-target-not-found"
  | "refine-not-allowed"
  | "augment-target-not-found"
  | "augment-not-allowed"
  | "operation-not-allowed"
  | "deviation-target-not-found"
  | "deviation-conflict"
  | "config-below-state"
  | "key-invalid"
  | "unique-invalid"
  | "mandatory-with-default"
  | "mandatory-not-allowed"
  | "min-above-max"
  | "default-case-invalid"
  | "schema-too-large"
  | "too-many-findings";

export type YangDiagnostic = Diagnostic<YangDiagnosticCode>;

export interface Advice {
  readonly expected?: string;
  readonly remedy?: string;
}

/** For each severity, so that warnings never crowd out an error. */
const MAX_FINDINGS = 500;

export interface Tolerance {
  /** A mistake costs the statement or module that has it and becomes a warning. By default it fails the compile. */
  readonly tolerant?: boolean;
}

export class YangReport {
  readonly #found: YangDiagnostic[] = [];
  readonly #seen = new Set<string>();
  readonly #kept = { error: 0, warning: 0 };
  readonly #setAside = new Map<string, SetAsideModule>();
  #errors = 0;
  #fatal: YangDiagnostic | undefined;
  readonly tolerant: boolean;

  constructor({ tolerant = false }: Tolerance = {}) {
    this.tolerant = tolerant;
  }

  /** Whether compiling must stop, not counting the first `harmless` errors. */
  hasFailed(harmless = 0): boolean {
    return this.tolerant ? this.#fatal !== undefined : this.#errors > harmless;
  }

  /** The outcome of a compile. Tolerated errors become warnings and precede the other warnings. */
  result<T>(value: T | undefined): Result<T, YangDiagnostic> {
    if (this.tolerant && this.#fatal !== undefined) return { kind: "error", diagnostics: [this.#fatal] };
    if (value === undefined || this.hasFailed()) return { kind: "error", diagnostics: this.#found };
    const warnings = [
      ...this.setAsideModules.map(setAsideWarning),
      ...this.#found.filter(({ severity }) => severity === "error").map(asWarning),
      ...this.#found.filter(({ severity }) => severity === "warning"),
    ];
    return { kind: "ok", value, warnings };
  }

  get setAsideModules(): readonly SetAsideModule[] {
    return [...this.#setAside.values()];
  }

  /** Records a module that cannot be used. The first reason is kept. */
  setAside(module: SetAsideModule): void {
    if (!this.#setAside.has(module.name)) this.#setAside.set(module.name, module);
  }

  /** An error that also fails a tolerant compile. */
  fatal(code: YangDiagnosticCode, message: string, position: SourcePosition, advice: Advice): void {
    this.#fatal ??= { code, severity: "error", message, places: placesOf(position), ...advice };
    this.absorb([this.#fatal], { severity: "kept" });
  }

  /** Errors so far; compare before and after a stage to know whether it may be built upon. */
  get errorCount(): number {
    return this.#errors;
  }

  /** Findings are being dropped, so further ones are not worth a costly hint. */
  get isFull(): boolean {
    return Math.max(this.#kept.error, this.#kept.warning) >= MAX_FINDINGS - 1;
  }

  get diagnostics(): readonly YangDiagnostic[] {
    return this.#found;
  }

  /** `positions`: where it stands, then (for duplicates and conflicts) the other place. */
  error(
    code: YangDiagnosticCode,
    message: string,
    positions: SourcePosition | readonly SourcePosition[],
    advice: Advice = {},
  ): void {
    this.#errors += 1;
    this.#add({ code, severity: "error", message, places: placesOf(positions), ...advice });
  }

  warning(
    code: YangDiagnosticCode,
    message: string,
    positions: SourcePosition | readonly SourcePosition[],
    advice: Advice = {},
  ): void {
    this.#add({ code, severity: "warning", message, places: placesOf(positions), ...advice });
  }

  /** Takes over what another list holds, as it is or as warnings only. */
  absorb(other: readonly YangDiagnostic[], options: { readonly severity: "kept" | "warning" }): void {
    for (const each of other) {
      const diagnostic: YangDiagnostic = options.severity === "kept" ? each : asWarning(each);
      if (diagnostic.severity === "error") this.#errors += 1;
      this.#add(diagnostic);
    }
  }

  #add(diagnostic: YangDiagnostic): void {
    if (this.#kept[diagnostic.severity] >= MAX_FINDINGS - 1) return;
    const key = JSON.stringify([diagnostic.code, diagnostic.severity, diagnostic.message, diagnostic.places]);
    if (this.#seen.has(key)) return;
    this.#seen.add(key);
    this.#found.push(diagnostic);
    this.#kept[diagnostic.severity] += 1;
    if (this.#kept[diagnostic.severity] === MAX_FINDINGS - 1) {
      this.#found.push({
        code: "too-many-findings",
        severity: diagnostic.severity,
        message: `more than ${String(MAX_FINDINGS)} findings; the rest are not listed`,
        places: [],
      });
    }
  }
}

function asWarning(diagnostic: YangDiagnostic): YangDiagnostic {
  return { ...diagnostic, severity: "warning" };
}

function setAsideWarning({ name, reason }: SetAsideModule): YangDiagnostic {
  return { code: "module-set-aside", severity: "warning", message: `${name} is set aside: ${reason}`, places: [] };
}

function placesOf(positions: SourcePosition | readonly SourcePosition[]): YangDiagnostic["places"] {
  const list: readonly SourcePosition[] = "line" in positions ? [positions] : positions;
  return list.map((position) => ({ kind: "source", position }));
}
