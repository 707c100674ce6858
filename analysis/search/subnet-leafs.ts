/** Pairs an address with the leaf that holds its length or mask. YANG does not state this, so the names decide. */
import { type DataSchemaNode, type Schema, childSchemas } from "../../model/schema.ts";

const MASK = /(?:mask(?:-?len(?:gth)?)?|prefix-?len(?:gth)?|wildcard(?:-bits)?)$/u;
const ADDRESS = /(?:\bip(?:v[46])?|addr(?:ess)?|prefix|network|subnet)$/u;

/** The nearest address before the mask, or else the first after it. */
export function addressLeafOf(schema: Schema, mask: DataSchemaNode): DataSchemaNode | undefined {
  if (mask.kind !== "leaf" || !MASK.test(mask.name)) return undefined;
  const siblings = [...childSchemas(schema, mask.parent).values()];
  const at = siblings.indexOf(mask);
  const leafs = [...siblings.slice(0, at).reverse(), ...siblings.slice(at + 1)].filter((each) => each.kind === "leaf");
  return leafs.find(({ name }) => ADDRESS.test(name)) ?? leafs.find(({ isKey }) => isKey);
}

export function hasMaskLeaf(schema: Schema, address: DataSchemaNode): boolean {
  return [...childSchemas(schema, address.parent).values()].some((each) => addressLeafOf(schema, each) === address);
}
