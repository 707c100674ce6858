/** Operational reads from servers that we did not write. */
import { expect, it, onTestFinished } from "vitest";
import { stateOf } from "../../activities/device/health/state-of.ts";
import { compileYang } from "../../model/yang/compile-yang.ts";
import { canFetchModule } from "../../providers/capability.ts";
import { gnmiProvider } from "../../providers/gnmi/gnmi-provider.ts";
import { netconfProvider } from "../../providers/netconf/netconf-provider.ts";
import { readModules } from "../../simulator/simulator-config.ts";
import { connect, schemaOf } from "../support/gnmi/lab.ts";
import { startYgot, ygotMissing } from "../support/gnmi/ygot-server.ts";
import { describeNetconfd } from "../support/netconfd-suite.ts";
import { startNetconfd } from "../support/netconfd.ts";
import { peerPath } from "../support/peer-folder.ts";
import { describePeer } from "../support/peer-suite.ts";
import { valueOf } from "../support/results.ts";

describeNetconfd("operational state from netconfd", () => {
  it("reads by full, partial and omitted keys", async () => {
    const peer = await startNetconfd();
    onTestFinished(() => peer.stop());
    const [profile] = netconfProvider.profiles;
    const connection = await netconfProvider.connect({
      endpoint: {
        kind: "ssh",
        host: peer.host,
        port: peer.port,
        hostKey: { kind: "pinned", sha256: peer.hostKeyFingerprint },
      },
      credentials: { username: peer.user, proof: { kind: "private-key", privateKey: peer.privateKey } },
      profile,
      signal: new AbortController().signal,
      deadline: Infinity,
    });
    onTestFinished(() => connection.close());
    const texts: string[] = [];
    for (const name of ["ietf-netconf-monitoring", "ietf-yang-types", "ietf-inet-types"])
      if (canFetchModule(connection)) texts.push((await connection.fetchModule({ name })) ?? "");
    const state = stateOf(connection, { schema: schemaOf(...texts), profile });
    const read = async (path: string): Promise<unknown[]> => [
      ...(await state.values(`/netconf-state/${path}`)).values.values(),
    ];

    expect(await read("sessions/session/username")).toContain(peer.user);
    expect(await read("statistics/in-bad-hellos")).toEqual([0n]);
    expect(await read("datastores/datastore[name=running]")).toMatchObject([{ name: "running" }]);
    expect(await read("schemas/schema[identifier=ietf-netconf-monitoring][format=yang]/namespace")).toEqual([
      "urn:ietf:params:xml:ns:yang:ietf-netconf-monitoring",
    ]);
    expect(await read("sessions/session[session-id=4000]/username")).toEqual([]);
  });
});

describePeer("operational state from ygot", ygotMissing, () => {
  const port = (name: string, status: string): object => ({
    name,
    config: { name },
    state: { "oper-status": status, counters: { "in-octets": "18446744073709551615" } },
  });

  it.each([{ encoding: "json_ietf" }, { encoding: "proto" }, { read: "subscribe" }])(
    "reads interfaces with %o",
    async (options) => {
      const schema = valueOf(
        compileYang(await readModules([peerPath("gnmi", "yang")]), {
          implement: [{ name: "openconfig-interfaces" }],
          features: "all",
          tolerant: true,
        }),
      );
      const seed = {
        "openconfig-interfaces:interfaces": {
          interface: [port("Ethernet1/1", "UP"), port("Ethernet1/2", "LOWER_LAYER_DOWN")],
        },
      };
      const { connection } = await connect(await startYgot(seed), { options });
      const state = stateOf(connection, { schema, profile: gnmiProvider.profiles[0] });
      const octets = async (name: string): Promise<unknown[]> => [
        ...(await state.values(`/interfaces/interface[name=${name}]/state/counters/in-octets`)).values.values(),
      ];

      expect(Object.fromEntries(await state.statuses("Interface"))).toEqual({
        "Ethernet1/1": { name: "Ethernet1/1", up: true, state: "up" },
        "Ethernet1/2": { name: "Ethernet1/2", up: false, state: "lower-layer-down" },
      });
      expect(await octets("Ethernet1/1")).toEqual([2n ** 64n - 1n]);
      expect(await octets("Ethernet9")).toEqual([]);
    },
  );
});
