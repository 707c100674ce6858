import { status as Status } from "@grpc/grpc-js";
import { describe, expect, it } from "vitest";
import { noQuirks } from "../../../../plan/device/device-quirks.ts";
import { gnmiOptionsSchema } from "../../../../providers/gnmi/gnmi-options.ts";
import { FIRST, NOTHING, SECOND, box, changeOf, connect, schemaOf, startDevice } from "../../../support/gnmi/lab.ts";
import { at, ietf, json, scriptedServer } from "../../../support/gnmi/scripted-server.ts";

const schema = schemaOf(
  ...["a", "b"].map(
    (name) => `module ${name} { namespace "urn:${name}"; prefix ${name}; container top { leaf x { type string; } } }`,
  ),
);

describe("gNMI requests", () => {
  it("name each module as the origin of its paths, and the target once", async () => {
    const { port, calls } = await scriptedServer({
      Get: ({ reply }) => reply({ notification: [{ update: [at("/top", json({ x: "1" }))] }], error: {} }),
    });
    const { write } = await connect(port, {
      schema,
      options: { moduleAsOrigin: true, read: "top-level", target: "r1" },
    });
    await write({ "a:top": { x: "2" }, "b:top": { x: "3" } });
    const [prefix, top, x] = [{ target: "r1" }, { name: "top" }, { name: "x" }];
    expect(calls.slice(1).map(({ request }) => request)).toEqual([
      ...["a", "b"].map((origin) => ({
        prefix,
        path: [{ origin, elem: [top] }],
        type: "CONFIG",
        encoding: "JSON_IETF",
      })),
      {
        prefix,
        update: [
          { path: { origin: "a", elem: [top, x] }, val: ietf("2") },
          { path: { origin: "b", elem: [top, x] }, val: ietf("3") },
        ],
      },
    ]);
  });

  it("fail the whole read if one part fails (case 82)", async () => {
    const { port, calls } = await scriptedServer({
      Get: ({ reply, fail }) =>
        calls.length === 3
          ? reply({ notification: [{ update: [at("/top", json({ x: "1" }))] }] })
          : fail(Status.UNIMPLEMENTED),
    });
    await expect((await connect(port, { schema })).read()).rejects.toThrow(/Get \/b:top .* UNIMPLEMENTED/u);
  });

  it("fail if a container is too large and none of its children is found (case 82)", async () => {
    const { port, calls } = await scriptedServer({
      Get: ({ reply, fail }) => {
        if (calls.length === 2) reply({ notification: [{ update: [at("/top", json({ x: "1" }))] }] });
        else if (calls.length === 3) fail(Status.RESOURCE_EXHAUSTED, "message too large");
        else fail(Status.NOT_FOUND);
      },
    });
    const { read } = await connect(port, { schema, options: { read: "top-level" } });
    await expect(read()).rejects.toThrow(/Get \/b:top .* too large/u);
  });

  it("take module names and versions in the forms that vendors use", async () => {
    const supportedModels = [
      { name: "urn:x/y:one", version: "2024-03-31" },
      { name: "two.yang", version: "2.4.3" },
      { name: "three", version: "22.7.R1" },
      { name: "../four" },
    ];
    const { port } = await scriptedServer({
      Capabilities: ({ reply }) => reply({ supportedModels, supportedEncodings: [42] }),
    });
    const role = "implement";
    expect((await (await connect(port)).connection.listModules()).modules).toEqual([
      { name: "one", revision: "2024-03-31", role },
      { name: "two", version: "2.4.3", role },
      { name: "three", role },
    ]);
  });

  it("use commit-confirmed only if the profile says so", async () => {
    expect((await connect((await startDevice()).port)).writer.confirmedCommit).toBeUndefined();
  });

  it("send setFirst paths in a Set of their own, and report a half-applied change (case 78)", async () => {
    const { device, port } = await startDevice();
    const { read, write } = await connect(port, { options: { setFirst: ["/box/quota"] } });
    await write(box({ hostname: "a" }));
    device.setFaults([
      { id: "no", operation: "Set", occurrence: 2, action: { kind: "fail", tag: "invalid-value", message: "no" } },
    ]);
    await expect(write(box({ hostname: "b", quota: "1" }))).rejects.toMatchObject({ code: "OutcomeUnknown" });
    expect(await read()).toEqual(box({ hostname: "a", quota: "1" }));
  });

  it("stop if the device acknowledged the first Set and did not store it (case 78)", async () => {
    const { device, port } = await startDevice();
    const { read, write } = await connect(port, { options: { setFirst: ["/box/quota"] } });
    await write(box({ hostname: "a" }));
    device.setFaults([{ id: "lost", operation: "Set", occurrence: 1, action: { kind: "ignore" } }]);
    await expect(write(box({ hostname: "b", quota: "1" }))).rejects.toThrow("does not show /tenure-peer:box/quota");
    expect(await read()).toEqual(box({ hostname: "a" }));
  });

  it("reach the same result with the deletes in a Set of their own (case 79)", async () => {
    const { device, port } = await startDevice();
    const { read, write } = await connect(port, { options: { deleteFirst: true } });
    for (const content of [FIRST, SECOND]) await write(content);
    expect(await read()).toEqual(SECOND);
    expect(device.events().map(({ running }) => running.includes("<resolver>"))).toEqual([true, false, true]);
  });

  it("never write back a masked secret, nor a key that is a wildcard", async () => {
    const secrets = [
      { path: "/tenure-peer:box/tenure-peer:rules/tenure-peer:rule/tenure-peer:permit", returned: "opaque" },
    ] as const;
    const { read, write } = await connect((await startDevice()).port, {
      profile: { quirks: { ...noQuirks, secrets } },
    });
    await write(FIRST);
    await expect(write(SECOND)).rejects.toThrow("does not return the secret");
    await expect(write(box({ routes: { route: [{ family: "ipv4", prefix: "*" }] } }))).rejects.toMatchObject({
      code: "UnsupportedField",
    });
    expect(await read()).toEqual(FIRST);
  });

  it("fail on an error that is embedded in a successful SetResponse", async () => {
    const { port } = await scriptedServer({
      Set: ({ reply }) => reply({ message: {}, response: [{ message: { code: 3, message: "bad mtu" } }] }),
    });
    await expect((await connect(port)).writer.commit(changeOf(NOTHING, FIRST))).rejects.toThrow(
      "INVALID_ARGUMENT: bad mtu",
    );
  });

  it.each([{ origin: "cli" }, { origin: "cisco_cli" }])("never use %j (case 80)", (options) => {
    expect(() => gnmiOptionsSchema.parse(options)).toThrow("CLI origin");
  });

  it("take options as strings, and refuse contradictory ones", () => {
    expect(gnmiOptionsSchema.parse({ commitConfirmed: "false", maxReplyMiB: "8" })).toMatchObject({
      commitConfirmed: false,
      maxReplyMiB: 8,
    });
    expect(() => gnmiOptionsSchema.parse({ commitConfirmed: true, setFirst: ["/a"] })).toThrow("one Set");
  });
});
