import { expect, onTestFinished, test, vi } from "vitest";
import { standardProfile } from "../../../plan/device/profile/standard-profile.ts";
import { gnmiProvider } from "../../../providers/gnmi/gnmi-provider.ts";
import { UNKNOWN_EXPLICITNESS, configFromJson } from "../../../providers/read.ts";
import { restconfProvider } from "../../../providers/restconf/restconf-provider.ts";
import { box, boxSchema, connectWith, contentOf, startDevice } from "../../support/gnmi/lab.ts";

const rules = Array.from({ length: 100 }, (_, at) => ({ name: `${at} ${"x".repeat(200)}`, permit: true }));

function middleRule({ tree }) {
  return [...tree.roots.get("tenure-peer:box").children.get("tenure-peer:rules").children.values()].at(50);
}

test.each([
  ["gnmi", "json_ietf", gnmiProvider],
  ["restconf", "json", restconfProvider],
  ["restconf", "xml", restconfProvider],
])("a read over %s in %s shows a change and reuses the other entries", async (name, encoding, provider) => {
  const { device } = await startDevice({}, { restconf: {} });
  const { connection, write } = await connectWith(provider, device.ports[name], { options: { encoding } });
  await write(box({ rules: { rule: rules } }));
  const before = await connection.readConfig(boxSchema);
  const changed = box({ rules: { rule: rules.with(3, { ...rules[3], permit: false }) } });
  await write(changed);
  const after = await connection.readConfig(boxSchema);
  expect(contentOf(after)).toEqual(changed);
  expect(middleRule(after)).toBe(middleRule(before));
  expect((await connection.readConfig(boxSchema)).tree.roots).toBe(after.tree.roots);
});

function read(content, settings = {}) {
  const context = {
    target: "cached:1",
    profile: standardProfile("gnmi"),
    datastore: "running",
    ...UNKNOWN_EXPLICITNESS,
  };
  return configFromJson(boxSchema, JSON.stringify(box(content)), { ...context, ...settings });
}

test("an equal reply has its own entity-tag, and is parsed again under other options", () => {
  expect(read({ quota: 1 }, { entityTag: "a" }).unmanaged).toEqual([]);
  expect(read({ quota: 1 }, { entityTag: "b" }).entityTag).toBe("b");
  expect(read({ quota: 1 }, { quirks: [] }).unmanaged).toMatchObject([{ reason: "invalid-value" }]);
});

test("an earlier reply expires although the device is read every minute", () => {
  const earlier = read({ hostname: "old" });
  const start = performance.now();
  const clock = vi.spyOn(performance, "now");
  onTestFinished(() => clock.mockRestore());
  for (const minutes of [1, 2, 3]) {
    clock.mockReturnValue(start + minutes * 60_000);
    read({ hostname: "new" });
  }
  expect(read({ hostname: "old" }).tree.roots).not.toBe(earlier.tree.roots);
});
