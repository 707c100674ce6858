/**
 * The three writes of a transaction: prepare, confirm, cancel. Each is one attempt in one session. Whoever writes asks
 * the owner first: the fence before the first edit, the decision before a confirm.
 */
import type { DeviceActivities } from "../../contract/activities.ts";
import type { CancelResult, ConfirmResult, PrepareResult, WriteTicket } from "../../contract/activities/transaction.ts";
import type { DeviceReference } from "../../contract/device-reference.ts";
import type { AdoptedDocument } from "../../contract/documents.ts";
import { FailureType } from "../../contract/failure.ts";
import type { Item } from "../../model/item.ts";
import type { DataTree } from "../../model/tree.ts";
import { type Lesson, type RefusedDelete, isLesson } from "../../plan/device/device-memory.ts";
import { type DeviceConnection, capabilityMissing } from "../../providers/capability.ts";
import { type SettleRequest, type TwoPhaseWrite, canWriteInTwoPhases } from "../../providers/write.ts";
import type { ConfigRead } from "../../providers/read.ts";
import { ProviderError, ProviderErrorCode, isProviderError } from "../../providers/error.ts";
import type { ProviderRegistry } from "../../providers/registry.ts";
import { CredentialsError } from "../../runtime/credentials.ts";
import type { OwnerClient } from "../../runtime/owner-client.ts";
import type { SecretBox } from "../../runtime/secrets.ts";
import { type DeviceDocuments, type SectionBase, refuseOtherModules } from "./device-documents.ts";
import { withDevice } from "./device-session.ts";
import { canonicalText } from "../documents.ts";
import { isOurLeftover, judgeRunning, rebased } from "./judge-running.ts";
import { MESSAGE_CHARACTERS, lessonOfWrite, refusedDeletes } from "../lessons.ts";
import { type Revealer, revealer } from "./reveal-secrets.ts";
import { staleReasons } from "../stale-reasons.ts";
import { FencedError } from "../to-application-failure.ts";
import { differencesOf, sameContentOn } from "./tree-differences.ts";
import { verifyExpected } from "./verify-expected.ts";

export interface DeviceWriteOptions {
  readonly registry: ProviderRegistry;
  readonly owner: OwnerClient;
  readonly secrets: SecretBox;
  readonly documents: DeviceDocuments;
}

export type DeviceWriteActivities = Pick<DeviceActivities, "prepareDevice" | "confirmDevice" | "cancelDevice">;

