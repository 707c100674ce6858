/** `tenure service refresh`, `upgrade` and `export`: commands that work on stored instances, without source files. */
import { join } from "node:path";
import type { Command } from "commander";
import { counted } from "../../../plan/text/value-text.ts";
import { usageError } from "../../cli-error.ts";
import {
  type ChangeFlags,
  type RepairFlags,
  changeFlags,
  changeOptions,
  followChange,
  repairFlags,
  repairOf,
  repairOption,
} from "../changes/change.ts";
import { type CliRun, addCommand, argument, option } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import { reportWarnings } from "../offline/findings.ts";
import { linesText } from "../output/terminal-text.ts";
import { EXPORT_MARKER } from "./service-files.ts";
import { writeNewFiles } from "./write-new-files.ts";

export function addServiceLifecycle(service: Command, cli: CliRun): void {
  addCommand<ChangeFlags & RepairFlags & { readonly all?: true }>(service, cli, {
    usage: "refresh [names...]",
    summary: "Compile stored services again with the present devices, labels, variables and definitions, as one plan.",
    examples: ["tenure service refresh ntp", "tenure service refresh --all --preview"],
    options: [option("--all", "all outdated services"), ...repairFlags(), ...changeFlags()],
    run: async ({ session, args, options }) => {
      if ((options.all === true) === args.length > 0) throw usageError("give either service names or --all");
      const body = {
        ...(await changeOptions(options)),
        services: givenNames(args),
        allTargets: options.allTargets,
        repair: repairOf(options, args.length > 0),
      };
      const started = await session.api.call("POST /v1/service-refreshes", { body });
      reportWarnings(session, started.warnings ?? []);
      return followChange(session, started, options);
    },
  });

  addCommand<ChangeFlags & RepairFlags & { readonly to: string }>(service, cli, {
    usage: "upgrade <definition> [names...]",
    summary: "Plan to move all or the named instances of a definition to another stored version.",
    examples: ["tenure service upgrade customer --to 2", "tenure service upgrade customer acme --to 2 --preview"],
    options: [
      option("--to <version>", "the version; it may be an earlier one").makeOptionMandatory(),
      repairOption(),
      ...changeFlags(),
    ],
    run: async ({ session, args, options }) => {
      const started = await session.api.call("POST /v1/definitions/:definition/upgrade", {
        params: { definition: argument(args, 0) },
        body: {
          ...(await changeOptions(options)),
          to: options.to,
          services: givenNames(args.slice(1)),
          repair: repairOf(options, args.length > 1),
        },
      });
      reportWarnings(session, started.warnings ?? []);
      return followChange(session, started, options);
    },
  });

  addCommand<{ readonly out: string }>(service, cli, {
    usage: "export [names...]",
    summary: "Write all or the named services, and the documents that they use, to files that put without change.",
    examples: ["tenure service export --out network", "tenure service export acme --out acme"],
    options: [
      option("--out <dir>", "write the documents here; existing files are never replaced").makeOptionMandatory(),
    ],
    run: async ({ session, args, options: { out } }) => {
      if (out === "") throw usageError("--out needs a directory");
      const body = { services: givenNames(args) };
      const { files, outdated } = await session.api.call("POST /v1/service-exports", { body });
      // A document may hold a literal secret.
      if (files.length > 0) await writeNewFiles(out, [...files, EXPORT_MARKER], 0o600);
      session.result({ files: files.map(({ path }) => join(out, path)), outdated }, () =>
        linesText([
          `Wrote ${counted(files.length, "file")} to ${out}.`,
          ...(outdated.length === 0 ? [] : [`A put of them refreshes these outdated services: ${outdated.join(", ")}`]),
        ]),
      );
      return ExitCode.ok;
    },
  });
}

function givenNames(names: readonly string[]): readonly string[] | undefined {
  return names.length === 0 ? undefined : names;
}
