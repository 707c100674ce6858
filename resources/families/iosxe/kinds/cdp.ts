/** Cisco Discovery Protocol, which has no vendor-neutral kind. */
import { z } from "zod";
import { type VendorKind, ownedNodesOnly } from "../../../family.ts";
import { integer } from "../../../kinds/fields.ts";
import { native } from "../native.ts";
import { setUnlessDefault } from "../values.ts";

const schema = z.strictObject({
  timer: integer(5, 254).optional().describe("Seconds between advertisements."),
  holdTime: integer(10, 255).optional().describe("Seconds for which neighbours keep an advertisement."),
});

const RUN = "run-enable|run";
const DEFAULTS = { timer: 60, holdTime: 180 } as const;

export const cdpKind: VendorKind<z.output<typeof schema>> = {
  schema,
  identify: () => ({ name: "" }),
  read({ root }) {
    const cdp = native(root).at("cdp");
    const nodes = [RUN, "timer", "holdtime"].map((path) => cdp.at(path)).filter((node) => node.exists());
    if (nodes.length === 0 || cdp.value(RUN) === "false") return [];
    const spec = {
      timer: cdp.number("timer") ?? DEFAULTS.timer,
      holdTime: cdp.number("holdtime") ?? DEFAULTS.holdTime,
    };
    return [{ spec, nodes }];
  },
  ensure({ root, spec, existing }) {
    const cdp = native(root).at("cdp");
    if (existing === undefined || cdp.exists(RUN)) cdp.share(RUN, true);
    setUnlessDefault(cdp.for("timer").at("timer"), spec.timer, DEFAULTS.timer);
    setUnlessDefault(cdp.for("holdTime").at("holdtime"), spec.holdTime, DEFAULTS.holdTime);
  },
  delete: ownedNodesOnly,
};
