/** What a YANG Patch and a gNMI Set make of a configuration, read by yanglint: valid, and the data of what was desired. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, it } from "vitest";
import { SITE_MODULES, siteData, siteSchema } from "../support/arbitrary-site.ts";
import { carryOut } from "../support/carry-out.ts";
import { describePeer } from "../support/peer-suite.ts";
import { plainTree } from "../support/plain-tree.ts";
import { missingYanglintProgram } from "../support/yanglint.ts";
import type { Json } from "../verdicts/verdict-case.ts";

const PAIRS = 60;
/** The lists of the module whose order means something; yanglint prints the others as they came. */
const ORDERED = new Set(["search", "rule", "step", "cipher"]);

describePeer("plans in other protocols, beside yanglint", missingYanglintProgram(), () => {
  let folder = "";
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), "render-yanglint-"));
    for (const { name, text } of SITE_MODULES) writeFileSync(join(folder, name), text);
  });
  afterAll(() => {
    rmSync(folder, { recursive: true });
  });

  function asYanglintHasIt(data: Json): unknown {
    writeFileSync(join(folder, "data.json"), JSON.stringify(data));
    const modules = SITE_MODULES.map(({ name }) => name);
    const argv = ["-t", "config", "-f", "json", ...modules, "data.json"];
    const { status, stdout, stderr } = spawnSync("yanglint", argv, { cwd: folder, encoding: "utf8" });
    expect(status, stderr + JSON.stringify(data)).toBe(0);
    return JSON.parse(stdout === "" ? "{}" : stdout, (name, value: unknown) =>
      Array.isArray(value) && !ORDERED.has(name) ? value.map((each: unknown) => JSON.stringify(each)).sort() : value,
    );
  }

  it(`${String(PAIRS)} pairs: every result is valid and prints as the desired configuration does`, async () => {
    let results = 0;
    await fc.assert(
      fc.property(siteData(), siteData(), (desired, observed) => {
        const carriedOut = carryOut(plainTree(siteSchema, desired), plainTree(siteSchema, observed));
        const wanted = asYanglintHasIt(desired);
        for (const [server, result] of Object.entries(carriedOut?.results ?? {})) {
          expect(asYanglintHasIt(result), server).toEqual(wanted);
          results += 1;
        }
      }),
      { numRuns: PAIRS, endOnFailure: true },
    );
    console.log(`yanglint read ${String(results)} results of ${String(PAIRS)} pairs`);
    expect(results).toBe(3 * PAIRS);
  });
});