export function createDeviceWriteActivities(options: DeviceWriteOptions): DeviceWriteActivities {
  const { registry, owner, secrets, documents } = options;

  async function fence(ticket: WriteTicket, device: DeviceReference): Promise<void> {
    const { transaction, token, persistId, phase } = ticket;
    const refusal = await owner.fence({ transaction, token, device: device.id, persistId, phase });
    if (refusal !== undefined) throw new FencedError(refusal);
  }

  async function keepAdopted(device: DeviceReference, items: readonly Item[]): Promise<{ readonly adopted?: string }> {
    if (items.length === 0) return {};
    const document: AdoptedDocument = { format: "tenure-adopted/1", device: device.id, items };
    return { adopted: await documents.put(canonicalText(document)) };
  }

  async function teach(device: DeviceReference, lesson: Lesson): Promise<void> {
    if (isLesson(lesson)) await owner.teach(device.id, lesson);
  }

  /** What the refusal of a prepare teaches. Whether it can be kept must not decide what becomes of the transaction. */
  async function learnRefusal(
    device: DeviceReference,
    { base, conceal }: Planned,
    error: unknown,
  ): Promise<readonly RefusedDelete[]> {
    if (!isProviderError(error) || error.code !== ProviderErrorCode.DeviceRejected) return [];
    const refused = refusedDeletes(base, error.reports).map((each) => ({
      ...each,
      message: conceal(each.message).slice(0, MESSAGE_CHARACTERS),
    }));
    return teach(device, { refusedDeletes: refused }).then(
      () => refused,
      () => [],
    );
  }

  function settleRequest(base: SectionBase, device: DeviceReference, ticket: WriteTicket): SettleRequest {
    const { profile } = base;
    return {
      schema: base.schema,
      persistId: ticket.persistId,
      sameContent: sameContentOn(base.device),
      judge: ({ tree, basicMode }) => judgeRunning(base, documents.fingerprint(device, profile, tree), basicMode),
      isLeftover: ({ candidate, running }) => {
        const print = ({ tree }: ConfigRead): DataTree => documents.fingerprint(device, profile, tree);
        return isOurLeftover(base, { candidate: print(candidate), running: print(running) }, running.basicMode);
      },
    };
  }

  return {
    prepareDevice: async ({ device, ticket, timing, unrelated }): Promise<PrepareResult> => {
      // Set when the owner let the first edit pass: from then on something may stand on the device.
      const passed = { fence: false };
      let planned: Planned | undefined;
      try {
        const base = await documents.section(ticket.section);
        const revealed = await revealer(base.operations, { device: device.id, owner, secrets });
        planned = { base, conceal: revealed.conceal };
        const { profile } = base;
        return await withDevice({ registry, device, profile }, async (connection): Promise<PrepareResult> => {
          const writer = writerOf(connection);
          refuseOtherModules(device, connection);
          /** What the device is verified against: where it may have moved elsewhere, as it stood under our lock. */
          let present = base;
          const checkBase = (running: ConfigRead): readonly string[] => {
            const tree = documents.fingerprint(device, profile, running.tree);
            const reasons = staleReasons({ base, device, tree, basicMode: running.basicMode, unrelated });
            if (reasons.length === 0 && unrelated === "allow") present = rebased(base, tree);
            return reasons;
          };
          const result = await writer.prepare({
            schema: base.schema,
            operations: base.operations,
            persistId: ticket.persistId,
            confirmSeconds: Math.ceil(timing.confirmWindowMs / 1000),
            checkBase,
            sameContent: sameContentOn(base.device),
            fence: async () => {
              await fence(ticket, device);
              passed.fence = true;
            },
            reveal: revealed.reveal,
          });
          if (result.kind === "stale") return result;
          const { observation, tree } = await documents.keep(device, base, result.readBack);
          const { differences, adopted } = verifyExpected(present, tree, result.readBack.basicMode);
          if (differences.length > 0) return { kind: "unverified", readBack: observation, differences };
          return { kind: "prepared", readBack: observation, ...(await keepAdopted(device, adopted)) };
        });
      } catch (error) {
        const kept = planned === undefined ? [] : await learnRefusal(device, planned, error);
        const conceal = planned?.conceal ?? ((words: string) => words);
        return failedPrepare(error, { sent: passed.fence ? "may-stand" : "nothing-sent", conceal, kept });
      }
    },

    confirmDevice: async ({ device, ticket }): Promise<ConfirmResult> => {
      const decision = await owner.decision(ticket.transaction);
      if (decision !== "confirm") {
        throw new FencedError(
          `transaction ${ticket.transaction} is ${decision === undefined ? "undecided" : "decided abort"}`,
        );
      }
      const base = await documents.section(ticket.section);
      return withDevice({ registry, device, profile: base.profile }, async (connection): Promise<ConfirmResult> => {
        const result = await writerOf(connection).confirm(settleRequest(base, device, ticket));
        const { observation, tree } = await documents.keep(device, base, result.running);
        if (result.kind === "reverted") return { kind: "reverted", observation };
        if (result.kind === "confirmed") await teach(device, lessonOfWrite(base, tree));
        const { differences } = verifyExpected(base, tree, result.running.basicMode);
        return result.kind === "confirmed"
          ? { kind: "confirmed", observation, foreign: differences }
          : { kind: "unsettled", observation, differences };
      });
    },

    cancelDevice: async ({ device, ticket }): Promise<CancelResult> => {
      // Undecided is fine: a lost attempt of an open transaction is cancelled before the next one.
      if ((await owner.decision(ticket.transaction)) === "confirm") {
        throw new FencedError(`transaction ${ticket.transaction} is decided confirm`);
      }
      const base = await documents.section(ticket.section);
      return withDevice({ registry, device, profile: base.profile }, async (connection): Promise<CancelResult> => {
        const result = await writerOf(connection).cancel(settleRequest(base, device, ticket));
        const { observation, tree } = await documents.keep(device, base, result.running);
        if (result.kind === "clean") return { kind: "clean", observation };
        return {
          kind: "unsettled",
          observation,
          differences: differencesOf(base.planned, tree, {
            defaultsMode: result.running.basicMode,
            device: base.device,
          }),
        };
      });
    },
  };
}

/** What a failed prepare was about. */
interface Planned extends Pick<Revealer, "conceal"> {
  readonly base: SectionBase;
}

function writerOf(connection: DeviceConnection): TwoPhaseWrite {
  if (canWriteInTwoPhases(connection)) return connection;
  throw capabilityMissing(connection, "confirmedCommit");
}

interface FailedPrepare extends Pick<Revealer, "conceal"> {
  readonly sent: "nothing-sent" | "may-stand";
  /** Deletes that the device refused, and that later plans know of. */
  readonly kept: readonly RefusedDelete[];
}

/**
 * What a failed prepare means. Before the fence nothing was sent, so trying again is safe where it can help. After it,
 * only a plain refusal by the device is an answer (the provider has undone its edit); everything else has an unknown
 * outcome, which the workflow settles by the persist id.
 */
function failedPrepare(error: unknown, { sent, conceal, kept }: FailedPrepare): PrepareResult {
  if (error instanceof FencedError) {
    return { kind: "refused", code: FailureType.fenced, message: error.message, retry: "never" };
  }
  if (error instanceof CredentialsError && sent === "nothing-sent") {
    return { kind: "refused", code: FailureType.authenticationFailed, message: error.message, retry: "never" };
  }
  if (!isProviderError(error)) throw error;
  const refused = (retry: "later" | "never"): PrepareResult => ({
    kind: "refused",
    code: error.code,
    message: `${conceal(error.message)} (${remedyOf(error, kept)})`,
    retry,
  });
  if (sent === "nothing-sent")
    return refused(error.retryable || error.code === ProviderErrorCode.Cancelled ? "later" : "never");
  if (error.code === ProviderErrorCode.DeviceRejected || error.code === ProviderErrorCode.InvalidArgument)
    return refused("never");
  // Without its cause and the device's other words, which may hold what was to be concealed.
  throw new ProviderError({ code: ProviderErrorCode.OutcomeUnknown, message: conceal(error.message) });
}

/** The plan as it is can only fail again; a new one leaves alone what the device does not let go. */
function remedyOf(error: ProviderError, kept: readonly RefusedDelete[]): string {
  if (kept.length === 0) return error.remedy;
  return `nothing was written; plan again: the new plan leaves ${kept.map(({ path }) => path).join(", ")} alone and carries the rest`;
}
