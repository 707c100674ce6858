/** What the product says about two configuration texts. It reads and compares them as `tenure compare` does. */
import { compareFiles } from "../../../client/cli/offline/compare-files.ts";
import { comparedTrees } from "../../../client/cli/offline/compared-effects.ts";
import { readSaved } from "../../../client/cli/offline/data-file.ts";
import { filterChanges } from "../../../services/filters/filter-changes.ts";
import { cliModel } from "../cli/dialects.ts";
import { valueOf } from "../results.ts";

export const PROFILES = { ios: "cisco-ios-cli", eos: "arista-eos-cli", frr: "frr" };

/** Returns the function that answers for a later text. */
export async function answersFrom(platform, before) {
  const { profile, schema } = await cliModel(PROFILES[platform]);
  const reading = { format: "cli", nodes: "config", defaultsMode: "explicit", profile };
  const read = (text, more) => readSaved(schema, { name: "config", text }, { ...reading, ...more });
  const old = valueOf(await read(before, { role: "observed" }));
  return async (after) => {
    const next = valueOf(await read(after, { role: "desired", replaced: old }));
    const { observed, expected } = compareFiles(next, old, profile, { defaults: "explicit", as: "ops" });
    const files = { before: { name: "old", text: before }, after: { name: "new", text: after } };
    const trees = comparedTrees(profile, { observed, expected, files }, true);
    return filterChanges(profile, trees.before, trees.after);
  };
}

/** Each example with the fate that its list claims. */
export function claimsOf({ permits, denies, modifies }) {
  const lists = { permitted: permits, denied: denies, modified: modifies };
  return Object.entries(lists).flatMap(([fate, items]) => items.map((item) => ({ ...item, fate })));
}

/** The statements of a result that contradict the fate of a sample. */
export function contradictions(change, sample, fate) {
  const said = change.fateOf(sample);
  const isListed = claimsOf(change).some((claim) => claim.fate === fate);
  return [
    said !== fate && said !== "unknown" && `fateOf says ${said}`,
    said === "unknown" && change.verdict !== "unknown" && `fateOf says unknown in an exact answer`,
    fate !== "same" && change.verdict === "same" && "the verdict is same",
    fate !== "same" && change.verdict === "changed" && !isListed && "no item has this fate",
    fate === "permitted" && !change.mayOpen && "mayOpen is false",
  ]
    .filter(Boolean)
    .map((text) => `${JSON.stringify(sample)} is ${fate}, but ${text}`);
}
