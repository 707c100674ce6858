/** The registry of model families. No other file outside `families/` may import one. */
import type { DataSchemaNode } from "../model/schema.ts";
import { ietf } from "./families/ietf/family.ts";
import { iosxe } from "./families/iosxe/family.ts";
import { junos } from "./families/junos/family.ts";
import { openconfig } from "./families/openconfig/family.ts";
import { srlinux } from "./families/srlinux/family.ts";
import type { ModelFamily } from "./family.ts";

/** In order of preference: a native model covers more of a device than its standard models do. */
export const FAMILIES: readonly ModelFamily[] = [iosxe, junos, srlinux, openconfig, ietf];

/** `managedRoots` are the top-level nodes that the device's profile lets Tenure write. */
export function familyOf(managedRoots: readonly DataSchemaNode[]): ModelFamily | undefined {
  return FAMILIES.find((family) => managedRoots.some(family.recognises));
}
