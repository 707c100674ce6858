export interface CheckView {
  readonly findings: readonly { readonly code: string; readonly place: string }[];
}

/** What a prune dropped, or would drop. */
export interface PruneView {
  readonly alreadyThere: boolean;
  /** Journal records and their bytes; undefined: no segment is old enough. */
  readonly dropped:
    | { readonly first: number; readonly last: number; readonly revisions: number; readonly bytes: number }
    | undefined;
  /** Oldest revision that can still be told. */
  readonly prunedAt: { readonly revision: number; readonly time: string } | undefined;
  /** Time of the newest record in the oldest segment that stays. */
  readonly oldestKept: string | undefined;
  readonly documents: { readonly count: number; readonly bytes: number };
}

export interface BackupView {
  readonly folder: string;
  readonly time: string;
  readonly records: { readonly first: number; readonly last: number; readonly digest: string };
  readonly revision: number;
  /** Ids of the keys without which its secrets cannot be read; they are not in it. */
  readonly secretKeys: readonly string[];
  readonly documents: { readonly count: number; readonly bytes: number };
}
