import { bannerKind } from "../../../kinds/management.ts";
import type { PlainField } from "../../../mapping/plain-fields.ts";
import { encodedLeaf, textLeafs } from "../../../mapping/text-leafs.ts";

const BANNER = "Cisco-IOS-XE-native:native/banner";

export const bannerCapability = textLeafs(
  bannerKind,
  { login: `${BANNER}/login/banner`, motd: `${BANNER}/motd/banner` },
  bannerLeaf,
);

function bannerLeaf(path: string): PlainField<string> {
  const { read, write } = encodedLeaf(path);
  return {
    read,
    write(root, text, field) {
      const delimiter = read(root) === text ? undefined : earlyDelimiter(text);
      if (delimiter !== undefined) {
        const problem = `IOS-XE may end the banner at "${delimiter}" and run the next lines as commands`;
        const remedy = "use neither ^ nor its first character again before the last line";
        root.refuse("InvalidArgument", field, `${problem}; ${remedy}`);
      }
      write(root, text, field);
    },
  };
}

/** The model calls the first character a delimiter, and the device itself delimits a banner with `^C`. */
function earlyDelimiter(text: string): string | undefined {
  const [first = "", ...rest] = text.trimStart().replace(/[^\n]*$/u, "");
  return rest.find((each) => each === first || each === "^") ?? (first === "^" ? first : undefined);
}
