import { expect, test } from "vitest";
import { runTicket } from "../../../support/cli/campus.ts";

test.for([
  ["ios-xe-17", " 255.255.255.0", " 255.255.255.0"],
  ["eos-4.35", "/24", "/25"],
  ["eos-4.35", "/24", "/23"],
])("%s releases a subnet of %s before another interface takes %s", async ([release, oldSize, newSize]) => {
  const config = `interface Vlan20\n ip address 10.0.0.1${oldSize}`;
  const text = `int vlan10\n ip address 10.0.0.2${newSize}\nint vlan20\n ip address 10.0.8.1${oldSize}`;
  const { commands } = await runTicket(release, config, text);
  expect(commands.join().match(/10\.0\.\d\.\d/gu)).toEqual(["10.0.8.1", "10.0.0.2"]);
});

test("a trunk that becomes a routed port is not said to allow all VLANs", async () => {
  const config = "interface GigabitEthernet0/1\n switchport trunk allowed vlan 10\n switchport mode trunk";
  expect((await runTicket("ios-xe-17", config, "int g0/1\n no switchport")).warnings).toEqual([]);
});

test.for([
  ["ios-xe-17", " 255.255.255.0"],
  ["eos-4.35", "/24"],
])("two interfaces of %s swap their subnets with a gap", async ([release, size]) => {
  const port = (id, subnet) => `interface Vlan${id}\n ip address 10.0.${subnet}.1${size}\n`;
  const secondary = (subnet) => ` ip address 10.1.${subnet}.1${size} secondary\n`;
  const swapped = port(10, 2) + port(20, 1);
  const { gaps } = await runTicket(release, port(10, 1) + port(20, 2), swapped);
  expect(gaps.map(({ message }) => message)).toEqual([expect.stringContaining("written again")]);
  const { changes } = await runTicket(release, port(10, 1) + secondary(1) + port(20, 2) + secondary(2), swapped);
  expect(changes).toHaveLength(4);
  const ring = await runTicket(release, swapped + port(30, 3), port(10, 1) + port(20, 3) + port(30, 2));
  expect(ring.gaps).toHaveLength(1);
});
