/** Specs that mean the same although they differ, so that the laws can be checked on every edit. */
import { isDeepStrictEqual } from "node:util";

/** A route with its preference in each next hop that has none of its own. */
export function withRankedHops({ preference, nextHops, ...route }) {
  return { ...route, nextHops: nextHops.map((hop) => ({ ...hop, preference: hop.preference ?? preference })) };
}

/** The document in the form of `read`, where both mean the same. `earlier` is the reading before the put. */
export function inFormOf(read, wanted, { previous, earlier, exclusive }) {
  if (read === undefined) return wanted;
  // With one member, all and any are the same.
  if (wanted.match !== undefined && wanted.members?.length === 1) return { ...wanted, match: read.match };
  // A route map cannot be empty, so one statement stands for `otherwise`.
  const [only, second] = wanted.statements?.length === 0 ? read.statements : [];
  if (
    only &&
    !second &&
    !only.match &&
    !only.set &&
    only.action === (wanted.otherwise ?? earlier?.otherwise ?? "reject")
  )
    return { ...wanted, statements: [only] };
  // A list that is not exclusive adds to the families that no document has listed, such as those of a group.
  const unlisted = earlier?.addressFamilies?.filter((each) => !previous?.addressFamilies?.includes(each)) ?? [];
  if (wanted.addressFamilies !== undefined && exclusive === false && (wanted.group ?? wanted.name) !== undefined)
    return { ...wanted, addressFamilies: [...new Set([...wanted.addressFamilies, ...unlisted])] };
  return wanted;
}

/** Whether an omitted field reads differently only because another one changed. Both sides are found objects. */
export function followsEdit(field, before, after) {
  if (field === "evi") return [before, after].every(({ spec }) => spec.evi === spec.vni);
  if (!/Policy$|^routeReflectorClient$/u.test(field) || after.spec.group === undefined) return false;
  // A group may have these in only some address families.
  const common = (own, other) => own.filters.filter(({ family }) => other.spec.addressFamilies?.includes(family));
  return (
    !isDeepStrictEqual(before.spec.addressFamilies, after.spec.addressFamilies) &&
    isDeepStrictEqual(common(before, after), common(after, before))
  );
}
