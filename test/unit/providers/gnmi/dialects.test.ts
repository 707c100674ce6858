import { status as Status } from "@grpc/grpc-js";
import { describe, expect, it } from "vitest";
import { formatGnmiPath } from "../../../../codec/path/gnmi-path-text.ts";
import type { SetRequest } from "../../../../proto/gnmi.ts";
import { fromWirePath } from "../../../../providers/gnmi/client/wire-path.ts";
import { box, connect, schemaOf } from "../../../support/gnmi/lab.ts";
import { type Script, type ScriptedCall, at, ietf, scriptedServer } from "../../../support/gnmi/scripted-server.ts";
import { PORTS_MODULE } from "../../../support/ports-module.ts";

const serving = (path: string, value: unknown): Script => ({
  Get: ({ reply }) => reply({ notification: [{ update: [at(path, ietf(value))] }] }),
});

function setsOf(calls: readonly ScriptedCall[]): string[][] {
  return calls
    .filter(({ rpc }) => rpc === "Set")
    .map(({ request }) => {
      const { delete: deletes = [], update = [] } = request as SetRequest;
      return [...deletes, ...update.map(({ path }) => path)].map((path) => formatGnmiPath(fromWirePath({}, path)));
    });
}

describe("identity keys (case 194)", () => {
  const route = { family: "tenure-peer:ipv4", prefix: "a" };
  const metric = (family: string): string => `/box/routes/route[family=${family}][prefix=a]/metric`;

  it.each([
    ["no path with a key", serving("/box/routes", { route: [route] }), {}, "ipv4"],
    ["bare keys", serving(metric("ipv4"), 1), {}, "ipv4"],
    ["qualified keys", serving(metric(route.family), 1), {}, route.family],
    ["bare keys and an option", serving(metric("ipv4"), 1), { identities: "qualified" }, route.family],
  ])("are spelled after a read with %s", async (_name, script, options, family) => {
    const { port, calls } = await scriptedServer(script);
    await (await connect(port, { options })).write(box({ routes: { route: [{ ...route, metric: 2 }] } }));
    expect(setsOf(calls)).toEqual([[metric(family)]]);
  });
});

describe("an entry that exists only as state (case 195)", () => {
  const schema = schemaOf(PORTS_MODULE);
  const configured = { name: "a", config: { name: "a" } };
  const stateOnly = { name: "b", state: { up: true }, units: { unit: [{ id: 0 }] } };

  it("is dropped from a read", async () => {
    const { port } = await scriptedServer(serving("/ports", { port: [configured, stateOnly] }));
    expect(await (await connect(port, { schema })).read()).toEqual({ "ports:ports": { port: [configured] } });
  });

  it("is not confused with an entry whose configuration is unreadable", async () => {
    const { port } = await scriptedServer(serving("/ports", { port: [{ name: "a", config: { speed: 1 } }] }));
    expect(await (await connect(port, { schema })).read()).toEqual({ "ports:ports": { port: [{ name: "a" }] } });
  });
});

describe("a server without Get (case 196)", () => {
  const missing = ({ fail }: ScriptedCall): void => fail(Status.UNIMPLEMENTED);

  it("is read with Subscribe if it lacks Capabilities too", async () => {
    const { port } = await scriptedServer({
      Capabilities: missing,
      Get: missing,
      Subscribe: ({ reply }) => reply({ update: { update: [at("/box/hostname", ietf("a"))] } }, { syncResponse: true }),
    });
    const { connection, read } = await connect(port);
    expect(await connection.listModules()).toEqual({
      modules: [],
      warnings: [expect.stringContaining("Capabilities")],
    });
    expect(await read()).toEqual(box({ hostname: "a" }));
  });

  it("is otherwise answered with the option that helps", async () => {
    const { port } = await scriptedServer({ Get: missing });
    await expect((await connect(port)).read()).rejects.toHaveProperty(
      "remedy",
      expect.stringContaining("read=subscribe"),
    );
  });
});

describe("a limit of paths in a Set (case 187)", () => {
  const routes = (count: number): object => ({
    route: Array.from({ length: count }, (_, index) => ({ family: "tenure-peer:ipv4", prefix: String(index) })),
  });

  it("joins updates below their nearest common parent", async () => {
    const { port, calls } = await scriptedServer(serving("/box", { hostname: "a" }));
    await (await connect(port, { options: { maxSetPaths: 20 } })).write(box({ hostname: "b", routes: routes(24) }));
    expect(setsOf(calls)).toEqual([["/box/hostname", "/box/routes"]]);
  });

  it("sends deletes in several Sets, and says so in advance", async () => {
    const { port, calls } = await scriptedServer(serving("/box/routes", routes(24)));
    const { write, writer } = await connect(port, { options: { maxSetPaths: 20 } });
    await write({});
    expect(setsOf(calls).map(({ length }) => length)).toEqual([20, 4]);
    expect(writer.sequence).toBe("ordered");
  });

  it("never divides a confirmed commit", async () => {
    const { port, calls } = await scriptedServer(serving("/box/routes", routes(24)));
    const { write } = await connect(port, { options: { maxSetPaths: 20, commitConfirmed: true } });
    await expect(write({})).rejects.toThrow("options.maxSetPaths");
    expect(setsOf(calls)).toEqual([]);
  });
});
