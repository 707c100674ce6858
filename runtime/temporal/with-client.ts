import { Client, Connection, isGrpcServiceError } from "@temporalio/client";
import { errorMessage } from "../error-message.ts";
import { encryptCalls } from "./payloads/client-calls.ts";
import { PayloadCodec } from "./payloads/payload-codec.ts";
import type { TemporalSettings } from "./settings.ts";
import { TemporalServerError } from "./temporal-server-error.ts";

/** A short-lived connection for checks and set-up. Its errors name the server and the cause. */
export async function withClient<T>(
  settings: TemporalSettings,
  work: (client: Client) => Promise<T>,
  timeoutMs = 30_000,
): Promise<T> {
  const { address, namespace = "default", security, payloadKey } = settings;
  // Lazy and without retries: a failed call names its cause, while `connect` reports only a time-out.
  const connection = Connection.lazy({ address, ...security, interceptors: [] });
  if (payloadKey !== undefined) encryptCalls(connection.workflowService, new PayloadCodec(payloadKey));
  try {
    return await connection.withDeadline(Date.now() + timeoutMs, () => work(new Client({ connection, namespace })));
  } catch (cause) {
    if (!isGrpcServiceError(cause)) throw cause;
    const tls = (security?.tls ?? false) === false ? "without TLS" : "with TLS";
    const reason = errorMessage(cause)
      .replace(/\s+/gu, " ")
      .replace(/ Resolution note: $/u, "");
    throw new TemporalServerError(
      "address-unreachable",
      `Cannot use Temporal at ${address} (${tls}, namespace ${namespace}): ${reason}\n` +
        "Check TEMPORAL_ADDRESS, TEMPORAL_TLS and the credentials.",
      { cause },
    );
  } finally {
    await connection.close();
  }
}
