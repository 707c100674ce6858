/** The approval signal is in clear text, for any Temporal client to send. Its proof is the whole approval, encrypted. */
import type { ApprovalSignal, ApproveArgs } from "../../../contract/messages.ts";
import { payloadConverter } from "../../../contract/temporal/payload-converter.ts";
import type { PayloadCodec, PayloadList } from "./payload-codec.ts";
import { type Place, place } from "./places.ts";

const VALID_MS = 15 * 60_000;

export interface Proof {
  readonly approval: ApproveArgs;
  readonly expiresAt: number;
  /** Differs for each proof that was issued. */
  readonly id: string;
}

export function approvalSignal(codec: PayloadCodec, workflowId: string, approval: ApproveArgs): ApprovalSignal {
  const { digest, approver, hold } = approval;
  const terms = { digest, approver, hold };
  const content = Buffer.from(JSON.stringify({ approval, expiresAt: Date.now() + VALID_MS }));
  return { ...terms, proof: codec.encryptBytes(placeOf(workflowId, terms), content).toString("base64url") };
}

/** Undefined unless the signal is exactly one that was issued for this workflow. */
export function proofIn(
  codec: PayloadCodec,
  workflowId: string,
  [payload]: NonNullable<PayloadList>,
): Proof | undefined {
  const signal = payload && payloadConverter.fromPayload<unknown>(payload);
  if (typeof signal !== "object" || signal === null || !("proof" in signal)) return undefined;
  const { proof, ...terms } = signal;
  if (typeof proof !== "string" || !Object.values(terms).every((term) => typeof term === "string")) return undefined;
  const bytes = Buffer.from(proof, "base64url");
  const content = codec.decryptBytes(placeOf(workflowId, terms), bytes);
  return content && { ...(JSON.parse(content.toString()) as Omit<Proof, "id">), id: bytes.toString("hex") };
}

function placeOf(workflowId: string, terms: object): Place {
  return place.proof(workflowId, JSON.stringify(Object.entries(terms).sort(([a], [b]) => (a < b ? -1 : 1))));
}
