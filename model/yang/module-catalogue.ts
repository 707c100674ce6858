/** The texts at hand, by name and revision, and what is still missing among them. */
import { formatPlace } from "../diagnostic.ts";
import { type YangModule, parseYangModule, readModuleHeader } from "./parse-yang-module.ts";
import type { YangSource } from "./statement.ts";
import type { YangDiagnostic, YangReport } from "./yang-report.ts";

export interface ModuleCatalogue {
  /** Every readable module and submodule by name, newest revision first. */
  readonly modules: ReadonlyMap<string, readonly YangModule[]>;
  /** Texts that could not be read, with the reasons. The name is what can be told from the text or the source's name. */
  readonly unreadable: readonly UnreadableSource[];
  /** Tolerated mistakes of a text. They are reported only if the text is used. */
  readonly mistakes: ReadonlyMap<YangModule, readonly YangDiagnostic[]>;
}

export interface UnreadableSource {
  readonly name: string;
  readonly source: YangSource;
  readonly diagnostics: readonly YangDiagnostic[];
}

/**
 * Reads all sources. The same name and revision twice with equal text counts once; with different text it is an error
 * naming both. Sources that cannot be read are kept apart, so that a set is not lost for a text that nobody needs.
 */
export function catalogueModules(sources: readonly YangSource[], report: YangReport): ModuleCatalogue {
  const modules = new Map<string, YangModule[]>();
  const unreadable: UnreadableSource[] = [];
  const mistakes = new Map<YangModule, readonly YangDiagnostic[]>();
  for (const source of report.tolerant ? shallowestFirst(sources) : sources) {
    const parsed = parseYangModule(source, report);
    if (parsed.kind === "error") {
      unreadable.push({ name: guessName(source), source, diagnostics: parsed.diagnostics });
      continue;
    }
    const module = parsed.value;
    if (parsed.warnings.length > 0) mistakes.set(module, parsed.warnings);
    const known = modules.get(module.name) ?? [];
    modules.set(module.name, known);
    const twin = known.find((each) => each.revision === module.revision);
    if (twin === undefined) known.push(module);
    else if (twin.source.text !== module.source.text)
      report.error(
        "duplicate-module",
        `${module.name}${module.revision === undefined ? "" : `@${module.revision}`} is given twice, with different contents`,
        [module.statement.position, twin.statement.position],
      );
  }
  for (const revisions of modules.values()) revisions.sort(newestFirst);
  return { modules, unreadable, mistakes };
}

/** The first of two duplicates is used, and vendors keep platform variants in subfolders. */
function shallowestFirst(sources: readonly YangSource[]): readonly YangSource[] {
  return [...sources].sort((a, b) => a.name.split("/").length - b.name.split("/").length);
}

/** Records that no text of a module or submodule can be used, unless another revision can. */
export function setAsideUnusable(catalogue: ModuleCatalogue, name: string, report: YangReport): void {
  if (catalogue.modules.has(name)) return;
  const broken = catalogue.unreadable.find((each) => each.name === name && each.source.text !== "");
  const error = broken?.diagnostics.find(({ severity }) => severity === "error");
  const namespace = broken && readModuleHeader(broken.source)?.namespace;
  const reason =
    error === undefined
      ? "its YANG file is missing or empty"
      : `${error.message} (${error.places.map(formatPlace).join(", ")})`;
  report.setAside({ name, ...(namespace === undefined ? {} : { namespace }), reason });
}

function newestFirst(a: YangModule, b: YangModule): number {
  const [left, right] = [a.revision ?? "", b.revision ?? ""];
  return left < right ? 1 : left > right ? -1 : 0;
}

function guessName(source: YangSource): string {
  const inText = /(?:^|[\s;}/])(?:sub)?module\s+["']?([A-Za-z_][A-Za-z0-9_.-]*)/.exec(source.text)?.[1];
  return (
    readModuleHeader(source)?.name ?? inText ?? source.name.replace(/^.*[/\\]/, "").replace(/(@.*)?(\.yang)?$/, "")
  );
}

/** The text for a reference: the asked revision, or the newest. */
export function findModule(
  catalogue: ModuleCatalogue,
  name: string,
  revision: string | undefined,
): YangModule | undefined {
  const revisions = catalogue.modules.get(name) ?? [];
  return revision === undefined ? revisions[0] : revisions.find((each) => each.revision === revision);
}
