/** What the server and every worker need to read and write Temporal's payloads. */
export interface PayloadKey {
  /** 32 bytes in base64. */
  readonly key: string;
  /** In epoch milliseconds, by Temporal's clock. Only what Temporal recorded before then may be in clear text. */
  readonly since: number;
}
