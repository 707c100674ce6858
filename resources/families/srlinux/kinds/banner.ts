import { bannerKind } from "../../../kinds/management.ts";
import { encodedLeaf, textLeafs } from "../../../mapping/text-leafs.ts";
import { SYSTEM } from "../system.ts";

export const bannerCapability = textLeafs(
  bannerKind,
  { login: `${SYSTEM}/banner/login-banner`, motd: `${SYSTEM}/banner/motd-banner` },
  encodedLeaf,
);
