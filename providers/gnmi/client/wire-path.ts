/** Paths to and from their protobuf form. */
import { type GnmiPath, type GnmiPathElem, parseGnmiPath } from "../../../codec/path/gnmi-path-text.ts";
import type { Path } from "../../../proto/gnmi.ts";

export function toWirePath({ origin, elem }: Pick<GnmiPath, "origin" | "elem">): Path {
  return {
    ...(origin === "" ? {} : { origin }),
    elem: elem.map(({ name, key }) => ({ name, key: Object.fromEntries(key) })),
  };
}

/** The absolute path that a notification's prefix and one of its paths name together. */
export function fromWirePath(prefix: Path = {}, path: Path = {}): GnmiPath {
  const field = (name: "origin" | "target"): string => [path[name], prefix[name]].find(Boolean) ?? "";
  const elem = [...elemsOf(prefix), ...elemsOf(path)].filter(({ name }) => name !== "");
  return { origin: field("origin"), target: field("target"), elem };
}

const NO_KEYS: ReadonlyMap<string, string> = new Map();

export function keylessElem(name: string): GnmiPathElem {
  return { name, key: NO_KEYS };
}

function elemsOf({ elem = [], element = [] }: Path): readonly GnmiPathElem[] {
  if (elem.length > 0)
    return elem.map(({ name = "", key }) => ({ name, key: key ? new Map(Object.entries(key)) : NO_KEYS }));
  // Before gNMI 0.4, each element was a string with its keys in brackets.
  return element.flatMap((text) => {
    const parsed = parseGnmiPath(`/${text}`);
    return parsed.kind === "ok" ? parsed.value.elem : [keylessElem(text)];
  });
}
