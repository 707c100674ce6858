import { type Capability, ownedNodesOnly } from "../../../family.ts";
import type { BannerSpec } from "../../../kinds/management.ts";
import { native } from "../native.ts";

const BANNERS = ["login", "motd"] as const;
const trimmed = (text: string): string => text.trimEnd();

export const bannerCapability: Capability<BannerSpec> = {
  read({ root }) {
    const leafs = BANNERS.map((field) => native(root).at(`banner/${field}/banner`));
    const [login, motd] = leafs.map((leaf) => leaf.value("")?.trimEnd());
    const nodes = leafs.filter((leaf) => leaf.exists());
    return nodes.length === 0 ? [] : [{ spec: { login, motd }, nodes }];
  },
  ensure({ root, spec }) {
    for (const field of BANNERS) {
      const [leaf, text] = [native(root).at(`banner/${field}/banner`), spec[field]];
      if (text === undefined) continue;
      const delimiter = leaf.value("")?.trimEnd() === text ? undefined : earlyDelimiter(text);
      if (delimiter !== undefined) {
        const problem = `IOS-XE may end the banner at "${delimiter}" and run the next lines as commands`;
        root.refuse(
          "InvalidArgument",
          field,
          `${problem}; use neither ^ nor its first character again before the last line`,
        );
      }
      leaf.set("", leaf.spelled("", text, trimmed), field);
    }
  },
  delete: ownedNodesOnly,
};

/** The model calls the first character a delimiter, and the device itself delimits a banner with `^C`. */
function earlyDelimiter(text: string): string | undefined {
  const [first = "", ...rest] = text.trimStart().replace(/[^\n]*$/u, "");
  return rest.find((each) => each === first || each === "^") ?? (first === "^" ? first : undefined);
}
