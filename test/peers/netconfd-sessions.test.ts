/** Ending a superseded session on a server that we did not write. */
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import type { DeviceAttempt } from "../../activities/device/write/device-attempt.ts";
import { withRecordedLocks } from "../../activities/device/write/recorded-locks.ts";
import { xmlElement, xmlTextElement } from "../../codec/xml/xml-element.ts";
import type { LockSession, ReportedFacts } from "../../contract/transaction-record.ts";
import * as rpc from "../../providers/netconf/client/operations.ts";
import { netconfProvider } from "../../providers/netconf/netconf-provider.ts";
import { netconfWriter } from "../../providers/netconf/netconf-writer.ts";
import { openSession } from "../../providers/netconf/open-session.ts";
import { describeNetconfd } from "../support/netconfd-suite.ts";
import { startNetconfd } from "../support/netconfd.ts";

const namespace = "urn:tenure:demo:interfaces";

describeNetconfd("superseded sessions on netconfd", () => {
  let peer: Awaited<ReturnType<typeof startNetconfd>>;
  beforeAll(async () => {
    peer = await startNetconfd({ modules: ["tenure-demo-interfaces"] });
  });
  afterAll(() => peer.stop());

  async function logIn(superseded: readonly LockSession[] = []) {
    const [profile] = netconfProvider.profiles;
    const { host, port, user: username, privateKey } = peer;
    const session = await openSession({
      endpoint: { kind: "ssh", host, port, hostKey: { kind: "pinned", sha256: peer.hostKeyFingerprint } },
      credentials: { username, proof: { kind: "private-key", privateKey } },
      profile,
      signal: new AbortController().signal,
      deadline: Infinity,
    });
    onTestFinished(() => session.close());
    const recorded: LockSession[] = [];
    const report = ({ sessions }: ReportedFacts) =>
      Promise.resolve(sessions?.locking && recorded.push(sessions.locking));
    const attempt = { job: { superseded }, progress: {}, report, warn: () => undefined, describe: String };
    const { locks } = await withRecordedLocks(attempt as unknown as DeviceAttempt, netconfWriter(session, profile)!);
    return { session, recorded, lock: () => locks!.lock("candidate") };
  }

  it.for([
    ["persistent", { persist: "p1" }],
    ["tied", {}],
  ] as const)("case 387: gets the lock of a session with a %s confirmed commit", async ([name, persist]) => {
    const old = await logIn();
    await old.lock();
    const leafs = Object.entries({ name, type: "ethernet" }).map(([leaf, value]) =>
      xmlTextElement({ namespace, name: leaf }, value),
    );
    const children = [xmlElement({ namespace, name: "interface", children: leafs })];
    await rpc.editConfig(old.session, {
      target: "candidate",
      config: [xmlElement({ namespace, name: "interfaces", children })],
    });
    await rpc.confirmedCommit(old.session, { timeoutSeconds: 600, ...persist });

    const next = await logIn(old.recorded);
    if ("persist" in persist) await rpc.confirmCommit(next.session, { persistId: persist.persist });
    const { data } = await rpc.getConfig(next.session, { source: "running" });
    expect(JSON.stringify(data).includes(`"${name}"`)).toBe("persist" in persist);
    await rpc.discardChanges(next.session);
    await next.lock();
  });

  it.for([
    ["another login time", (login: string) => login.replace(/\d{4}-/u, "1999-"), /^candidate is locked by session/u],
    ["no recorded login", () => undefined, /process \d+ on .*does not show/u],
  ] as const)("leaves a session with the same id and %s", async ([, change, remedy]) => {
    const other = await logIn();
    await other.lock();
    const next = await logIn(other.recorded.map((each) => ({ ...each, login: change(each.login!) })));
    await expect(next.lock()).rejects.toHaveProperty("remedy", expect.stringMatching(remedy));
    await rpc.unlock(other.session, { target: "candidate" });
  });
});
