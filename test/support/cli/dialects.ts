/** Built-in CLI profiles with their schemas. */
import { loadProfile } from "../../../client/cli/offline/profile-file.ts";
import { dialectModule, dialectOf } from "../../../codec/cli/dialect.ts";
import { configText } from "../../../codec/cli/print-lines.ts";
import { mapOk } from "../../../model/diagnostic.ts";
import { messagesOf } from "../../../model/coded-text.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { plannedCommands } from "../../../plan/cli/planned-commands.ts";
import { applyOperations } from "../../../plan/compare/apply-operations.ts";
import { compareGoal } from "../../../plan/device/compare-device.ts";
import { plainDevice } from "../../../plan/device/device-words.ts";
import { readData } from "../../../plan/device/read-data-file.ts";
import { valueOf } from "../results.ts";

const schemas = new Map();

export async function cliModel(name, daemons = [], ownPatterns = []) {
  const profile = await loadProfile(name);
  const extension = ownPatterns.length > 0 && { patterns: [...profile.dialect.patterns, ...ownPatterns] };
  const text = dialectModule({ ...profile.dialect, ...extension, daemons });
  const schema = getOrCreate(schemas, text, () =>
    valueOf(compileYang([{ name, text }], { implement: "all", features: "all" })),
  );
  const read = (config, isVerbatim = false) =>
    valueOf(readData(schema, { name: "config", text: `${config}\n!` }, { format: "cli", nodes: "config", isVerbatim }));
  const operations = (from, to) =>
    compareGoal(to, from, { defaultsMode: "explicit", device: { ...plainDevice, quirks: profile.quirks } }).operations;
  const plan = (before, after) => {
    const tree = read(before);
    return mapOk(plannedCommands(tree, applyOperations(tree, operations(tree, read(after)))), withSentences);
  };
  return { profile, schema, read, operations, plan, print: (tree) => configText(dialectOf(schema), tree.roots) };
}

/** Planned commands, with the sentence of each note in its place. */
export function withSentences(plan) {
  const notes = ["warnings", "affected", "unsure"].map((name) => [name, messagesOf(plan[name] ?? [])]);
  return { ...plan, ...Object.fromEntries(notes) };
}
