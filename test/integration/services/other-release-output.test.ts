import { expect, onTestFinished, test } from "vitest";
import { recordCondition } from "../../../server/devices/record-condition.ts";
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
