/**
 * Convergence on other projects' configurations, which are not in this repository. See "Real FRR" in docs/development/testing.md.
 * Each file is one test: from an empty router to the file, on to the next file, and back to empty. The router judges.
 */
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import {
  daemonsFor,
  portable,
  printedBy,
  putFile,
  routerWith,
  runningText,
  settingsOf,
} from "../support/cli/frr-goals.ts";
import { commandLine, summary } from "../support/cli/lab.ts";
import { startSite } from "../support/pipeline-site.ts";

const FOLDER = process.env["TENURE_FRR_CONFIGS"];
const RELEASE = process.env["TENURE_FRR_RELEASE"] ?? "8.4";
/** The path of frr-reload.py, to measure it in place of Tenure. */
const RELOAD = process.env["TENURE_FRR_RELOAD"];

const files = FOLDER === undefined ? [] : readdirSync(FOLDER).sort();
const textOf = (at) => portable(readFileSync(join(FOLDER, files[at % files.length]), "utf8"));

/** FRR prints the kernel's forwarding state, which `--replace` would change if the file lacked these lines. */
const forwardingOf = ({ printed }) => printed.match(/^no ip(?:v6)? forwarding\n/gmu)?.join("") ?? "";

let site;
let cli;
const names = new Map();
const counts = {};

async function byTenure(router, text) {
  if (!names.has(router)) {
    names.set(router, `r${names.size}`);
    await cli.add(names.get(router), router.port, router.login);
    // A later router may get the same port.
    onTestFinished(() => cli.ok(`device remove ${names.get(router)}`));
  }
  const load = `load ${names.get(router)} @ --replace / --json`;
  const first = await cli.tenure(load, text);
  // Some files name a route map or list that they do not define.
  const statements = first.code === 0 ? null : first.text.match(/ --expect-loss [\w.:/-]+/gu);
  const planned = statements === null ? first : await cli.tenure(load + [...new Set(statements)].join(""), text);
  if (planned.code !== 0) return { isSuccess: false, report: planned.text };
  const plan = JSON.parse(planned.out);
  // A plan without changes needs no approval.
  if (plan.state === "applied") return { isSuccess: true, report: planned.out };
  const report = summary(await site.apply(plan));
  return { isSuccess: report.startsWith("applied"), report };
}

async function byReload(router, text) {
  await putFile(router, text);
  const script = 'mkdir -p /var/log/frr; python3 "$0" --reload /run/goal.conf >/dev/null 2>&1';
  const child = router.spawn("timeout", "200", "sh", "-c", script, RELOAD);
  const code = await new Promise((resolve) => child.on("close", resolve));
  return { isSuccess: code === 0, report: `exit code ${code}` };
}

async function move(router, goal, text) {
  const before = settingsOf(await runningText(router));
  const { isSuccess, report } = await (RELOAD === undefined ? byTenure : byReload)(router, text);
  const after = settingsOf(await runningText(router));
  const wanted = settingsOf(goal.printed);
  const missing = wanted.filter((line) => !after.includes(line));
  const extra = after.filter((line) => !wanted.includes(line));
  const details = { report, missing: missing.slice(0, 5), extra: extra.slice(0, 5) };
  if (missing.length + extra.length === 0)
    return { score: isSuccess ? "converged" : "converged with an error", details };
  if (isSuccess) return { score: "falsely reported", details };
  return { score: after.join("\n") === before.join("\n") ? "unchanged" : "half changed", details };
}

describe.skipIf(FOLDER === undefined)(`FRR ${RELEASE}`, () => {
  beforeAll(async () => {
    site = await startSite();
    cli = commandLine(site);
  });

  afterAll(async () => {
    process.stdout.write(`moves: ${JSON.stringify(counts)}\n`);
    await site?.stop();
  });

  for (const [at, file] of files.entries())
    test(`${file} converges`, { timeout: 900_000 }, async () => {
      const texts = { "from empty": textOf(at), "to the next file": textOf(at + 1), "to empty": "" };
      const daemons = daemonsFor(Object.values(texts).join("\n"));
      const start = async (text) => {
        const { router } = await routerWith(RELEASE, daemons, text);
        onTestFinished(() => router.stop());
        return router;
      };
      let router = await start("");
      const failures = [];
      for (const [name, text] of Object.entries(texts)) {
        const goal = await printedBy(RELEASE, daemons, text);
        // frr-reload.py needs the router's spelling. Tenure also gets the author's, if the router accepts all of it.
        const isAsWritten = RELOAD === undefined && name === "from empty" && goal.refusals.length === 0;
        const { score, details } = await move(router, goal, isAsWritten ? forwardingOf(goal) + text : goal.printed);
        counts[score] = (counts[score] ?? 0) + 1;
        if (score === "converged") continue;
        failures.push(name);
        process.stdout.write(`${score}: ${file} ${name}: ${JSON.stringify(details)}\n`);
        router = await start(text);
      }
      expect(failures).toEqual([]);
    });
});
