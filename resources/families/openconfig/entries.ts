/** OpenConfig repeats the keys of each list entry in its `config` container. */
import type { ConfigNode } from "../../mapping/config-node.ts";
import type { Scalar } from "../../mapping/location.ts";

type Keys = Readonly<Record<string, Scalar>>;

export function ownedEntry(parent: ConfigNode, list: string, keys: Keys): ConfigNode {
  const entry = parent.at(list, ...Object.values(keys)).create();
  for (const [key, value] of Object.entries(keys)) entry.set(`config/${key}`, value);
  return entry;
}

export function sharedEntry(parent: ConfigNode, list: string, keys: Keys): ConfigNode {
  const entry = parent.at(list, ...Object.values(keys)).share();
  for (const [key, value] of Object.entries(keys)) entry.share(`config/${key}`, value);
  return entry;
}
