import { workflowInfo } from "@temporalio/workflow";
import type { ApplyTransactionInput, ApplyTransactionResult } from "../../contract/workflows/transaction.ts";
import { transactionControl } from "../activity-proxies.ts";

/** The result of a child transaction that was terminated or failed, once recovery has concluded it. */
export function recoveredResult(
  input: ApplyTransactionInput,
  parent = workflowInfo().workflowId,
): Promise<ApplyTransactionResult> {
  return transactionControl(input.timing).awaitRecovery({ input, parent });
}
