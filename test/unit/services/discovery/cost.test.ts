/** The work of a discovery, counted in mappings. */
import { expect, onTestFinished, test, vi } from "vitest";
import { leafConfiguration } from "../../../../bench/fleet/junos-leaf.ts";
import { dataFromXmlText } from "../../../../codec/xml/data-from-xml-text.ts";
import { vlanCapability } from "../../../../resources/families/junos/kinds/vlan.ts";
import { emptyLab } from "../../../support/resources/imported.ts";
import { valueOf } from "../../../support/results.ts";

const VLANS = 10;

test("a discovery maps each VLAN of a leaf at most four times", async () => {
  const lab = await emptyLab("junos");
  const options = { source: "leaf", unknown: "error", nodes: "config", defaultsMode: "explicit" } as const;
  lab.load(valueOf(dataFromXmlText(lab.tree().schema, leafConfiguration(1, VLANS), options)));
  const ensure = vi.spyOn(vlanCapability, "ensure");
  onTestFinished(() => ensure.mockRestore());
  const { share } = await lab.discover();
  expect(share.rest).toEqual([]);
  expect(ensure.mock.calls.length / VLANS).toBeLessThanOrEqual(4);
});
