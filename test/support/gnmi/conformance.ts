/** What the gNMI provider must do against any server: the simulator and the one on ygot run the same tests. */
import { expect, it } from "vitest";
import type { ProviderError } from "../../../providers/error.ts";
import { FIRST, NOTHING, SECOND, box, boxSchema, changeOf, connect } from "./lab.ts";

/** `start` returns the port of a new, empty server. */
export function gnmiConformance(start: (rootGet?: "refused") => Promise<number>): void {
  const seeded = async (rootGet?: "refused"): Promise<number> => {
    const port = await start(rootGet);
    await (await connect(port)).writer.commit(changeOf(NOTHING, FIRST));
    return port;
  };

  it.each([
    { encoding: "json_ietf" },
    { encoding: "proto" },
    { encoding: "json_ietf", read: "top-level" },
    { encoding: "proto", read: "top-level" },
    { encoding: "proto", read: "subscribe" },
    { encoding: "json_ietf", read: "subscribe" },
  ])("reads every value type with %j", async (options) => {
    const { connection, read } = await connect(await seeded(), { options });
    expect(await read()).toEqual(FIRST);
    expect(await connection.readConfig(boxSchema)).toMatchObject({ unmanaged: [], warnings: [] });
  });

  it("reads by top-level node when the root is refused", async () => {
    expect(await (await connect(await seeded("refused"))).read()).toEqual(FIRST);
  });

  it("creates, updates, reorders and deletes with one Set (case 32, case 34, case 38, case 56)", async () => {
    const { read, write } = await connect(await seeded());
    for (const content of [SECOND, FIRST, {}]) {
      await write(content);
      expect(await read()).toEqual(content);
    }
  });

  it("updates and deletes one leaf below an identity key (case 194)", async () => {
    const routes = (more: object): object =>
      box({ routes: { route: [{ family: "tenure-peer:ipv4", prefix: "192.0.2.0/24", ...more }] } });
    const { read, write } = await connect(await start());
    for (const more of [{ metric: 1 }, { metric: 2 }, {}]) {
      await write(routes(more));
      expect(await read()).toEqual(routes(more));
    }
  });

  it("joins updates, or sends several Sets, under a limit of paths (case 187)", async () => {
    const { read, write } = await connect(await start(), { options: { maxSetPaths: 2 } });
    for (const content of [FIRST, SECOND, FIRST, {}]) {
      await write(content);
      expect(await read()).toEqual(content);
    }
  });

  it("accepts the delete of a node that is gone and keeps another client's leaf (case 52, case 73)", async () => {
    const { read, write, writer, changeTo } = await connect(await start());
    await write(box({ hostname: "a", quota: "1" }));
    const change = await changeTo(box({ hostname: "b" }));
    await write(box({ hostname: "a", limit: 3 }));
    await writer.commit(change);
    expect(await read()).toEqual(box({ hostname: "b", limit: 3 }));
  });

  it.each([
    ["confirm", SECOND],
    ["cancel", FIRST],
  ] as const)("can %s a confirmed commit by its id from another connection", async (action, expected) => {
    const port = await seeded();
    const settings = { options: { commitConfirmed: true } };
    const [first, second] = [await connect(port, settings), await connect(port, settings)];
    await first.writer.commit(await first.changeTo(SECOND), { id: "ours", seconds: 600 });
    await first.connection.close();
    expect(await second.read()).toEqual(SECOND);
    await expect(second.write(FIRST)).rejects.toMatchObject({ code: "FailedPrecondition", retryable: true });
    const end = second.writer.confirmedCommit![action]!;
    expect(await end("theirs")).toMatchObject({ kind: "not-pending" });
    expect(await end("ours")).toMatchObject({ kind: "done" });
    expect(await end("ours")).toMatchObject({ kind: "not-pending" });
    expect(await second.read()).toEqual(expected);
  });

  it("reports a change and its rollback by the timer to an ON_CHANGE subscriber", async () => {
    const { connection, writer, changeTo, read } = await connect(await start(), { options: { commitConfirmed: true } });
    const events = connection.watchConfig(boxSchema)[Symbol.asyncIterator]();
    expect((await events.next()).value).toEqual({ kind: "subscribed" });
    await writer.commit(await changeTo(box({ hostname: "a" })), { id: "ours", seconds: 1 });
    const changed = { kind: "changed", paths: [expect.stringMatching(/box\/hostname$/u)] };
    expect([(await events.next()).value, (await events.next()).value]).toEqual([changed, changed]);
    await events.return?.();
    expect(await read()).toEqual({});
  });

  it("does not retry a rejected login", async () => {
    const credentials = { username: "admin", proof: { kind: "password", password: "guess" } } as const;
    await expect(connect(await start(), { credentials })).rejects.toMatchObject({
      code: "AuthenticationFailed",
      retryable: false,
    });
  });

  it("suggests TLS to a plaintext client", async () => {
    await expect(connect(await start(), { endpoint: { mode: "plaintext" } })).rejects.toSatisfy(
      ({ message, remedy }: ProviderError) => /requires? TLS/u.test(message + remedy),
    );
  });
}
