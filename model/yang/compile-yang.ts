/**
 * The YANG compiler: module texts to one schema (RFC 7950; RFC 6020 for modules of YANG 1).
 *
 * The problem it owns: a device announces modules, revisions, features and deviations, and every codec, comparison and
 * validation needs the one tree they make together. The stages, a file each: lexer -> parse-statements ->
 * check-grammar (together parse-yang-module) -> module-catalogue -> link-modules -> check-statements ->
 * resolve-identities -> expand-tree -> apply-augments -> check-tree -> apply-deviations -> build-schema ->
 * bind-leafrefs -> finish-defaults. Each stage reports all it finds, and the next one runs only when nothing was found
 * that would make it find more; what check-statements finds is of that kind nowhere. Nothing here reads files or throws
 * on input, whatever the input is. A compiled schema can be kept as a text: schema-document.
 *
 * A tolerant compile runs every stage: each leaves out what it found wrong, so that the next one can build on the rest.
 */
import { compareText } from "../compare-text.ts";
import type { Result } from "../diagnostic.ts";
import type { Schema, SchemaModule } from "../schema.ts";
import { applyAugments } from "./tree/apply-augments.ts";
import { applyDeviations } from "./tree/apply-deviations.ts";
import { LeafrefBinder } from "./types/bind-leafrefs.ts";
import { SchemaBuilder } from "./tree/build-schema.ts";
import { checkStatements } from "./syntax/check-statements.ts";
import { checkTree } from "./tree/check-tree.ts";
import type { DraftNode } from "./tree/draft-node.ts";
import { TreeExpander } from "./tree/expand-tree.ts";
import { FeatureSet, type FeatureSelection } from "./linking/feature-set.ts";
import { finishDefaults } from "./types/finish-defaults.ts";
import { type Implement, type ModuleSelector, linkModules } from "./linking/link-modules.ts";
import { type LinkedModule, ScopeTable } from "./linking/linked-module.ts";
import { type ModuleCatalogue, catalogueModules, setAsideUnusable } from "./module-catalogue.ts";
import { DEFAULT_MAX_NODES } from "./tree/node-budget.ts";
import { moduleExtensions } from "./tree/node-properties.ts";
import {
  type ModuleHeader,
  type ModuleReference,
  type YangModule,
  parseYangModule,
  readModuleHeader,
} from "./parse-yang-module.ts";
import { resolveIdentities } from "./linking/resolve-identities.ts";
import { TypeResolver } from "./types/resolve-type.ts";
import { emptyBlock } from "./stored/schema-block.ts";
import type { YangSource, YangStatement } from "./statement.ts";
import { type Tolerance, type YangDiagnostic, type YangDiagnosticCode, YangReport } from "./yang-report.ts";

export { parseYangModule, readModuleHeader };
export type {
  FeatureSelection,
  Implement,
  ModuleHeader,
  ModuleReference,
  ModuleSelector,
  YangDiagnostic,
  YangDiagnosticCode,
  YangModule,
  YangSource,
  YangStatement,
};

export interface CompileOptions extends Tolerance {
  /** Modules whose data nodes exist; what they import is linked besides. `all`: the newest revision of each source. */
  readonly implement: Implement;
  /** Supported features by module (a module not named supports none), or all of every module. */
  readonly features: FeatureSelection;
  /** Modules implemented for their deviations, besides those of `implement`. */
  readonly deviations?: readonly ModuleSelector[];
  /** More schema nodes than this are an error; `DEFAULT_MAX_NODES` when absent. */
  readonly maxNodes?: number;
}

/**
 * Compiles module texts into a schema.
 *
 * Needs: `sources` hold every module that an implemented one imports and every submodule included;
 * more texts do no harm, and one that nobody needs and cannot be read is a warning.
 * Guarantees of a value: every name is resolved, every leafref has its target, defaults are canonical, keys exist and
 * stand in schema order; equal input gives an equal schema. `modules` is by name; a second revision that is only
 * imported stands under `name@revision`.
 * Errors: all that the stage which failed could find, each with `file:line:column`, both places for conflicts.
 * A tolerant compile fails only if no module is usable or `maxNodes` is exceeded.
 */
export function compileYang(sources: readonly YangSource[], options: CompileOptions): Result<Schema, YangDiagnostic> {
  const report = new YangReport(options);
  const modules = linkSources(sources, options, report);
  const unusable = report.hasFailed() || (modules.length === 0 && report.errorCount > 0);
  return report.result(unusable ? undefined : compileLinked(modules, options, report));
}

