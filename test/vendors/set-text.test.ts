/** Public Junos and SR Linux configurations on the vendors' modules. See docs/development/simulator.md. */
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { SetTextError } from "../../codec/set-text/statements.ts";
import { type SetSyntax, setSyntaxOf } from "../../codec/set-text/syntax.ts";
import { groupBy } from "../../model/grouped.ts";
import { compileSet } from "../support/resources/module-set.ts";
import { type Scored, score } from "./set-text-score.ts";

const directory = process.env["TENURE_TEXT_DIR"] ?? "";
const refusals = (scored: readonly Scored[]) => scored.filter(({ verdict }) => verdict === "refused").length;

function bestScore(syntaxes: readonly SetSyntax[], text: string): readonly Scored[] {
  try {
    return syntaxes.map((syntax) => score(syntax, text)).sort((a, b) => refusals(a) - refusals(b))[0];
  } catch (error) {
    if (!(error instanceof SetTextError)) throw error;
    const lines = text.split("\n").filter((line) => /^\s*[a-z].*[^{\s]\s*$/u.test(line));
    return lines.map((statement) => ({ statement, verdict: "refused", detail: `file: ${error.message}` }));
  }
}

test.skipIf(directory === "").each(["junos", "srlinux"])(
  "set text of %s loses no statement",
  { timeout: 1_800_000 },
  async (vendor) => {
    const syntaxes: SetSyntax[] = [];
    for (const name of readdirSync(join(directory, "modules")).filter((each) => each.startsWith(vendor))) {
      const schema = await compileSet({
        paths: [join(directory, "modules", name)],
        implement: /conf-|^srl_nokia-(?!tools)/u,
      });
      syntaxes.push(setSyntaxOf(schema)!);
    }
    const files = readdirSync(join(directory, "all", vendor));
    const scored = files.flatMap((file) =>
      bestScore(syntaxes, readFileSync(join(directory, "all", vendor, file), "utf8")).map((each) => ({
        ...each,
        file,
      })),
    );
    const refused = scored.flatMap((each) =>
      each.verdict === "refused" ? `${each.file}: ${each.statement}: ${each.detail}` : [],
    );
    const counts = groupBy(scored, ({ verdict }) => verdict).map((group) => `${group.length} ${group[0].verdict}`);
    console.log(
      [...refused, `${vendor}: ${files.length} files, ${scored.length} statements: ${counts.join(", ")}`].join("\n"),
    );
    expect(scored.length).toBeGreaterThan(0);
    expect(scored.filter(({ verdict }) => verdict === "lost")).toEqual([]);
  },
);
