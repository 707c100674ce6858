/** What the write primitives of a two-phase device guarantee, asked of a provider alone: one session for each step. */
import { expect, it } from "vitest";
import { loadProfile } from "../../client/cli/offline/profile-file.ts";
import { digestOf } from "../../graph/canonical-json.ts";
import { loadModuleSet } from "../../graph/documents/typed-documents.ts";
import type { Schema } from "../../model/schema.ts";
import { heldState, type PlannedChange } from "../../plan/apply/verify-change.ts";
import { applyOperations } from "../../plan/compare/apply-operations.ts";
import { compare } from "../../plan/compare/compare.ts";
import { plainDevice } from "../../plan/device/device-words.ts";
import { operationsFromDocuments } from "../../plan/documents/operation-json.ts";
import type { Credentials, DeviceConnection, Provider, SshEndpoint } from "../../providers/capability.ts";
import type { ConfigRead, ReadConfig } from "../../providers/read.ts";
import { type DeviceWriter, writerOf } from "../../providers/write.ts";
import { valueOf } from "./results.ts";
import { servedModules } from "./served-modules.ts";

export interface TwoPhaseDevice {
  readonly provider: Provider;
  readonly profile: string;
  readonly target: Pick<SshEndpoint, "host" | "port" | "hostKey"> & { readonly credentials: Credentials };
  /** Instance path of a leaf of type uint16 or uint32 that is not set and may be 9000. */
  readonly leaf: string;
}

/** Makes a device refuse one coming operation with `operation-failed`. */
export type RefuseOnce = (operation: string) => void;

/** The tests; call it inside a `describe`. `device` is asked for at each test, and every test leaves it as it was. */
export function twoPhaseTests(device: () => TwoPhaseDevice, refuseOnce?: RefuseOnce): void {
  async function session<T>(
    work: (writer: Required<DeviceWriter>, connection: DeviceConnection & ReadConfig) => Promise<T>,
  ): Promise<T> {
    const {
      provider,
      target: { credentials, ...address },
      profile: name,
    } = device();
    const profile = await loadProfile(name);
    const { signal } = new AbortController();
    const connection = await provider.connect({
      endpoint: { kind: "ssh", ...address },
      credentials,
      profile,
      signal,
      deadline: performance.now() + 60_000,
    });
    try {
      return await work(
        writerOf(connection, profile) as Required<DeviceWriter>,
        connection as DeviceConnection & ReadConfig,
      );
    } finally {
      await connection.close();
    }
  }

  let schema: Schema | undefined;
  const running = (): Promise<ConfigRead> =>
    session(async (_, connection) => {
      if (schema === undefined) {
        const served = await servedModules(connection);
        const modules = served.map((module) => ({ ...module, text: digestOf(module.text) }));
        schema = valueOf(
          await loadModuleSet(
            { format: "tenure-module-set/1", modules },
            served.map(({ text }) => text),
          ),
        );
      }
      return connection.readConfig(schema);
    });

  async function change(): Promise<PlannedChange> {
    const { tree: planned } = await running();
    const document = { op: "create", path: device().leaf, after: 9000, causes: [], impact: "ordinary" } as const;
    const operations = valueOf(operationsFromDocuments(planned.schema, [document]));
    return { device: plainDevice, planned, operations, expected: applyOperations(planned, operations) };
  }

  /** Without an id, a plain commit. */
  const commit = ({ operations, planned }: PlannedChange, id?: string): Promise<void> =>
    session(async (writer, connection) => {
      for (const target of writer.locks.targets) await writer.locks.lock(target);
      const sent = { id: "test", operations, base: await connection.readConfig(planned.schema), reveal: () => "" };
      await writer.candidate.edit(sent);
      await writer.candidate.validate();
      await writer.commit(sent, id === undefined ? undefined : { id, seconds: 60 });
      for (const target of writer.locks.targets.toReversed()) await writer.locks.unlock(target);
    });
  const confirm = (id: string) => session(({ confirmedCommit }) => confirmedCommit.confirm(id));
  const cancel = (id: string) => session(({ confirmedCommit }) => confirmedCommit.cancel!(id));
  const held = async (made: PlannedChange) => heldState(made, await running());

  it("case 50: a pending commit outlives its session, keeps other writers out, and is cancelled by its id", async () => {
    const made = await change();
    await commit(made, "cancelled");
    expect(await held(made)).toBe("planned");
    await expect(commit(made, "second")).rejects.toMatchObject({ retryable: true });
    expect(await cancel("cancelled")).toMatchObject({ kind: "done" });
    expect(await confirm("cancelled").catch(() => ({}))).not.toMatchObject({ kind: "done" });
    expect(await held(made)).toBe("previous");
  });

  it("a commit is confirmed from another session; then only its inverse undoes it", async () => {
    const made = await change();
    await commit(made, "confirmed");
    expect(await confirm("confirmed")).toMatchObject({ kind: "done" });
    expect(await cancel("confirmed").catch(() => ({}))).not.toMatchObject({ kind: "done" });
    expect(await held(made)).toBe("planned");
    await commit({
      ...made,
      operations: compare(made.planned, made.expected, { defaultsMode: "explicit" }).operations,
    });
    expect(await held(made)).toBe("previous");
  });

  if (refuseOnce === undefined) return;

  it("case 135: a refused confirm is not reported as nothing pending", async () => {
    await commit(await change(), "pending");
    refuseOnce("commit");
    await expect(confirm("pending")).rejects.toMatchObject({ code: "DeviceRejected" });
    expect(await cancel("pending")).toMatchObject({ kind: "done" });
  });
}
