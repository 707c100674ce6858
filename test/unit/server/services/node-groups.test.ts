import { expect, test } from "vitest";
import { nodeGroups, selectNodes } from "../../../../server/intent/services/node-groups.ts";
import { serviceNodes } from "../../../../server/intent/services/service-nodes.ts";

const link = (path: string, device = "d1", rest = {}) => ({ service: "s", device, path, relation: "owns", ...rest });
const vlan = (id: number | string): string => `/v:vlans/vlan[id='${String(id)}']`;
const upTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1);
const nodesOf = (links: readonly object[]) => serviceNodes("s", links, new Map());

test("one node on 200 devices and 2,000 entries of a list are one group each", () => {
  const nodes = nodesOf([
    ...upTo(200).map((n) => link("/s:system/contact", `d${String(n)}`)),
    ...upTo(2000).map((id) => link(vlan(id))),
  ]);
  const [contact, vlans, ...others] = nodeGroups(nodes);
  expect(others).toEqual([]);
  expect(contact).toMatchObject({ label: "system contact", path: "/s:system/contact", paths: 1, nodes: 200 });
  expect(contact.devices.slice(8, 11)).toEqual(["d9", "d10", "d11"]);
  expect(vlans).toMatchObject({ label: "vlans vlan *", path: undefined, paths: 2000, nodes: 2000, devices: ["d1"] });
  const paths = (find: string) => selectNodes(nodes, { group: vlans.group, find }).map(({ path }) => path);
  expect(paths("")).toEqual(upTo(2000).map(vlan));
  expect(paths("VLAN 200")).toEqual([vlan(200), vlan(2000)]);
  expect(() => selectNodes(nodes, { group: "gone", find: "" })).toThrow("no such group");
});

test("a group says which keys vary, and how many of its nodes another service uses", () => {
  const port = (name: string, ip: string): string => `/i:port[name='${name}']/address[ip='${ip}']`;
  const groups = nodeGroups(
    nodesOf([
      ...upTo(4).map((id) => link(vlan(id))),
      link(vlan(5), "d1", { absent: true }),
      link(vlan(1), "d1", { service: "voice", relation: "depends" }),
      link(vlan(2), "d1", { service: "voice", relation: "depends" }),
      link(vlan(2), "d1", { service: "video" }),
      link(port("*", "10.0.0.1")),
      link(port("*", "10.0.0.2"), "d2"),
    ]),
  );
  expect(groups).toMatchObject([
    {
      label: "vlans vlan *",
      nodes: 2,
      sharedWith: [
        { service: "video", relation: "owns", nodes: 1 },
        { service: "voice", relation: "depends", nodes: 2 },
      ],
    },
    { label: 'port "*" address *', nodes: 2, devices: ["d1", "d2"] },
    { label: "vlans vlan *", nodes: 2, sharedWith: [] },
    { label: "vlans vlan 5", absent: true },
  ]);
});
