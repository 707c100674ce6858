/** Where policies belong to an address family, a family that is added to a peer does not get those of the others. */
import type { ResourceRequest } from "../family.ts";
import type { PeerSpec, RouteFilter } from "../kinds/bgp.ts";
import type { IpVersion } from "../kinds/fields.ts";

/** `filtersOf` gives what a family has or inherits once it is active. */
export function refuseUnfilteredFamilies(
  { root, spec, existing, stored }: ResourceRequest<PeerSpec>,
  filtersOf: (family: IpVersion) => readonly RouteFilter[],
): void {
  // A peer that the service created has the policies of other services, and its new families accept all routes.
  const active = existing?.filters?.map(({ family }) => family) ?? stored()?.addressFamilies ?? [];
  const present = existing?.filters ?? active.flatMap(filtersOf).filter(({ policies }) => policies.length > 0);
  const added = (spec.addressFamilies ?? []).filter((family) => !active.includes(family));
  for (const { family, direction, policies, otherwise } of added.flatMap(filtersOf)) {
    const field = `${direction}Policy` as const;
    if (spec[field] !== undefined || policies.length > 0 || (existing !== undefined && otherwise === "reject"))
      continue;
    const filtered = present.find(
      (each) =>
        each.direction === direction && (each.policies.length > 0 || !["accept", otherwise].includes(each.otherwise)),
    );
    if (filtered === undefined) continue;
    const message = `the peer's ${direction} filter for ${filtered.family} would not apply to ${family}; give ${field}`;
    root.refuse("InvalidArgument", field, message);
  }
}
