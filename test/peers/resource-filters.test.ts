/** Filters, routes and other existing objects on the OpenConfig and IETF modules. */
import { existsSync } from "node:fs";
import { beforeAll, expect, test } from "vitest";
import type { Schema } from "../../model/schema.ts";
import { peerPath } from "../support/peer-folder.ts";
import { describePeer } from "../support/peer-suite.ts";
import { ResourceLab, resource } from "../support/resources/lab.ts";
import { RESOURCE_MODULES, compileSet } from "../support/resources/module-set.ts";
import { diagnosticsOf } from "../support/results.ts";

const missing = existsSync(peerPath("yang-sets", "pyang")) ? undefined : "run scripts/install-peers yang-sets";
const specs = (lab: ResourceLab, kind: string): unknown[] => [...lab.read(kind).found.values()].map(({ spec }) => spec);
const refusals = async (lab: ResourceLab, kind: string, spec: object): Promise<string[]> =>
  diagnosticsOf(await lab.compile([resource(kind, "x", spec)])).map(({ code }) => code);

/** A second put must change nothing. */
async function put(lab: ResourceLab, kind: string, spec: object): Promise<void> {
  await lab.put([resource(kind, "x", spec)]);
  const text = lab.text();
  await lab.put([resource(kind, "x", spec)]);
  expect(lab.text()).toBe(text);
}

const ssh = { action: "permit", protocol: "tcp", destinationPort: 22 };
const ping = { action: "permit", protocol: "icmp" };

