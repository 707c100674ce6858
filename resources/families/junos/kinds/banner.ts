import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { named } from "../../../kinds/kind.ts";
import { type BannerSpec, bannerKind } from "../../../kinds/management.ts";
import { described } from "../reading.ts";
import { LOGIN } from "../system.ts";

const BANNERS = [
  ["login", "message"],
  ["motd", "announcement"],
] as const;

export const bannerCapability: Capability<BannerSpec> = {
  read({ root }) {
    const login = root.at(LOGIN);
    const present = BANNERS.filter(([, leaf]) => login.exists(leaf));
    const nodes = present.map(([, leaf]) => login.at(leaf));
    const fields = Object.fromEntries(present.map(([field, leaf]) => [field, unescaped(login.value(leaf) ?? "")]));
    return nodes.length === 0
      ? []
      : [described(bannerKind, { subject: named(""), nodes, obstacle: undefined }, fields)];
  },
  ensure({ root, spec }) {
    const login = root.at(LOGIN);
    for (const [field, leaf] of BANNERS) {
      const escaped = spec[field]?.replaceAll("\\", "\\\\").replaceAll("\n", "\\n");
      if (escaped !== undefined) login.set(leaf, login.spelled(leaf, escaped, unescaped), field);
    }
  },
  delete: ownedNodesOnly,
};

/** Junos stores a line break as `\n`. */
function unescaped(text: string): string {
  return text.replaceAll(/\\([n\\'"])/gu, (_, escaped: string) => (escaped === "n" ? "\n" : escaped)).trimEnd();
}
