/** Where a store keeps what must last, and who may write it: the data directory, or PostgreSQL. */
import type { FileOperations } from "../disk/files.ts";
import type { StoreError } from "../store-error.ts";

export interface PostgresSettings {
  readonly url: string;
  /** How long after the leader's last renewal another server may take over. */
  readonly leaseMs?: number | undefined;
}

export interface Leader {
  readonly epoch: number;
  /** Host and process, for people. */
  readonly holder: string;
  /** ISO 8601, UTC. */
  readonly since: string;
  /** The address of its API, once it has announced one. */
  readonly address: string | undefined;
}

export interface StandbyNotice {
  readonly server: string;
  /** Host and process, for people. */
  readonly holder: string;
  /** A digest of each setting. */
  readonly policies: Readonly<Record<string, string>>;
}

export interface Standbys {
  announce(notice: StandbyNotice, validMs: number): Promise<void>;
  list(): Promise<readonly StandbyNotice[]>;
}

/** Holds the lock of the local data directory until it is closed. */
export interface Backend {
  readonly kind: "directory" | "postgres";
  /** For messages. Never holds a password. */
  readonly description: string;
  /** For a follower. Writing a file that is kept in the database fails with `not-leader`. */
  readonly files: FileOperations;
  /** Absent for a data directory. */
  readonly standbys?: Standbys;
  /** Undefined while another server leads. Error: `database-unavailable`. */
  tryLead(): Promise<Claim | undefined>;
  /** Undefined if no lease is running. Error: `database-unavailable`. */
  leader(): Promise<Leader | undefined>;
  /** The names of the database's replicas, unless one is synchronous. Error: `database-unavailable`. */
  asynchronousReplicas(): Promise<readonly string[]>;
  close(): Promise<void>;
}

/** The exclusive right to write. It renews itself until it is released or lost, and is never regained. */
export interface Claim {
  readonly epoch: number;
  /** Takes paths in the data directory on both back ends. Every write checks the epoch. */
  readonly files: FileOperations;
  /** The storage held no journal when this claim began. */
  readonly isNew: boolean;
  /**
   * Resolves to the reason when another server has taken over, a read failed, a write has an unknown result, or the
   * lease could not be renewed in time. Every later write fails. Close the store then. Stays pending after `release`.
   */
  readonly lost: Promise<StoreError>;
  /** Differs in a copy of the storage. Needs: the journal was opened. */
  storageId(): Promise<string>;
  /** Errors: `not-leader`, `database-unavailable`. */
  renew(): Promise<void>;
  /** Resolves if the claim held at some moment after the call. Errors as for `renew`. */
  confirm(): Promise<void>;
  /** Publishes the address of the leader's API. */
  announce(address: string): Promise<void>;
  /** Lets another server lead at once. Never fails: without the database, the lease runs out. */
  release(): Promise<void>;
}
