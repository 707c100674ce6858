import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { runInProcess } from "../run-cli.ts";
import { routersProblem } from "../../../client/demo/frr-router.ts";

/** In CI, a machine that cannot run routers fails their tests. */
export const lacksRouters = routersProblem() !== undefined && process.env["CI"] === undefined;

/** Commands against a site. `@` in a line stands for a file with the given text. */
export function commandLine(site) {
  let files = 0;
  const tenure = async (line, text = "") => {
    const file = join(site.folder, `input-${(files += 1)}.${/^(?:kind|checks):/u.test(text) ? "yaml" : "cfg"}`);
    writeFileSync(file, text, { mode: 0o600 });
    const words = (Array.isArray(line) ? line : line.split(" ")).map((word) => word.replace(/@$/u, file));
    const { code, out, err } = await runInProcess(words, { TENURE_HOME: site.folder, TENURE_ACTOR: "operator1" });
    return { code, out, text: out + err };
  };
  const ok = async (line, text) => {
    const run = await tenure(line, text);
    if (run.code !== 0) throw new Error(`${line}: ${run.text}`);
    return run.out;
  };
  const plan = async (line, text) => JSON.parse(await ok(`${line} --json`, text));
  const add = async (name, port, login, more = "--provider cli") => {
    await ok(
      `device add ${name} --address 127.0.0.1:${port} --credentials file:@ --accept-new-host-key ${more}`,
      JSON.stringify(login),
    );
    await ok(`import ${name}`);
  };
  return { tenure, ok, plan, add, apply: async (line, text) => summary(await site.apply(await plan(line, text))) };
}

export function summary({ state, reason = "", outcomes }) {
  const kinds = outcomes.map(({ name, kind }) => `${name} ${kind}`).sort();
  return `${state}: ${kinds.join(", ")}. ${reason} ${outcomes.map(({ message }) => message).join(" ")}`.trim();
}

export function linesService(name, targets, rules, parameters = {}) {
  return `kind: definition\nname: ${name}\nversion: "1"\nrules: ${JSON.stringify(rules)}\n---
kind: service\nname: ${name}\ndefinition: ${name}\ntargets: [${targets}]\nparameters: ${JSON.stringify(parameters)}\n`;
}

/** Independent of the order of lines within a block. */
export function sortedConfig({ lines }) {
  return lines.flatMap((line) => [line.text, ...sortedConfig(line).map((each) => `${line.text} > ${each}`)]).sort();
}
