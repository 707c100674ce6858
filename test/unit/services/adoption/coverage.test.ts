import { expect, test } from "vitest";
import type { Item } from "../../../../model/item.ts";
import type { ServiceLink } from "../../../../services/desired-state.ts";
import { areaCoverage, totalCoverage } from "../../../../services/ownership/coverage.ts";

function leaf(path: string, origin: "set" | "default" = "set"): Item {
  return { kind: "leaf", path, value: { kind: "plain", type: "string", text: "x" }, origin };
}

function link(path: string, relation: ServiceLink["relation"]): ServiceLink {
  const rest = { value: undefined, scope: "node", onRemove: "delete", existedBefore: undefined } as const;
  return { service: relation, device: "r1", path, relation, implied: false, ...rest };
}

function count(items: readonly Item[], links: readonly ServiceLink[] = [], unmanaged: readonly string[] = []) {
  const desired = items.map(
    (item) => [item.path, { item, setBy: { kind: "import" }, since: 1, retained: false }] as const,
  );
  return areaCoverage({ items: new Map(desired), links }, unmanaged);
}

test("each node counts once, and reported defaults and orders not at all", () => {
  const items = ["/m:a/shared", "/m:a/needed", "/m:a/free", "/m:b/x"].map((path) => leaf(path));
  const areas = count(
    [...items, leaf("/m:a/reported", "default"), { kind: "order", path: "/m:a/list", order: [] }],
    [
      link("/m:a/shared", "owns"),
      link("/m:a/shared", "depends"),
      link("/m:a/needed", "depends"),
      link("/m:a/gone", "owns"),
    ],
    ["/m:a/unknown", "/m:b/x"],
  );
  expect(areas).toEqual([
    { area: "a", owned: 1, dependedOn: 1, unowned: 1, unmanaged: 1, total: 4, share: 0.25 },
    { area: "b", owned: 0, dependedOn: 0, unowned: 0, unmanaged: 1, total: 1, share: 0 },
  ]);
  expect(totalCoverage(areas)).toMatchObject({ total: 5, share: 0.2 });
  expect(totalCoverage([])).toMatchObject({ total: 0, share: 0 });
});

test("areas are one level down in a model with a single root, and name their module only if needed", () => {
  const paths = [
    "/Cisco-IOS-XE-native:native/interface/Loopback[name='0']/description",
    "/junos-conf-root:configuration/junos-conf-system:system/host-name",
    "/one:interfaces/interface[name='a/b']/mtu",
    "/two:interfaces/mtu",
  ];
  expect(count(paths.map((path) => leaf(path))).map(({ area }) => area)).toEqual([
    "configuration/system",
    "native/interface",
    "one:interfaces",
    "two:interfaces",
  ]);
});
