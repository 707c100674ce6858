/** Ways in which real servers depart from the RFC. None is on unless it is asked for. */
export const quirks = [
  /** Changes stay in the candidate when its lock goes, explicitly or with the session. */
  "unlock-keeps-candidate",
  /** A lock of the candidate is granted although it holds uncommitted changes. */
  "lock-ignores-dirty-candidate",
  /** A confirmed commit may be confirmed or cancelled by anyone, with any persist-id or none. */
  "anyone-confirms",
  /** A confirmed commit that fails still arms its timer. */
  "failed-commit-arms-rollback",
  /** Edit, validate, commit answers ok everywhere and commits nothing. */
  "validate-empties-commit",
  /** A confirmed commit without persist outlives its session. Its timer keeps running, and any commit confirms it. */
  "commit-survives-session",
  /** The running lock is granted while a confirmed commit of another session is pending. */
  "lock-ignores-pending-commit",
  /** While one lock is held, no session gets another, and nobody else writes to any datastore. */
  "one-lock-at-a-time",
  /** A lock of running fails with operation-not-supported. */
  "no-running-lock",
  /** A lock of a modified candidate fails with operation-failed instead of lock-denied. */
  "dirty-candidate-lock-fails",
  /** After cancel-commit the cancelled change is still in the candidate. */
  "cancel-leaves-candidate",
  /** Constraints on the candidate are checked by validate and commit only, not by test-then-set. */
  "candidate-checked-late",
  /** The old case of a choice, and nodes whose `when` became false, stay until the client removes them. */
  "no-implicit-deletes",
  /** A merge with `yang:insert` replaces the entry. */
  "insert-replaces-entry",
  /** One edit that removes a case of a choice and writes another fails. */
  "case-switch-in-one-edit-fails",
  /** An OpenConfig interface that gets an IP address learns a neighbour, and for IPv6 a link-local address. Both show as configuration. */
  "learned-entries-in-config",
  /** An entry of an IOS-XE ACL or prefix list that equals another one is refused, even if the same edit changes that one later. */
  "no-duplicate-filter-entries",
] as const;
export type Quirk = (typeof quirks)[number];
