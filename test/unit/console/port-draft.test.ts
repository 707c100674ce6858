import { expect, test } from "vitest";
import { changesOf, draftOf, keptFields } from "../../../console/pages/ports/port-draft.ts";

const trunk = (trunkVlans) => draftOf([{ mode: "trunk", trunkVlans, addresses: [] }]);

test("a typed list of VLANs is dropped once a colleague has changed that list, and other fields stay", () => {
  const touched = { fields: { trunkVlans: "10, 20, 30", description: "uplink" }, over: trunk("10,20") };
  expect(keptFields(touched, trunk("10,20"))).toEqual(touched.fields);
  const present = trunk("10,20,40");
  expect(changesOf(present, { ...present, ...keptFields(touched, present) })).toEqual({ description: "uplink" });
});
