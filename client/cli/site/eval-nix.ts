import { access } from "node:fs/promises";
import { resolve } from "node:path";
import type { Command } from "commander";
import { CliError } from "../../cli-error.ts";
import { unreadable } from "../../text-file.ts";
import { ExitCode } from "../exit-code.ts";
import type { Session } from "../session.ts";
import { type CliRun, addCommand, argument, choice } from "../command.ts";
import { runTool } from "./tool.ts";
import { orUnreadable } from "./unreadable.ts";

interface EvalOptions {
  readonly part?: string;
}

export function addEvalNix(site: Command, cli: CliRun): void {
  addCommand<EvalOptions>(site, cli, {
    usage: "eval-nix <file>",
    summary:
      "Evaluate a Nix site model and print it as JSON. Exit code 1 if evaluation fails, 2 if Nix or the file is missing.",
    examples: [
      "tenure site eval-nix examples/site/site.nix",
      "tenure site eval-nix site.nix --part services > services.json",
    ],
    options: [choice("--part <part>", "evaluate only this attribute", ["services", "roles", "launchd-writers"])],
    run: ({ session, args, options }) =>
      orUnreadable(session, async () => {
        const model = await evaluate(session, argument(args, 0), options);
        session.terminal.out(`${model.trim()}\n`);
        return ExitCode.ok;
      }),
  });
}

async function evaluate({ terminal }: Session, name: string, { part }: EvalOptions): Promise<string> {
  // An absolute path cannot be mistaken for an option.
  const file = resolve(name);
  await access(file).catch((error: unknown) => {
    throw unreadable(name, error);
  });
  const attribute = part === undefined ? [] : ["-A", part];
  const { code, out, err } = await runTool("nix-instantiate", ["--eval", "--strict", "--json", ...attribute, file], {
    env: terminal.environment,
  });
  if (code === 0) return out;
  if (code === undefined)
    throw new CliError({
      code: "program-missing",
      message: `${name} cannot be evaluated: Nix is not installed (there is no nix-instantiate on PATH)`,
      remedy: "install Nix, or write the site model in YAML",
    });
  throw new CliError({
    code: "refused",
    message: `Nix cannot evaluate ${name}: ${err.trim().replaceAll(/\s*\n\s*/gu, " ")}`,
  });
}
