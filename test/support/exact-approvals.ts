/** Switches a data directory to a policy under which every approval is for one exact plan. */
import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parse } from "yaml";
import type { RawApi } from "./raw-api.ts";

/** Its other rules stay. Returns the function that switches back. */
export function writeExactPolicy(folder: string): () => void {
  const configFile = join(folder, "config.yaml");
  const before = readFileSync(configFile, "utf8");
  const config = parse(before);
  const { policy: file, author = "may-approve", ...approval } = config.approval ?? {};
  const onePerson = {
    kind: "approval-policy",
    name: author === "may-approve" ? "author-may-approve" : "another-person",
    author,
  };
  const policy = file === undefined ? onePerson : parse(readFileSync(resolve(folder, file), "utf8"));
  writeFileSync(join(folder, "exact-policy.yaml"), JSON.stringify({ ...policy, lastingApprovals: false }));
  writeFileSync(configFile, JSON.stringify({ ...config, approval: { ...approval, policy: "exact-policy.yaml" } }));
  return () => writeFileSync(configFile, before);
}

/** An approval that `work` gives stays exact afterwards. */
export async function underExactPolicy<T>(
  { folder, api }: { readonly folder: string; readonly api: RawApi },
  work: () => Promise<T>,
): Promise<T> {
  const switchBack = writeExactPolicy(folder);
  await api.post("/policy/reload", {});
  try {
    return await work();
  } finally {
    switchBack();
    await api.post("/policy/reload", {});
  }
}
