/** The revision that the event of a dropped change names. */
import { expect, onTestFinished, test } from "vitest";
import { replacingRevisions } from "../../../../server/integrations/webhooks/dropped-changes.ts";
import { DEVICE, PlanningLab } from "../../../support/planning-lab.ts";
import { reply, scopeModules, sys, tolerant } from "../../../support/scope-model.ts";

test("is the one that replaced the last of its writes, not the device's latest", async () => {
  const lab = await PlanningLab.open({ modules: scopeModules, profile: tolerant }, reply(sys("<host>a</host>")));
  onTestFinished(() => lab.close());
  const revisionWith = async (xml: string): Promise<number> => {
    lab.show(reply(sys(xml)));
    await lab.import();
    return lab.store.currentRevision();
  };
  await revisionWith("<mtu>9000</mtu>");
  const put = [(await lab.store.desiredDevice(DEVICE))!.items.get("/box:sys/mtu")!];
  const writes = {
    device: DEVICE,
    moduleSet: undefined,
    put,
    remove: ["/box:sys/host"],
    putLinks: [],
    removeLinks: [],
  };
  const replacesMtu = await revisionWith("<mtu>1400</mtu>");
  const restoresHost = await revisionWith("<host>b</host><mtu>1400</mtu>");
  await revisionWith("<host>c</host><mtu>1300</mtu>");
  expect(await replacingRevisions(lab.store, [writes])).toEqual([restoresHost]);
  expect(await replacingRevisions(lab.store, [{ ...writes, remove: [] }])).toEqual([replacesMtu]);
});
