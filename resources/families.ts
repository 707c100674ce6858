/** The registry of model families. No other file outside `families/` may import one. */
import { getOrCreate } from "../model/grouped.ts";
import type { DataSchemaNode } from "../model/schema.ts";
import { eosCli, iosCli } from "./families/cli/family.ts";
import { frr } from "./families/frr/family.ts";
import { generic } from "./families/generic/family.ts";
import { ietf } from "./families/ietf/family.ts";
import { iosxe } from "./families/iosxe/family.ts";
import { junos } from "./families/junos/family.ts";
import { openconfig } from "./families/openconfig/family.ts";
import { srlinux } from "./families/srlinux/family.ts";
import type { Capability, ModelFamily } from "./family.ts";
import { CORE_KINDS } from "./kinds.ts";
import type { Kind } from "./kinds/kind.ts";
import { NATIVE, nativeKind } from "./kinds/native.ts";
import { nativeCapability } from "./mapping/native-subtrees.ts";

/** In order of preference: a native model covers more of a device than its standard models do. */
export const FAMILIES: readonly ModelFamily[] = [iosxe, junos, srlinux, openconfig, ietf, iosCli, eosCli, frr];

export const GENERIC_FAMILY: ModelFamily = generic;

/** Those that the record of a put can name. */
export const RECORDED_FAMILIES: readonly ModelFamily[] = [...FAMILIES, GENERIC_FAMILY];

export function recordedFamily(name: string | undefined): ModelFamily | undefined {
  return RECORDED_FAMILIES.find((family) => family.name === name);
}

/** `managedRoots` are the top-level nodes that the device's profile lets Tenure write. Ask `familyFor`, which finds them. */
export function familyOf(managedRoots: readonly DataSchemaNode[]): ModelFamily | undefined {
  return FAMILIES.find(({ recognises, fits }) => {
    if (!managedRoots.some(recognises)) return false;
    return fits?.(new Set(managedRoots.filter(recognises).map(({ name }) => name))) ?? true;
  });
}

/** Core and vendor kinds by the name that documents use, in compile order. */
export const KINDS: ReadonlyMap<string, Kind> = new Map<string, Kind>([
  ...Object.entries(CORE_KINDS),
  ...FAMILIES.flatMap(vendorKindsOf),
  [NATIVE, nativeKind],
]);

const CAPABILITIES = new WeakMap<ModelFamily, ReadonlyMap<string, Capability>>();

export function capabilitiesOf(family: ModelFamily): ReadonlyMap<string, Capability> {
  const all = (): ReadonlyMap<string, Capability> =>
    new Map<string, Capability>([
      ...Object.entries(family.kinds),
      ...vendorKindsOf(family),
      [NATIVE, nativeCapability],
    ]);
  return getOrCreate(CAPABILITIES, family, all);
}

export function capabilityOf(family: ModelFamily, kind: string): Capability | undefined {
  return capabilitiesOf(family).get(kind);
}

function vendorKindsOf({ name, vendorKinds = {} }: ModelFamily): [string, Kind & Capability][] {
  return Object.entries(vendorKinds).map(([kind, implementation]) => [`${name}/${kind}`, implementation]);
}
