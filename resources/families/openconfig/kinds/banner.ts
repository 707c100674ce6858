import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { type BannerSpec, bannerKind } from "../../../kinds/management.ts";
import { checked, unlessEmpty } from "../../../mapping/whole-objects.ts";
import { nonBlank } from "../system.ts";

const SYSTEM = "openconfig-system:system/config";
const BANNERS = ["login", "motd"] as const;

export const bannerCapability: Capability<BannerSpec> = {
  read({ root }) {
    const nodes = BANNERS.map((field) => root.at(`${SYSTEM}/${field}-banner`));
    const [login, motd] = nodes.map((node) => nonBlank(node.value("")));
    const spec = unlessEmpty({ login, motd });
    return spec === undefined
      ? []
      : [
          checked(
            bannerKind,
            spec,
            nodes.filter((node) => node.exists()),
          ),
        ];
  },
  ensure({ root, spec }) {
    for (const field of BANNERS) {
      const [leaf, text] = [`${SYSTEM}/${field}-banner`, spec[field]];
      if (text !== undefined) root.set(leaf, root.spelled(leaf, text, nonBlank), field);
    }
  },
  delete: ownedNodesOnly,
};
