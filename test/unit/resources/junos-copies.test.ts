/** A copy of the discovered documents of one LAG adds exactly the statements of its original. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { documentText } from "../../../services/discovery/document-text.ts";
import { emptyLab } from "../../support/resources/imported.ts";
import { valuesOf } from "../../support/resources/rebuild.ts";

const LAG = "/configuration/interfaces/interface[name='ae71']";
const GROUP = "/configuration/groups[name='core']/interfaces/interface[name='<ae*>']";
const RANGE = "/configuration/interfaces/interface-range[name='core']";
const unit = (number: number, path: string): string => `${LAG}/unit[name='${number}']/${path}`;
const address = (number: number): string => unit(number, `family/inet/address[name='10.71.${number}.1/30']`);
const renamed = (text: string): string => text.replaceAll("71", "72");

const tagged = (tagging: string, units = [0, 1]) => ({
  [`${LAG}/${tagging}`]: undefined,
  ...Object.fromEntries(
    units.flatMap((each) => [
      [unit(each, "vlan-id"), 100 + each],
      [address(each), undefined],
    ]),
  ),
});
const core = (group: object, own: object = {}) => ({
  ...group,
  [`${LAG}/apply-groups`]: "core",
  [`${LAG}/mtu`]: 9192,
  [address(0)]: undefined,
  ...own,
});
const inheriting = (template: object) => ({ ...template, [`${LAG}/mtu`]: 9192, [address(0)]: undefined });

test.for([
  ["vlan-tagging and a tagged unit 0", tagged("vlan-tagging")],
  ["flexible-vlan-tagging and a tagged unit 0", tagged("flexible-vlan-tagging")],
  ["vlan-tagging and no address on unit 0", { ...tagged("vlan-tagging", [1]), [unit(0, "vlan-id")]: 100 }],
  [
    "flexible-vlan-tagging and no address on unit 0",
    { ...tagged("flexible-vlan-tagging", [1]), [unit(0, "vlan-id")]: 100 },
  ],
  ["only a tagged unit 0", tagged("vlan-tagging", [0])],
  ["a group that sets the port's MTU", core({ [`${GROUP}/mtu`]: 9000 })],
  ["a group that sets the IP MTU", core({ [`${GROUP}/unit[name='<*>']/family/inet/mtu`]: 9000 })],
  ["a group that sets a description", core({ [`${GROUP}/description`]: "core" })],
  ["a group and its own IP MTU", core({ [`${GROUP}/mtu`]: 9000 }, { [unit(0, "family/inet/mtu")]: 9000 })],
  ["a group and tagged units", core({ [`${GROUP}/unit[name='<*>']/family/inet6/mtu`]: 9000 }, tagged("vlan-tagging"))],
  [
    "a top-level group that sets the IP MTU",
    inheriting({ [`${GROUP}/unit[name='<*>']/family/inet/mtu`]: 9000, "/configuration/apply-groups": "core" }),
  ],
  [
    "an interface range that sets the IP MTU",
    inheriting({ [`${RANGE}/member[name='ae*']`]: undefined, [`${RANGE}/unit[name='0']/family/inet/mtu`]: 9000 }),
  ],
] as const)("a LAG with %s", async ([, values]) => {
  const lab = await emptyLab("junos");
  await lab.configure({
    "/configuration/chassis/aggregated-devices/ethernet/device-count": 80,
    "/configuration/interfaces/interface[name='ge-0/0/71']/ether-options/ieee-802.3ad/bundle": "ae71",
    [`${LAG}/aggregated-ether-options/lacp/active`]: undefined,
    ...values,
  });
  const lines = (): string[] => [...valuesOf(lab)].map((each) => each.join(" "));
  const before = lines();
  const own = (await lab.discover()).proved.filter(({ name }) => name.includes("71"));
  const texts = own.map((draft, index) => renamed(documentText(draft, `copy-${index}`, ["r1"])));
  const errors = await lab.refusals(texts.map((text) => parse(text)));
  expect(
    errors.map(({ message }) => message),
    texts.join("---\n"),
  ).toEqual([]);
  await lab.put(texts.map((text) => parse(text)));
  const added = lines().filter((line) => !before.includes(line));
  expect(added.sort(), texts.join("---\n")).toEqual(
    before
      .filter((line) => line.includes("71"))
      .map(renamed)
      .sort(),
  );
});
