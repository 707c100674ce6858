import { describe, expect, it } from "vitest";
import { createAuthority } from "../../../../simulator/protocols/certificates.ts";
import { gnmiConformance } from "../../../support/gnmi/conformance.ts";
import {
  FIRST,
  NOTHING,
  SECOND,
  TLS,
  USER,
  box,
  boxSchema,
  changeOf,
  connect,
  startDevice,
} from "../../../support/gnmi/lab.ts";

describe("the gNMI provider against the simulator", () => {
  gnmiConformance(async (rootGet) => (await startDevice({ rootGet })).port);

  it.each([
    [{ kind: "fail", tag: "invalid-value", message: "MTU is not supported" }, "DeviceRejected"],
    [{ kind: "fail", tag: "lock-denied", message: "another session holds the lock" }, "FailedPrecondition"],
  ] as const)("takes ABORTED for %j as %s (case 178)", async (action, code) => {
    const faults = [{ id: "f", operation: "Set", occurrence: 1, action }];
    const { write } = await connect((await startDevice({ invalidConfig: "ABORTED" }, { faults })).port);
    await expect(write(FIRST)).rejects.toMatchObject({ code, reports: [{ tag: "ABORTED" }] });
  });

  it("writes to a server that has only JSON, an origin and a target", async () => {
    const { port } = await startDevice({ encodings: ["JSON"], origins: ["device"], target: "r1", replies: "leaves" });
    const { read, write } = await connect(port, { options: { origin: "device", target: "r1" } });
    for (const content of [FIRST, SECOND]) {
      await write(content);
      expect(await read()).toEqual(content);
    }
    await expect((await connect(port, { options: { origin: "device", target: "r2" } })).read()).rejects.toThrow(
      "returned no data",
    );
    await expect((await connect(port)).read()).rejects.toThrow("unsupported origin");
  });

  it("reads 6 MB at once, and in parts under a limit of either side (case 82)", async () => {
    const large = box({ hostname: "h".repeat(3e6), resolver: ["r".repeat(3e6)] });
    for (const [server, options, gets] of [
      [{}, {}, 1],
      [{ maxReplyBytes: 4e6 }, {}, 12],
      [{}, { maxReplyMiB: 4 }, 12],
    ] as const) {
      const { device, port } = await startDevice(server);
      const { read, writer } = await connect(port, { options });
      await writer.commit(changeOf(NOTHING, large));
      expect(await read()).toEqual(large);
      expect(device.rpcs().filter(({ role }) => role === "read")).toHaveLength(gets);
    }
  });

  it("tells a Set that was sent from one that was not (case 46)", async () => {
    const { device, port } = await startDevice();
    const { writer, read } = await connect(port);
    device.setFaults([{ id: "cut", operation: "Set", occurrence: 1, action: { kind: "drop-session", when: "after" } }]);
    await expect(writer.commit(changeOf(NOTHING, FIRST))).rejects.toMatchObject({
      code: "OutcomeUnknown",
      reports: [],
    });
    expect(await (await connect(port)).read()).toEqual(FIRST);
    await device.setNetwork("unreachable");
    await expect(read()).rejects.toMatchObject({ code: "Unreachable" });
    await expect(writer.commit(changeOf(NOTHING, FIRST))).rejects.toMatchObject({
      code: "Unreachable",
      retryable: true,
    });
    expect(device.rpcs().filter(({ role }) => role === "write")).toHaveLength(1);
  });

  it("fails a subscription when the device reboots", async () => {
    const { device, port } = await startDevice();
    const events = (await connect(port)).connection.watchConfig(boxSchema)[Symbol.asyncIterator]();
    await events.next();
    device.reboot();
    await expect(events.next()).rejects.toMatchObject({ code: "Unreachable" });
  });

  it("fails a subscription at a message above the limit of its session", async () => {
    const { port } = await startDevice();
    const { connection } = await connect(port, { maxMessageBytes: 10_000 });
    const events = connection.watchConfig(boxSchema)[Symbol.asyncIterator]();
    await events.next();
    await (await connect(port)).write(box({ hostname: "h".repeat(20_000) }));
    await expect(events.next()).rejects.toMatchObject({ code: "LimitExceeded" });
  });

  it("reads features from the path that the profile names", async () => {
    const { port } = await startDevice({ modelNames: "with-namespace", state: { "/system/features": ["b", "a"] } });
    const list = async (path: string) =>
      (await connect(port, { options: { features: { module: "tenure-peer", path } } })).connection.listModules();
    expect((await list("/system/features")).modules).toContainEqual({
      name: "tenure-peer",
      revision: "2026-01-01",
      role: "implement",
      features: ["a", "b"],
    });
    expect((await list("/other")).warnings).toEqual([expect.stringContaining("does not list the features")]);
  });
});

describe("gNMI logins", () => {
  it("uses a token, without TLS only if told to", async () => {
    const { port } = await startDevice({ security: "plaintext" });
    const credentials = { username: "", proof: { kind: "token", token: USER.token } } as const;
    await expect(connect(port, { credentials })).rejects.toThrow("does not speak TLS");
    expect(await (await connect(port, { credentials, endpoint: { mode: "plaintext" } })).read()).toEqual({});
  });

  it("uses a client certificate", async () => {
    const { port } = await startDevice({ security: "mutual-tls" });
    const credentials = { username: "", proof: { kind: "certificate" } } as const;
    const login = ({ cert, key }: typeof TLS.client) =>
      connect(port, { credentials, endpoint: { client: { certificate: cert, key } } });
    expect(await (await login(TLS.client)).read()).toEqual({});
    await expect(connect(port)).rejects.toThrow("client certificate");
    await expect(login(createAuthority().issue({ commonName: USER.name }))).rejects.toThrow("client certificate");
  });
});
