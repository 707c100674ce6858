import { getOrCreate } from "../../../model/grouped.ts";

/** For a pure function of strings. Each sample asks again for the same entries. */
export function remembered(compute) {
  const results = new Map();
  return (...texts) => getOrCreate(results, texts.join("\n"), () => ({ result: compute(...texts) })).result;
}
