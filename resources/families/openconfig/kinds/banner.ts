import type { Capability } from "../../../family.ts";
import { type BannerSpec, bannerKind } from "../../../kinds/management.ts";
import { encodedLeaf, nonBlank, textLeafs } from "../../../mapping/text-leafs.ts";
import { platformOf } from "../platforms.ts";
import { SYSTEM } from "../system.ts";

const FIELDS = ["login", "motd"] as const;
const PATHS = { login: `${SYSTEM}/config/login-banner`, motd: `${SYSTEM}/config/motd-banner` };
const DELIMITERS = Array.from("#%@~;|$&*+=_/:^");

const plain = textLeafs(bannerKind, PATHS, encodedLeaf);
/** IOS-XR takes the first character for a delimiter, and ends the banner where it occurs again. */
const delimited = textLeafs(bannerKind, PATHS, (path) =>
  encodedLeaf(
    path,
    (stored) => nonBlank(between(stored)),
    (text) => ["", text, ""].join(delimiterFor(text)),
  ),
);

export const bannerCapability: Capability<BannerSpec> = {
  ...plain,
  read(request) {
    const { root } = request;
    if (platformOf(root) !== "IOS-XR") return plain.read(request);
    const nodes = FIELDS.map((field) => root.at(PATHS[field])).filter((leaf) => nonBlank(leaf.value("")));
    const open = nodes.find((leaf) => between(leaf.value("") ?? "") === undefined);
    return open === undefined
      ? delimited.read(request)
      : [{ name: "", nodes, reason: `${open.name} has no delimiters` }];
  },
  ensure(request) {
    const { root, spec, previous } = request;
    for (const field of FIELDS) {
      const text = spec[field];
      if (text === undefined) continue;
      const isXr = platformOf(root) === "IOS-XR";
      // An unchanged document may have brought its own delimiters.
      const hasOwn =
        isXr && text === previous?.[field] && text === root.value(PATHS[field]) && between(text) !== undefined;
      if (hasOwn) root.deviates(field);
      else if (isXr && delimiterFor(text) === undefined)
        root.refuse("InvalidArgument", field, `IOS-XR needs a delimiter; avoid one of ${DELIMITERS.join(" ")}`);
      (isXr && !hasOwn ? delimited : plain).ensure({ ...request, spec: { [field]: text } });
    }
  },
  notes: { login: "IOS-XR: between delimiters", motd: "IOS-XR: between delimiters" },
};

function delimiterFor(text: string): string | undefined {
  return DELIMITERS.find((each) => !text.includes(each));
}

function between(stored: string): string | undefined {
  const text = stored.trim();
  const delimiter = text.startsWith("^C") && text.endsWith("^C") ? "^C" : text.slice(0, 1);
  const [, inner, ...rest] = text.split(delimiter);
  return rest.length === 1 && rest[0] === "" ? inner : undefined;
}
