import type { TransactionTiming } from "../contract/workflows/transaction.ts";
import type { SchemaCache } from "../graph/documents/typed-documents.ts";
import type { GraphStore } from "../graph/store.ts";
import type { ApprovalPolicy } from "../plan/approval/approval-policy.ts";
import type { TemporalPort } from "../runtime/temporal/temporal-port.ts";

/** What every route works with. */
export interface RequestContext {
  readonly store: GraphStore;
  readonly temporal: TemporalPort;
  readonly schemas: SchemaCache;
  readonly timing: TransactionTiming;
  /** The most devices of one all-or-nothing transaction. */
  readonly transactionLimit: number;
  /** The document of the device profiles that were given as files; undefined where there are none. */
  readonly profiles: string | undefined;
  readonly approvalPolicy: ApprovalPolicy | undefined;
  /** The prefix of workflow ids; see contract/temporal/temporal-scope.ts. */
  readonly scope: string;
  readonly version: string;
  /** Fires when the server closes: whoever waits then answers what it has. */
  readonly closing: AbortSignal;
}
