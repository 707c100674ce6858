/** The plans that the manual shows are real output. UPDATE_GOLDEN=1 rewrites them. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { packageRoot } from "../../runtime/package-root.ts";

/** The first block in this language after a text of the page. */
export function blockAfter(page: string, text: string, language: string): string {
  const whole = readFileSync(join(packageRoot, page), "utf8");
  expect(whole).toContain(text);
  return new RegExp(`\`\`\`${language}\\n(.*?)\\n\`\`\``, "su").exec(whole.slice(whole.indexOf(text)))![1];
}

const OUTPUT_BLOCK = /(?<=^```(?:text|console)\n).*?(?=\n```$)/gmsu;

/** Compares all `text` and `console` blocks of a page with these outputs, except for what differs in each run. */
export function expectOutputsInManual(page: string, outputs: readonly string[]): void {
  const file = join(packageRoot, page);
  if (process.env["UPDATE_GOLDEN"] === "1") {
    const remaining = [...outputs];
    writeFileSync(
      file,
      readFileSync(file, "utf8").replace(OUTPUT_BLOCK, (old) => remaining.shift() ?? old),
    );
  }
  const blocks = readFileSync(file, "utf8").match(OUTPUT_BLOCK) ?? [];
  expect(blocks.map(masked)).toEqual(outputs.map(masked));
}

/** Without plan ids, hashes, minutes, seconds and the widths of columns. */
function masked(output: string): string {
  return output
    .replace(/\bp-[a-z0-9]{8}\b/gu, "PLAN")
    .replace(/\b[0-9a-f]{12,}\b/gu, "HASH")
    .replace(/(?<= \d\d):\d\d(?::\d\dZ| UTC)/gu, "h")
    .replace(/ {2,}/gu, "  ");
}
