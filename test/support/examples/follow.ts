/**
 * Runs the examples of a manual page, compares their output, follows the hints in it, and then searches for secrets.
 * UPDATE_GOLDEN=1 rewrites the output that differs.
 */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { expect } from "vitest";
import { followHint } from "./follow-hint.ts";
import { hintsIn } from "./hints.ts";
import { type Lab, startLab } from "./lab.ts";
import { type Output, PLAN_ID, asOnTerminal, matchOutput } from "./output.ts";
import { type Session, sessionsOf, withDigest } from "./steps.ts";

const ADDED = ["tenure init", "tenure inventory load lab.csv"];
const IMPORTED = [...ADDED, "tenure import --all"];

/** The commands that lead to each start state. They are those of the tutorial. */
const START_STATES: Readonly<Record<string, readonly string[]>> = {
  empty: [],
  added: ADDED,
  imported: IMPORTED,
  adopted: [
    ...IMPORTED,
    "tenure discover '*' --out network/services",
    "git add . && git commit -m 'Adopt the network'",
    "tenure service put network/ --origin net/network --adopt",
    "tenure approve PLAN",
  ],
};

interface Difference {
  readonly line: number;
  readonly command: string;
  readonly shown: readonly string[];
  readonly output: Output;
}

export async function followPage(file: string): Promise<void> {
  const page = readFileSync(file, "utf8");
  const differences: Difference[] = [];
  for (const session of sessionsOf(page)) differences.push(...(await followSession(session)));
  if (process.env["UPDATE_GOLDEN"] === "1" && differences.length > 0) writeFileSync(file, rewritten(page, differences));
  else expect(differences.length, differences.map(describe).join("\n")).toBe(0);
}

async function followSession({ start, devices, steps }: Session): Promise<readonly Difference[]> {
  expect(Object.keys(START_STATES)).toContain(start);
  const lab = await startLab(devices);
  const plans = new Plans();
  const differences: Difference[] = [];
  const setUp = START_STATES[start].map((command) => ({ kind: "hidden", command }) as const);
  const story = [...setUp, ...steps];
  for (const [index, step] of story.entries()) {
    if (step.kind === "restart") await lab.restartServer();
    else if (step.kind === "file") writeFile(lab, step);
    else {
      const output = plans.noticed(await lab.run(plans.resolved(step.command)));
      if (step.kind === "hidden") expect(output.code, `${step.command}\n${output.out}${output.err}`).toBe(0);
      else if (!isAsShown(step, output, plans)) differences.push({ ...step, output });
      const next = story[index + 1];
      const isFollowed = next !== undefined && "command" in next && expectedCode(next.command) === 0;
      if (index >= setUp.length && /\btenure /u.test(step.command))
        await followHints(lab, output, isFollowed ? plans.resolved(next.command) : undefined);
    }
  }
  await lab.expectNoLeak();
  return differences;
}

/** `next`: the command that the story itself runs next. */
async function followHints(lab: Lab, { out, err }: Output, next: string | undefined): Promise<void> {
  for (const hint of hintsIn(`${out}\n${err}`)) {
    if (hint.command === next && hint.people.length === 0) continue;
    expect.soft(await followHint(lab, hint), `the hint "${hint.command}" in:\n${out}${err}`).toEqual([]);
  }
}

function expectedCode(command: string): number {
  return Number(/# exits with (\d+)/u.exec(command)?.[1] ?? 0);
}

/** A command must exit with 0, unless it ends with the comment `# exits with N` and the page shows its error. */
function isAsShown({ command, shown }, output: Output, plans: Plans): boolean {
  const code = expectedCode(command);
  expect(output.code, `exit code of ${command}\n${output.out}${output.err}`).toBe(code);
  const matched = matchOutput(shown, output);
  for (const [onPage, printed] of matched ?? []) plans.learn(onPage, printed);
  const hidesError = code !== 0 && shown.length === 0;
  return matched !== undefined && !hidesError;
}

/** Translates the plan ids and digests of a page into those of this run. */
class Plans {
  readonly #ids = new Map<string, string>();
  readonly #digests = new Map<string, string>();
  #latest = "";

  noticed(output: Output): Output {
    for (const [, id, digest] of output.out.matchAll(/(p-[a-z0-9]{8}) --digest ([0-9a-f]+)/gu)) {
      this.#digests.set(id, digest);
      this.#latest = id;
    }
    // Such a plan is printed without an approval command.
    this.#latest = /^Change (p-[a-z0-9]{8}): .*^It cannot be approved now/msu.exec(output.out)?.[1] ?? this.#latest;
    return output;
  }

  learn(onPage: string, printed: string): void {
    const ids = printed.match(PLAN_ID) ?? [];
    for (const [index, id] of (onPage.match(PLAN_ID) ?? []).entries()) this.#ids.set(id, ids[index]);
  }

  /** `PLAN`, and an id that the page has not shown, mean the latest plan. */
  resolved(command: string): string {
    return withDigest(command)
      .replace(/\b(?:PLAN|p-[a-z0-9]{8})\b/gu, (id) => this.#ids.get(id) ?? this.#latest)
      .replace(/(?<=(p-[a-z0-9]{8}).*) --digest \w+/gu, (_, id) => this.#digestOption(id));
  }

  #digestOption(id: string): string {
    return this.#digests.has(id) ? ` --digest ${this.#digests.get(id)}` : "";
  }
}

/** A `diff` block replaces its context and `-` lines by its context and `+` lines. */
function writeFile(lab: Lab, { name, language, lines }): void {
  const file = resolve(lab.folder, name.replace(/^~/u, lab.home));
  const side = (marks) => lines.flatMap((line) => (marks.includes(line[0]) ? `${line.slice(1)}\n` : [])).join("");
  let content = `${lines.join("\n")}\n`;
  if (language === "diff") {
    const before = readFileSync(file, "utf8");
    expect(before, name).toContain(side(" -"));
    content = before.replace(side(" -"), () => side(" +"));
  }
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
}

function describe({ line, command, output }: Difference): string {
  return `\nLine ${line} does not show the output of: ${command}\n${output.out}(standard error)\n${output.err}`;
}

function rewritten(page: string, differences: readonly Difference[]): string {
  const lines = page.split("\n");
  for (const { line, shown, output } of differences.toReversed()) {
    const printed = asOnTerminal(output.out === "" ? output.err : output.out);
    lines.splice(line - 1, shown.length, ...(printed === "" ? [] : printed.trimEnd().split("\n")));
  }
  return lines.join("\n");
}
