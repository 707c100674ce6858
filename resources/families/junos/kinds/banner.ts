import type { Capability } from "../../../family.ts";
import { type BannerSpec, bannerKind } from "../../../kinds/management.ts";
import { encodedLeaf, nonBlank, textLeafs } from "../../../mapping/text-leafs.ts";
import { LOGIN, withGroupLeafs } from "../system.ts";

const LEAFS = { login: "message", motd: "announcement" };

const own = textLeafs(bannerKind, { login: `${LOGIN}/${LEAFS.login}`, motd: `${LOGIN}/${LEAFS.motd}` }, (path) =>
  encodedLeaf(path, unescaped, (text) => text.replaceAll("\\", "\\\\").replaceAll("\n", "\\n")),
);

export const bannerCapability: Capability<BannerSpec> = {
  ...own,
  read: (request) => withGroupLeafs(request.root, [request.root.at(LOGIN), LEAFS], own.read(request)),
};

/** Junos stores a line break as `\n`. */
function unescaped(text: string): string | undefined {
  return nonBlank(text.replaceAll(/\\([n\\'"])/gu, (_, escaped: string) => (escaped === "n" ? "\n" : escaped)));
}
