import { expect, onTestFinished, test } from "vitest";
import { ServiceLab } from "../../support/service-lab.ts";

test("many services that are read by name equal those read one by one", async () => {
  const lab = await ServiceLab.open();
  const { store } = lab;
  onTestFinished(() => store.close());
  await lab.add("r1");
  const names = Array.from({ length: 120 }, (_, index) => `s${String(index)}`);
  await lab.record(
    [
      `{ kind: definition, name: host, version: "1", rules: [{ path: /lab:system/hostname, value: h }] }`,
      ...names.map((name) => `{ kind: service, name: ${name}, definition: host, targets: [r1] }`),
    ].join("\n---\n"),
  );
  const { services } = await store.desiredState({ devices: [], services: ["absent", ...names.slice(1)] });
  expect([...services.keys()]).toEqual(names.slice(1));
  expect(services.get("s7")).toEqual(await store.service("s7"));
});
