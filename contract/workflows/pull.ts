/** Input and result of a pull. Its request and its files are stored documents, and encrypted. */

export interface PullFilesInput {
  readonly submission: string;
  /** The digest of a `tenure-pull-request/1` document. */
  readonly request: string;
  readonly actor: string;
}

export interface PullFilesResult {
  /** The digest of a `tenure-pulled-files/1` document. */
  readonly files: string;
}

export interface PullActivities {
  computePull(input: PullFilesInput): Promise<PullFilesResult>;
}
