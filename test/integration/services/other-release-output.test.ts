import { expect, onTestFinished, test } from "vitest";
import { recordCondition } from "../../../server/inventory/devices/record-condition.ts";
import { ServiceLab } from "../../support/service-lab.ts";

const FILES = `kind: definition
name: host
version: "1"
rules: [{ path: /lab:system/hostname, value: today }]
---
kind: service
name: s
definition: host
targets: [r1]
`;

test("a repair compiles an unchanged file again, because another release may give another result; a directory does not", async () => {
  const lab = await ServiceLab.open();
  onTestFinished(() => lab.store.close());
  const { documents } = lab.store;
  await lab.add("r1");
  const compiled = await lab.compile(FILES);
  const body = await documents.put((await documents.getText(compiled.body)).replaceAll('"today"', '"earlier"'));
  await lab.commit({ ...compiled, body });
  await recordCondition(lab.store, { id: "d-r1", type: "InSync", status: "true", reason: "Applied", message: "" });
  expect((await lab.compile({ files: [{ name: "s.yaml", text: FILES }], repair: false })).empty).toBe(true);
  await lab.record(FILES);
  expect(await lab.value("r1", "/lab:system/hostname")).toBe("today");
});

test("an override of a list's order stands, although release 0.4 did not record that order", async () => {
  const lab = await ServiceLab.open();
  onTestFinished(() => lab.store.close());
  const { documents } = lab.store;
  const service = (name: string, rules: string): { name: string; text: string } => ({
    name: `${name}.yaml`,
    text: `{ kind: definition, name: ${name}, version: "1", rules: [${rules}] }\n---\n{ kind: service, name: ${name}, definition: ${name}, targets: [r1] }`,
  });
  const put = (hostname: string, servers: string) => ({
    files: [
      service("s", `{ path: /lab:dns, value: [${servers}] }, { path: /lab:system/hostname, value: ${hostname} }`),
    ],
    repair: false,
  });
  const order = async (): Promise<string> => {
    const item = (await lab.store.desiredDevice("d-r1"))?.items.get("/lab:dns")?.item;
    return item?.kind === "order" ? item.order.join().replaceAll(/lab|dns|[^a-z]/gu, "") : "";
  };
  await lab.add("r1");
  const compiled = await lab.compile(put("one", "a, b, c"));
  const text = (await documents.getText(compiled.body)).replaceAll(/"insert":\{[^}]*\},/gu, "");
  await lab.commit({ ...compiled, body: await documents.put(text) });
  await lab.record({ files: [service("t", `{ path: "/lab:dns[.='c']", insert: first }`)] });

  await lab.record(put("two", "a, b, c"));
  expect([await order(), (await lab.store.service("s"))?.status.kind]).toEqual(["cab", "inconsistent"]);
  await lab.record(put("two", "c, b, a"));
  expect(await order()).toBe("cba");
});
