import type { Command } from "commander";
import type { ParentSchemaNode, Schema } from "../../../model/schema.ts";
import { expressionWarnings } from "../../../model/validation/expression-warnings.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { formatTreeDiagram } from "../../../model/yang/tree-diagram.ts";
import { checkProfilePaths } from "../../../plan/device/profile/profile-file.ts";
import { ExitCode } from "../exit-code.ts";
import { table } from "../output/table.ts";
import { type CliRun, addCommand, argument, option } from "../command.ts";
import { reportWarnings } from "./findings.ts";
import { loadProfileFile } from "./profile-file.ts";
import { type ModuleOptions, capabilitiesOption, featuresOption, moduleOption } from "./schema-options.ts";
import { invalidYang, loadYang, moduleSelector, requireNamedModules } from "./schema.ts";
import { compareText } from "../../../model/compare-text.ts";
import { counted } from "../../../plan/text/value-text.ts";

interface CheckOptions extends ModuleOptions {
  readonly profile?: string;
  readonly tolerant?: boolean;
}

export function addYang(program: Command, cli: CliRun): void {
  const yang = program.command("yang").description("Check YANG modules and draw their trees");

  addCommand<CheckOptions>(yang, cli, {
    usage: "check <dir>",
    summary: "Compile the modules in a directory and report every error with file, line and column.",
    examples: [
      "tenure yang check ./models",
      "tenure yang check ./models --module ietf-ip --json",
      "tenure yang check ./models --profile acme-os.yaml",
    ],
    options: [
      moduleOption(),
      featuresOption(),
      capabilitiesOption(),
      option("--tolerant", "report mistakes as warnings and continue, as every other command does"),
      option("--profile <file>", "device profile: warn about its paths that the modules lack"),
    ],
    run: async ({ session, args, options }) => {
      const folder = argument(args, 0);
      const profile = options.profile === undefined ? undefined : await loadProfileFile(options.profile);
      const loaded = await loadYang(folder, options, options.tolerant === true ? "tolerant" : "strict");
      const compiled = compileYang(loaded.sources, loaded.options);
      if (compiled.kind === "error") throw invalidYang(folder, compiled.diagnostics);
      requireNamedModules(folder, compiled.value, options);
      const modules = modulesOf(compiled.value);
      const nodes = countNodes(compiled.value);
      const warnings = [
        ...compiled.warnings,
        ...expressionWarnings(compiled.value),
        ...(profile === undefined ? [] : checkProfilePaths(profile, compiled.value)),
      ];
      session.result({ modules, nodes, warnings }, () => {
        const rows = modules.map((each) => [each.name, each.revision ?? "", each.role, each.features.join(" ")]);
        const total = `${counted(modules.length, "module")}, ${counted(nodes, "data node")}, no error`;
        return `${table(["module", "revision", "role", "features"], rows, "no modules")}\n${total}\n`;
      });
      reportWarnings(session, warnings);
      return ExitCode.ok;
    },
  });

  addCommand<Pick<ModuleOptions, "features">>(yang, cli, {
    usage: "tree <dir> <module...>",
    summary: "Draw the tree diagrams of modules (RFC 8340). MODULE is NAME or NAME@REVISION.",
    examples: ["tenure yang tree ./models ietf-interfaces", "tenure yang tree ./models ietf-interfaces ietf-ip"],
    options: [featuresOption()],
    run: async ({ session, args, options }) => {
      const [folder = "", ...modules] = args;
      const loaded = await loadYang(folder, options, "tolerant");
      const drawn = formatTreeDiagram(loaded.sources, { ...loaded.options, modules: modules.map(moduleSelector) });
      if (drawn.kind === "error") throw invalidYang(folder, drawn.diagnostics);
      session.result({ modules, tree: drawn.value, warnings: drawn.warnings }, () => drawn.value);
      reportWarnings(session, drawn.warnings);
      return ExitCode.ok;
    },
  });
}

interface ModuleLine {
  readonly name: string;
  readonly revision?: string;
  readonly namespace: string;
  readonly role: "implemented" | "imported";
  readonly features: readonly string[];
}

function modulesOf(schema: Schema): readonly ModuleLine[] {
  return [...schema.modules.values()]
    .map(
      ({ name, revision, namespace, importOnly, features }): ModuleLine => ({
        name,
        ...(revision === undefined ? {} : { revision }),
        namespace,
        role: importOnly ? "imported" : "implemented",
        features,
      }),
    )
    .sort((a, b) => compareText(a.name, b.name));
}

function countNodes(within: Schema | ParentSchemaNode): number {
  const children = "roots" in within ? within.roots : within.children;
  let count = children.size;
  for (const child of children.values())
    if (child.kind === "container" || child.kind === "list") count += countNodes(child);
  return count;
}
