import type { Command } from "commander";
import { type CliRun, addCommand, choice, option } from "../command.ts";
import type { ServiceCompileOptions } from "./services/compile-files.ts";
import type { BaseFormat } from "./services/read-base.ts";
import { capabilitiesOption, featuresOption, moduleOption, profileOption, yangOption } from "./schema-options.ts";
import { metadataOptions } from "../devices/metadata.ts";

const BASE_FORMATS: readonly BaseFormat[] = ["xml", "json", "goal"];

/** `service compile`, beside the verbs that need a server; what it does is loaded when it runs. */
export function addServiceCompile(service: Command, cli: CliRun): void {
  addCommand<ServiceCompileOptions>(service, cli, {
    usage: "compile <files...>",
    summary:
      "Compile services without a server, and list each rule's data nodes and changes. " +
      "Every target gets the modules of --yang and the configuration of --base. " +
      "Exit code 1: the submission would be refused, or has a warning with --fail-on warning.",
    examples: [
      "tenure service compile --yang examples/yang --base examples/base/two-ports.xml examples/services/trunks.yaml",
      "tenure service compile --yang ./models --base running.xml definition.yaml instances.yaml",
      "tenure service compile --yang ./models --base r1.goal.json --from goal --policy policy.yaml --json service.yaml",
    ],
    options: [
      yangOption().makeOptionMandatory(false),
      profileOption("its rules for reading the base, its secrets and its validation exemptions apply"),
      moduleOption(),
      featuresOption(),
      capabilitiesOption(),
      ...metadataOptions(),
      option("--base <file>", "initial configuration of the targets (default: empty)"),
      choice("--from <format>", "format of the base (default: detected)", BASE_FORMATS),
      option("--policy <file>", "validation policy file; its errors refuse the change"),
      choice(
        "--fail-on <severity>",
        "lowest severity that gives exit code 1; a service that is not consistent is a warning",
        ["warning", "error"],
      ).default("error"),
    ],
    run: async ({ session, args, options }) => {
      const { compileFiles } = await import("./services/compile-files.ts");
      return compileFiles(session, args, options);
    },
  });
}
