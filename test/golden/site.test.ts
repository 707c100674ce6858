/**
 * Goals of hosts. Each folder of `site/` is a site: its inputs (what it lacks is taken from `common`), for each of its hosts
 * the exact bytes of the goal, and the notes, or the errors where there is no goal. `UPDATE_GOLDEN=1` writes the outputs
 * anew; read the difference before you keep it.
 */
import { existsSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import serialize from "canonicalize";
import { describe, expect, it } from "vitest";
import { compileSite } from "../../hosts/compile-site.ts";
import { formatDiagnostic } from "../../model/diagnostic.ts";
import { SITES, siteRequests } from "../support/site-fixtures.ts";

describe.each(SITES)("%s", (site) => {
  it.each(siteRequests(site))("$host", (request) => {
    const compiled = compileSite(request);
    const said = compiled.kind === "ok" ? compiled.warnings : compiled.diagnostics;
    // Every goal here would have this note; it has a test of its own.
    const findings = said.filter(({ code }) => code !== "site-not-validated");
    const goal = compiled.kind === "ok" ? compiled.value.text : undefined;
    expectFile(`${site}/06-output-${request.host}.json`, goal);
    expectFile(`${site}/07-output-${request.host}.txt`, findings.map((each) => `${formatDiagnostic(each)}\n`).join(""));
    if (goal !== undefined) expect(serialize(JSON.parse(goal))).toBe(goal);
  });
});

/** `undefined`: there is no such file. */
function expectFile(name: string, text: string | undefined): void {
  const file = fileURLToPath(new URL(`site/${name}`, import.meta.url));
  if (process.env["UPDATE_GOLDEN"] === "1" && text !== undefined) writeFileSync(file, text);
  expect(existsSync(file) ? readFileSync(file, "utf8") : undefined, name).toBe(text);
}

it("sites that say the same in other words have the same goals", () => {
  const goal = (name: string): string =>
    readFileSync(new URL(`site/${name}/06-output-studio.json`, import.meta.url), "utf8");
  expect(goal("second-spellings")).toBe(goal("one-service"));
  expect(goal("json-inputs")).toBe(goal("interlocks"));
});

it("every output belongs to a host", () => {
  for (const site of SITES) {
    const hosts = siteRequests(site).map(({ host }) => host);
    const outputs = readdirSync(new URL(`site/${site}`, import.meta.url)).flatMap(
      (name) => /^0[67]-output-(.*)\.(?:json|txt)$/.exec(name)?.[1] ?? [],
    );
    expect([site, new Set(outputs)]).toEqual([site, new Set(hosts)]);
  }
});
