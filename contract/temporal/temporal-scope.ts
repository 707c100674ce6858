/**
 * Keeps data directories apart within one Temporal namespace. The first one uses plain names; every other one has a
 * scope, such as `5f0c81d2:`, in front of its task queues, workflow ids and schedule ids.
 */
const SCOPE = /^[0-9a-f]{8}:/u;

export function scopeOf(name: string): string {
  return SCOPE.exec(name)?.[0] ?? "";
}

export function unscoped(name: string): string {
  return name.replace(SCOPE, "");
}

/** Replaces any scope that the name has: a copied data directory holds workflow ids of its original. */
export function scoped(scope: string, name: string): string {
  return scope + unscoped(name);
}