/** Of one name the implemented revision first, then the newest. */
function byNameAndRevision(a: LinkedModule, b: LinkedModule): number {
  if (a.name !== b.name) return compareText(a.name, b.name);
  if (a.implemented !== b.implemented) return a.implemented ? -1 : 1;
  return compareText(b.revision ?? "", a.revision ?? "");
}

function linkSources(
  sources: readonly YangSource[],
  options: CompileOptions,
  report: YangReport,
): readonly LinkedModule[] {
  const catalogue = catalogueModules(sources, report);
  const { implement, deviations = [] } = options;
  const modules = linkModules(catalogue, implement === "all" ? implement : [...implement, ...deviations], report);
  reportUnreadable(catalogue, implement, report);
  return modules;
}

/** Linking reports unreadable texts that it needs; the others are errors only when everything is to be implemented. */
function reportUnreadable(catalogue: ModuleCatalogue, implement: Implement, report: YangReport): void {
  const reported = new Set(report.diagnostics);
  for (const each of catalogue.unreadable) {
    if (implement === "all") setAsideUnusable(catalogue, each.name, report);
    if (each.diagnostics.some((diagnostic) => reported.has(diagnostic))) continue;
    report.absorb(each.diagnostics, { severity: implement === "all" ? "kept" : "warning" });
  }
}

function compileLinked(
  linked: readonly LinkedModule[],
  options: CompileOptions,
  report: YangReport,
): Schema | undefined {
  // In this order whatever the order of the sources, on which the order of augmented nodes would depend otherwise.
  const modules = [...linked].sort(byNameAndRevision);
  const features = new FeatureSet(options.features, report);
  const scopes = new ScopeTable(report);
  const types = new TypeResolver(features, report);
  const found = checkStatements(modules, scopes, report);
  // What is wrong up to here is wrong by itself and leads to no other error.
  const before = report.errorCount;
  for (const { statement, scope } of found.types) types.resolve(statement, scope);
  const identities = resolveIdentities(modules, features, report);
  for (const unit of modules.flatMap(({ units }) => units)) features.ignoreMustsOfOtherPlatforms(unit);
  const expander = new TreeExpander(features, scopes, report, { maxNodes: options.maxNodes ?? DEFAULT_MAX_NODES });
  const implemented = modules.filter((module) => module.implemented);
  const drafts = new Map<string, DraftNode>();
  for (const module of implemented) drafts.set(module.name, expander.expandModule(module));
  const units = implemented.flatMap((module) => module.units);
  applyAugments(units, drafts, expander, report);
  // Groupings that nothing uses are part of the module, and can be wrong as well.
  for (const grouping of found.groupings)
    if (grouping.scope.unit.module.implemented) expander.expandUnusedGrouping(grouping);
  if (report.hasFailed(before)) return undefined;
  for (const root of drafts.values()) checkTree(root, report);
  const deviatedBy = applyDeviations(modules, drafts, report);
  if (report.hasFailed(before)) return undefined;

  const builder = new SchemaBuilder(types, report);
  const binder = new LeafrefBinder({
    rootOf: (name) => {
      const module = modules.find((each) => each.name === name);
      const root = drafts.get(name) ?? (module && expander.expandModule(module));
      if (root !== undefined) drafts.set(name, root);
      return root;
    },
    leafOf: (draft, from) => builder.leafOf(draft, from),
    report,
  });
  builder.binder = binder;
  const top = emptyBlock();
  for (const module of implemented) {
    const draft = drafts.get(module.name);
    if (draft !== undefined) builder.addRoots(draft, top);
  }
  binder.resolveAll();
  // Reading defaults takes every leafref's target.
  if (report.hasFailed()) return undefined;
  const schemaModules = new Map<string, SchemaModule>();
  // Implemented revisions first, so that they get the plain names.
  for (const module of [...implemented, ...modules.filter((each) => !each.implemented)]) {
    const key = schemaModules.has(module.name) ? `${module.name}@${module.revision ?? ""}` : module.name;
    schemaModules.set(key, {
      name: module.name,
      namespace: module.namespace,
      prefix: module.prefix,
      revision: module.revision,
      yangVersion: module.yangVersion,
      importOnly: !module.implemented,
      features: features.enabled(module),
      deviatedBy: [...(deviatedBy.get(module.name) ?? [])].sort(),
      extensions: moduleExtensions(module),
    });
  }
  const namespaces = new Map([...modules, ...implemented].map((module) => [module.namespace, module.name]));
  const schema: Schema = {
    modules: schemaModules,
    roots: top.children,
    rootChoices: top.choices,
    operations: top.operations,
    notifications: top.notifications,
    identities,
    namespaces,
    setAside: report.setAsideModules,
    absent: builder.absent.byParent,
  };
  finishDefaults(builder.openDefaults, found.typedefs, { schema, modules, types, report });
  return schema;
}
