/** docs/reference/commands.md is the CLI's help. UPDATE_GOLDEN=1 writes it. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { runInProcess } from "../../support/run-cli.ts";
import { ROOT, captures, problemsOf } from "./pages.ts";

const INTRODUCTION = `# Commands

This page is generated from \`--help\`, which also shows examples. \`--json\` and \`--help\` are left out here. See also the
[exit codes](api.md#exit-codes).
`;

/** The rows of the help's tables, each as a term and its description. */
function rowsOf(help: string, heading: RegExp): readonly (readonly string[])[] {
  const tables = help.split("\n\n").filter((block) => /^[A-Z].*:\n {2}\S/u.test(block) && heading.test(block));
  return tables.flatMap((table) =>
    table
      .trim()
      .replace(/\n {3,}/gu, " ")
      .split("\n")
      .slice(1)
      .map((row) => row.trim().split(/ {2,}/u)),
  );
}

function subcommandsOf(help: string): readonly string[] {
  const names = rowsOf(help, /^(?!Arguments)/u).map(([term = ""]) => term.replace(/[ |].*/u, ""));
  return help.includes("[command]") ? names.filter((name) => /^(?!help$|tenure$)[a-z]/u.test(name)) : [];
}

async function helpBelow(words: readonly string[]): Promise<(readonly [string, string])[]> {
  const { out } = await runInProcess([...words, "--help", ...(words.length === 0 ? ["--all"] : [])], {});
  const command = ["tenure", ...words].join(" ");
  if (!out.startsWith(`Usage: ${command}`)) throw new Error(`${command} has no help`);
  const below = await Promise.all(subcommandsOf(out).map((name) => helpBelow([...words, name])));
  return [[command, out], ...below.flat()];
}

const HELP = new Map(await helpBelow([]));

function sectionOf([command, help]: readonly [string, string]): string {
  const escaped = (text: string): string =>
    text.replace(/`[^`]*`|[<*]/gu, (found) => (found.length > 1 ? found : `\\${found}`));
  const [usage = "", description = ""] = help.split("\n\n");
  const rows = rowsOf(help, /^Arguments|^.*\n {2}-/u)
    .filter(([term]) => term !== "--json" && term !== "-h, --help")
    .map(([term = "", ...text]) => [`\`${term}\``, escaped(text.join(" "))].map((cell) => cell.replaceAll("|", "\\|")));
  const table = ["| Argument | Meaning |", "|---|---|", ...rows.map((cells) => `| ${cells.join(" | ")} |`)];
  const heading = `${"#".repeat(command.split(" ").length)} ${command}`;
  const blocks = [
    heading,
    `\`${usage.replace("Usage: ", "")}\``,
    escaped(description),
    ...(rows.length > 0 ? [table.join("\n")] : []),
  ];
  return `\n${blocks.join("\n\n")}\n`;
}

/** An unknown command or option in a command line of the docs. */
function mistakesIn(line: string): readonly string[] {
  const [, group = "", name = ""] = line.replace(/^tenure admin (?=[a-z])/u, "tenure ").split(/[ |]+/u);
  const own = HELP.get(`tenure ${group} ${name}`);
  const help = own ?? HELP.get(`tenure ${group}`);
  const lacksSubcommand =
    own === undefined && /^[a-z]+$/u.test(name) && help?.includes("[options] [command]\n") === true;
  if (help === undefined || lacksSubcommand) return [line];
  const known = captures(help, /(--[a-z-]+)/gu);
  return captures(line, / (--[a-z-]+)/gu)
    .filter((option) => !known.includes(option))
    .map((option) => `${option} in ${line}`);
}

test("docs/reference/commands.md matches the help; UPDATE_GOLDEN=1 rewrites it", () => {
  const file = join(ROOT, "docs", "reference", "commands.md");
  const page =
    INTRODUCTION +
    [...HELP]
      .slice(1)
      .filter(([command]) => !HELP.has(command.replace("tenure", "tenure admin")))
      .map(sectionOf)
      .join("");
  if (process.env["UPDATE_GOLDEN"] === "1") writeFileSync(file, page);
  expect(readFileSync(file, "utf8")).toBe(page);
});

test("the docs use only commands and options that exist", () => {
  const commandLine = /(?:^|`|bin\/)(tenure [a-z].*?)(?=$|`| [#|&] )/gmu;
  expect(problemsOf((_, text) => captures(text.replaceAll("\\\n", ""), commandLine).flatMap(mistakesIn))).toEqual([]);
  expect(["tenure nonsense", "tenure plan nonsense", "tenure plan show --nonsense"].flatMap(mistakesIn)).toHaveLength(
    3,
  );
});
