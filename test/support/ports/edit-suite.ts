/** Each edit of the port form on one family, for an adopted port and for one in no service. */
import { beforeAll, expect, test } from "vitest";
import type { InterfaceSpec } from "../../../resources/kinds/interface.ts";
import { mergeFindings } from "../../../services/discovery/merge-findings.ts";
import { resourcesOn } from "../../../services/instance-details.ts";
import type { PortChanges } from "../../../services/ports/port-changes.ts";
import { changesOf } from "../resources/edits/trial.ts";
import { type ResourceLab, resource } from "../resources/lab.ts";
import { NAMING } from "../resources/samples.ts";
import { editInMemory, editRefusal, portsOf, storedText } from "./edit-in-memory.ts";

const PORTS = [
  { description: "desk", switchport: { mode: "access", vlan: 10 } },
  { description: "uplink", switchport: { mode: "trunk", vlans: [10, 20, 30], nativeVlan: 10 } },
  { description: "router", ipv4: ["192.0.2.1/30"], ipv6: ["2001:db8::1/64"] },
  { description: "next desk", switchport: { mode: "access", vlan: 10 } },
];

/** The title, the port's number, the edit, and the port's summary afterwards. */
const EDITS: readonly (readonly [string, number, PortChanges, string])[] = [
  ["another access VLAN", 1, { accessVlan: 40 }, "desk; up; access 40"],
  ["another description", 1, { description: "costs ${5} <b>" }, "costs ${5} <b>; up; access 10"],
  ["no description", 1, { description: "" }, "up; access 10"],
  ["a shutdown", 1, { enabled: false }, "desk; down; access 10"],
  ["one more VLAN", 2, { trunkVlans: { action: "add", vlans: "40" } }, "uplink; up; trunk 10,20,30,40 native 10"],
  ["one VLAN less", 2, { trunkVlans: { action: "remove", vlans: "20" } }, "uplink; up; trunk 10,30 native 10"],
  ["other VLANs", 2, { trunkVlans: { action: "replace", vlans: "10, 40" } }, "uplink; up; trunk 10,40 native 10"],
  ["another native VLAN", 2, { nativeVlan: 20 }, "uplink; up; trunk 10,20,30 native 20"],
  ["no native VLAN", 2, { nativeVlan: null }, "uplink; up; trunk 10,20,30"],
  ["trunk to access", 2, { mode: "access", accessVlan: 20 }, "uplink; up; access 20"],
  ["access to trunk", 1, { mode: "trunk", trunkVlans: { action: "add", vlans: "20,30" } }, "desk; up; trunk 20,30"],
  ["access to routed", 1, { mode: "routed", addresses: ["192.0.2.5/30"] }, "desk; up; 192.0.2.5/30"],
  ["another address", 3, { addresses: ["192.0.2.9/30", "2001:db8::1/64"] }, "router; up; 192.0.2.9/30; 2001:db8::1/64"],
  ["one address less", 3, { addresses: ["192.0.2.1/30"] }, "router; up; 192.0.2.1/30"],
];

/** A put deletes the addresses of a port only if its document stated them. */
const TO_ACCESS = ["routed to access", 3, { mode: "access", accessVlan: 20 }, "router; up; access 20"] as const;

function summary({ description, enabled, switchport, ipv4, ipv6 }: InterfaceSpec): string {
  const parts = [description, enabled ? "up" : "down", ...ipv4, ...ipv6];
  if (switchport?.mode === "access") parts.push(`access ${switchport.vlan}`);
  if (switchport?.mode === "trunk") {
    const { vlans, nativeVlan = 1 } = switchport;
    parts.push(`trunk ${String(vlans)}${nativeVlan === 1 ? "" : ` native ${nativeVlan}`}`);
  }
  return parts.filter(Boolean).join("; ");
}

export function summaries(lab: ResourceLab): Record<string, string> {
  return Object.fromEntries(portsOf(lab).map(({ name, spec, unread }) => [name, spec ? summary(spec) : unread!]));
}

export async function adopt(lab: ResourceLab): Promise<void> {
  const { files } = mergeFindings([{ device: "r1", ...(await lab.discover()) }], []);
  await lab.put(files.map(({ text }) => text).join("---\n"));
}

/** The stored documents are consistent, and state the device: even their repair changes nothing. */
export async function expectSettled(lab: ResourceLab): Promise<void> {
  const services = [...lab.state.services.values()];
  expect(services.filter(({ status }) => status.kind !== "consistent")).toEqual([]);
  const repaired = lab.fork();
  await repaired.put(services.map(storedText).join("---\n"));
  expect(changesOf(lab, repaired)).toEqual([]);
}

/** The SR Linux mapping replaces no subinterface that was there before its document. By port and edit, the refusals. */
const SRLINUX_REFUSALS: Readonly<Record<string, string>> = {
  "adopted: access to routed": "delete its bridged subinterface first",
  "adopted: routed to access": "conflicts with an access port",
  "in no service: another native VLAN": "conflicts with the native VLAN",
  "in no service: no native VLAN": "would not get the requested VLANs",
  "in no service: trunk to access": "conflicts with an access port",
  "in no service: access to trunk": "conflicts with VLAN tagging",
  "in no service: access to routed": "delete its bridged subinterface first",
};

export function portEditSuite(family: keyof typeof NAMING, emptyLab: () => Promise<ResourceLab>): void {
  const port = (number: number): string => `${NAMING[family].port}${number}`;
  const starts = new Map<string, ResourceLab>();

  beforeAll(async () => {
    const lab = await emptyLab();
    await lab.put([
      ...[10, 20, 30, 40].map((id) => resource("VLAN", `vlan-${id}`, { id })),
      ...PORTS.map((spec, at) => resource("Interface", `port-${at}`, { name: port(at + 1), ...spec })),
    ]);
    lab.forgetServices();
    starts.set("in no service", lab.fork());
    await adopt(lab);
    starts.set("adopted", lab);
  });

  for (const start of ["adopted", "in no service"])
    for (const [title, number, changes, expected] of start === "adopted" ? [...EDITS, TO_ACCESS] : EDITS) {
      const refusal = family === "srlinux" ? SRLINUX_REFUSALS[`${start}: ${title}`] : undefined;
      if (refusal !== undefined) {
        test(`${start}: ${title} is refused`, async () => {
          expect(await editRefusal(starts.get(start)!, [port(number)], changes)).toContain(refusal);
        });
        continue;
      }
      test(`${start}: ${title} changes that port, and no other`, async () => {
        const lab = starts.get(start)!.fork();
        const before = summaries(lab);
        await editInMemory(lab, [port(number)], changes);
        expect(summaries(lab)).toEqual({ ...before, [port(number)]: expected });
        const objects = [...lab.state.services.values()].flatMap(({ details }) => resourcesOn(details, "r1"));
        expect(objects.filter(({ kind, name }) => kind === "Interface" && name === port(number))).toHaveLength(1);
        await expectSettled(lab);
      });
    }
}
