import { largeListFigures } from "./console/large-lists.ts";
import { largePlanFigures } from "./console/large-plan.ts";
import type { Bench } from "./figure.ts";

export const consoleBench: Bench = {
  name: "console",
  about: "opening a large plan and long lists in Chromium",
  sizes: { leafs: 100_000 },
  parts: { open: largePlanFigures, lists: largeListFigures },
};
