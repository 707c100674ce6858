import { expect, onTestFinished, test } from "vitest";
import { openStore } from "../../../graph/store.ts";
import { recordCondition } from "../../../server/devices/record-condition.ts";
import { testFolder } from "../../support/graph-bodies.ts";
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
  const options = { dataFolder: testFolder(), reserveBytes: 0 };
  const earlier = new ServiceLab(await openStore(options));
  const { documents } = earlier.store;
  await earlier.add("r1");
  const compiled = await earlier.compile(FILES);
  const body = await documents.put((await documents.getText(compiled.body)).replaceAll('"today"', '"earlier"'));
  await earlier.commit({ ...compiled, body });
  await recordCondition(earlier.store, { id: "d-r1", type: "InSync", status: "true", reason: "Applied", message: "" });
  await earlier.store.close();

  const lab = new ServiceLab(await openStore(options));
  onTestFinished(() => lab.store.close());
  expect((await lab.compile({ files: [{ name: "s.yaml", text: FILES }], repair: false })).empty).toBe(true);
  await lab.record(FILES);
  expect(await lab.value("r1", "/lab:system/hostname")).toBe("today");
});
