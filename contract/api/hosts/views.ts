/** The goal file that a host may fetch. */
export interface HostView {
  readonly host: string;
  readonly digest: string;
  /** Which plan exported it, in words. */
  readonly message: string;
  readonly since: string;
}