for (const [family, folders] of [
  ["openconfig", ["openconfig", "ietf"]],
  ["ietf", ["pyang"]],
] as const)
  describePeer(`existing objects on ${family}`, missing, () => {
    let schema: Schema;
    beforeAll(async () => {
      schema = await compileSet({
        paths: folders.map((each) => peerPath("yang-sets", each)),
        implement: RESOURCE_MODULES[family],
      });
    });

    async function labWith(kind: string, spec: object): Promise<ResourceLab> {
      const lab = new ResourceLab(schema);
      await lab.put([resource(kind, "old", spec)]);
      lab.forgetServices();
      return lab;
    }

    test("an ACL loses unlisted entries and keeps its last rule", async () => {
      const lab = await labWith("ACL", { name: "a", entries: [ssh, ping], otherwise: "permit" });
      await put(lab, "ACL", { name: "a", entries: [ping] });
      expect(specs(lab, "ACL")).toMatchObject([{ entries: [ping], otherwise: "permit" }]);
      expect(lab.text()).not.toContain("22");
    });

    test("an entry that takes the number of the last rule does not open the ACL", async () => {
      const lab = await labWith("ACL", { name: "a", entries: [ssh] });
      await put(lab, "ACL", { name: "a", entries: [ssh, ping] });
      expect(specs(lab, "ACL")).toMatchObject([{ entries: [ssh, ping], otherwise: "deny" }]);
    });

    test("a last rule that permits moves behind new entries", async () => {
      const lab = await labWith("ACL", { name: "a", entries: [ssh], otherwise: "permit" });
      await put(lab, "ACL", { name: "a", entries: [ssh, ping] });
      expect(specs(lab, "ACL")).toMatchObject([{ entries: [ssh, ping], otherwise: "permit" }]);
    });

    test("entries without numbers keep those of the same entries", async () => {
      const lab = await labWith("ACL", {
        name: "a",
        entries: [
          { ...ssh, sequence: 5 },
          { ...ping, sequence: 7 },
        ],
      });
      const text = lab.text();
      await put(lab, "ACL", { name: "a", entries: [{ ...ssh, source: "0.0.0.0/0" }, ping] });
      expect(specs(lab, "ACL")).toMatchObject([{ entries: [{ sequence: 5 }, { sequence: 7 }] }]);
      await put(lab, "ACL", { name: "a", entries: [ssh, ping] });
      expect(lab.text()).toBe(text);
    });

    test("an IPv6 ACL does not take the ICMP of IPv4, which would match nothing", async () => {
      expect(
        await refusals(new ResourceLab(schema), "ACL", { name: "a", version: "ipv6", entries: [ping] }),
      ).toHaveLength(1);
    });

    test("an ACL with a match that the kind lacks is not read", async () => {
      const lab = await labWith("ACL", { name: "a", entries: [ssh] });
      const path =
        family === "ietf"
          ? "/acls/acl[name='a']/aces/ace[name='10']/matches/ipv4/dscp"
          : "/acl/acl-sets/acl-set[name='a'][type='openconfig-acl:ACL_IPV4']/acl-entries/acl-entry[sequence-id='10']/ipv4/config/dscp";
      await lab.configure({ [path]: 46 });
      expect(specs(lab, "ACL")).toEqual([]);
      expect(lab.read("ACL").unread[0]?.reason).toMatch(/^entry 10 has .*dscp$/u);
      expect(await refusals(lab, "ACL", { name: "a", entries: [ping] })).toEqual(["InvalidArgument"]);
      await put(lab, "ACL", { name: "a", entries: [ping], otherwise: "deny" });
      expect(specs(lab, "ACL")).toMatchObject([{ entries: [ping], otherwise: "deny" }]);
    });

    const hops = (...hosts: number[]): object => ({
      nextHops: hosts.map((host) => ({ address: `192.0.2.${String(host)}` })),
    });
    test.each([
      [hops(1), hops(2)],
      [hops(1), hops(1, 2)],
      [hops(1, 2), hops(3)],
      [hops(1), { discard: true }],
      [{ discard: true }, hops(1, 2)],
    ])("next hops %j are replaced by %j", async (before, after) => {
      const lab = await labWith("StaticRoute", { prefix: "10.0.0.0/8", ...before });
      await put(lab, "StaticRoute", { prefix: "10.0.0.0/8", ...after });
      expect(specs(lab, "StaticRoute")).toEqual([{ prefix: "10.0.0.0/8", ...after }]);
    });

    if (family === "ietf") {
      test("an interface stays shut down, keeps its netmask, and takes the MTU for its own IP version", async () => {
        const lab = await labWith("Interface", { name: "eth0", enabled: false, ipv6: ["2001:db8::1/64"] });
        await put(lab, "Interface", { name: "eth0", mtu: 9000 });
        expect(lab.text()).not.toContain("ipv4");
        await lab.configure({
          "/interfaces/interface[name='eth0']/ipv4/address[ip='10.0.0.1']/netmask": "255.255.255.0",
        });
        const text = lab.text();
        expect(specs(lab, "Interface")).toMatchObject([{ enabled: false, ipv4: ["10.0.0.1/24"] }]);
        await put(lab, "Interface", { name: "eth0", ipv4: ["10.0.0.1/24"] });
        expect(lab.text()).toBe(text);
      });
      return;
    }

    test("a prefix set cannot deny", async () => {
      const entries = [{ prefix: "10.0.0.0/8", action: "deny" }];
      expect(await refusals(new ResourceLab(schema), "PrefixList", { name: "p", entries })).toEqual([
        "UnsupportedField",
      ]);
    });

    test("a policy takes the listed order and keeps its last rule", async () => {
      const [a, b, c] = ["a", "b", "c"].map((name) => ({ name, match: { protocol: "static" }, action: "reject" }));
      const lab = await labWith("RoutingPolicy", { name: "p", statements: [a, b], otherwise: "accept" });
      await put(lab, "RoutingPolicy", { name: "p", statements: [c, b, a] });
      expect(specs(lab, "RoutingPolicy")).toEqual([{ name: "p", statements: [c, b, a], otherwise: "accept" }]);
    });

    test("routes and peer policies are also where lemming reads them", async () => {
      const lab = await labWith("BGP", { asn: 65001, redistribute: ["static"] });
      await lab.put([
        resource("StaticRoute", "route", { prefix: "10.0.0.0/8", ...hops(9) }),
        resource("RoutingPolicy", "policy", { name: "p", statements: [] }),
      ]);
      await put(lab, "BGPPeer", { address: "192.0.2.2", peerAs: 65002, importPolicy: "p" });
      expect(lab.text().match(/protocol STATIC \w+/gu)).toEqual(["protocol STATIC DEFAULT"]);
      expect(lab.text().match(/ import-policy p$/gmu)).toHaveLength(2);
    });
  });
