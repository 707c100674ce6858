import { Duplex } from "node:stream";
import { expect, onTestFinished, test } from "vitest";
import { startNetconfSession } from "../../providers/netconf/client/netconf-session.ts";
import { lock } from "../../providers/netconf/client/operations.ts";
import { connectSsh } from "../../providers/transport/ssh-connection.ts";
import { describeNetconfd } from "../support/netconfd-suite.ts";
import { startNetconfd } from "../support/netconfd.ts";

/** Holds the hello and what follows back until `count` requests are complete, as a busy machine does. */
function coalescing(channel: Duplex, count: number): Duplex {
  let held: string | undefined = "";
  const stream = new Duplex({
    read: () => undefined,
    write(chunk: Buffer, _encoding, done): void {
      const text = (held ?? "") + chunk.toString();
      held = held !== undefined && text.split("\n##\n").length <= count ? text : undefined;
      if (held === undefined) channel.write(text);
      done();
    },
  });
  channel.on("data", (chunk) => stream.push(chunk));
  return stream;
}

describeNetconfd("netconfd", () => {
  test.each([1, 3])("answers although the hello and %i requests arrive in one read", async (count) => {
    const peer = await startNetconfd({ modules: [] });
    onTestFinished(peer.stop);
    const connection = await connectSsh({
      host: peer.host,
      port: peer.port,
      credentials: { username: peer.user, proof: { kind: "private-key", privateKey: peer.privateKey } },
      hostKey: { kind: "pinned", sha256: peer.hostKeyFingerprint },
    });
    const stream = coalescing(await connection.openSubsystem("netconf"), count);
    const session = await startNetconfSession({ ...connection, stream }, {});
    await lock(session, { target: "candidate" });
    await expect(lock(session, { target: "candidate" })).rejects.toMatchObject({ code: "LockDenied" });
    await session.close();
  });
});
