/** Planning renders the requests of a YANG protocol as the writer will, so that nobody approves a plan that cannot be sent. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { FailureType } from "../../contract/failure.ts";
import type { DevicePlan } from "../../plan/section/plan-device.ts";
import { isProviderError } from "../../providers/error.ts";
import { writerOf } from "../../providers/write.ts";
import { RefusedError } from "../../server/base/refused-error.ts";
import type { SectionRequest } from "./section-request.ts";

/** The plan's secrets must be stored already. */
export async function refuseInexpressible(
  { connection, knowledge, documents, target, observed }: SectionRequest,
  { operations }: DevicePlan,
): Promise<void> {
  // The preview of a later step of a procedure is planned for a configuration that no read has returned yet.
  if (dialectOf(observed.tree.schema) !== undefined || target.assumed !== undefined) return;
  const { reveal, conceal } = await documents.revealer(target.device, operations);
  try {
    await writerOf(connection, knowledge.profile)?.check?.({ id: "trial", operations, base: observed.read, reveal });
  } catch (error) {
    if (!isProviderError(error)) throw error;
    const message = `${conceal(error.message)}. Nothing was sent.`;
    throw new RefusedError(message, [], FailureType.refused, { remedy: error.remedy });
  }
}
