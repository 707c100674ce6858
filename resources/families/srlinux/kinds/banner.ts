import { type Capability, ownedNodesOnly } from "../../../family.ts";
import type { BannerSpec } from "../../../kinds/management.ts";
import { SYSTEM } from "../system.ts";

const BANNERS = ["login", "motd"] as const;

export const bannerCapability: Capability<BannerSpec> = {
  read({ root }) {
    const leafs = BANNERS.map((field) => root.at(`${SYSTEM}/banner/${field}-banner`));
    const [login, motd] = leafs.map((leaf) =>
      leaf.value("")?.trimEnd() === "" ? undefined : leaf.value("")?.trimEnd(),
    );
    return (login ?? motd) === undefined
      ? []
      : [{ spec: { login, motd }, nodes: leafs.filter((leaf) => leaf.exists()) }];
  },
  ensure({ root, spec }) {
    for (const field of BANNERS) {
      const [path, text] = [`${SYSTEM}/banner/${field}-banner`, spec[field]];
      if (text !== undefined)
        root.set(
          path,
          root.spelled(path, text, (each) => each.trimEnd()),
          field,
        );
    }
  },
  delete: ownedNodesOnly,
};
