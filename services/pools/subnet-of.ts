/** Most models keep the length of an address in a node of its own, which is recognised by its name. */
import { parentPathText } from "../../model/path.ts";
import { type Prefix, parseAddress, parsePrefix, sizeOf } from "../addresses/address.ts";
import type { DesiredDevice } from "../desired-state.ts";

const LENGTH_NAMES = ["prefix-length", "prefix-len", "mask-length", "masklen", "netmask", "subnet-mask", "mask"];

export interface AddressPlace {
  /** Of the leaf or list entry that has the address. */
  readonly path: string;
  /** Those of the entry. Undefined for a leaf. */
  readonly keys: readonly { readonly name: string; readonly value: string }[] | undefined;
}

/** Looks at the other keys, the leaves beside the address, and those in `config` beside it. */
export function subnetOf(
  address: string,
  { path, keys }: AddressPlace,
  items: DesiredDevice["items"],
): Prefix | undefined {
  const parent = keys === undefined ? parentPathText(path) : path;
  const leafAt = (at: string): string | undefined => {
    const item = items.get(at)?.item;
    return item?.kind === "leaf" && item.value.kind === "plain" ? item.value.text : undefined;
  };
  for (const name of LENGTH_NAMES) {
    const length =
      keys?.find((key) => key.name === name)?.value ??
      leafAt(`${parent}/${name}`) ??
      leafAt(`${parent}/config/${name}`);
    if (length !== undefined) return parsePrefix(`${address.replace(/%.*/u, "")}/${lengthOfNetmask(length) ?? length}`);
  }
  return undefined;
}

function lengthOfNetmask(text: string): string | undefined {
  const mask = parseAddress(text);
  if (mask === undefined) return undefined;
  const length = mask.value.toString(2).replaceAll("0", "").length;
  return mask.value + sizeOf({ ...mask, length }) === sizeOf({ ...mask, length: 0 }) ? String(length) : undefined;
}
