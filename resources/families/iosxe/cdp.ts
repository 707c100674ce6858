/** Cisco Discovery Protocol, which has no vendor-neutral kind. */
import { z } from "zod";
import { type VendorKind, ownedNodesOnly } from "../../family.ts";
import { integer } from "../../kinds/fields.ts";
import { native } from "./native.ts";

const schema = z.strictObject({
  timer: integer(5, 254).optional().describe("Seconds between advertisements."),
  holdTime: integer(10, 255).optional().describe("Seconds for which neighbours keep an advertisement."),
});

export const cdpKind: VendorKind<z.output<typeof schema>> = {
  schema,
  identify: () => ({ name: "" }),
  ensure({ root, spec }) {
    const cdp = native(root).at("cdp").share("run-enable|run", true);
    cdp.set("timer", spec.timer, "timer");
    cdp.set("holdtime", spec.holdTime, "holdTime");
  },
  delete: ownedNodesOnly,
};
