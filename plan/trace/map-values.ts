/** Rewrites the values of XML and JSON text and keeps all else, also if the text is cut off or malformed. */

/** `names` lead to the value, without their prefixes. It returns the value as it is, or a text that needs no escaping. */
export type ValueMapper = (names: readonly string[], value: string) => string;

const XML_PART = /<!\[CDATA\[[^]*?(?:\]\]>|$)|<!--[^]*?(?:-->|$)|<(?:"[^"]*"|'[^']*'|[^<>"'])*>|[^<]+|</gu;
const ATTRIBUTE = /(?<=\s)([\w:.-]+)(\s*=\s*)("[^"]*"|'[^']*')/gu;
const JSON_PART = /("(?:[^"\\]|\\.)*"?)(\s*:)?|[{}]|[^\s"{}[\],:]+/gsu;

export function localName(name: string): string {
  return name.slice(name.indexOf(":") + 1);
}

export function mapXmlValues(text: string, map: ValueMapper, above: readonly string[] = []): string {
  const names = [...above];
  return text.replace(XML_PART, (part) => {
    const [, closes, name] = /^<(\/?)([\w:.-]+)/u.exec(part) ?? [];
    if (name === undefined) return part.trim() === "" || part.startsWith("<?") ? part : map(names, part);
    if (closes === "/") {
      names.pop();
      return part;
    }
    const own = [...names, localName(name)];
    if (!part.endsWith("/>")) names.push(localName(name));
    return part.replace(ATTRIBUTE, (whole, key: string, equals: string, quoted: string) => {
      if (key.startsWith("xmlns")) return whole;
      // The attributes of an insert name a sibling by its key or value.
      const owner = localName(key) === "value" ? own : [];
      return key + equals + quoted.charAt(0) + map(owner, quoted.slice(1, -1)) + quoted.charAt(0);
    });
  });
}

export function mapJsonValues(text: string, map: ValueMapper, above: readonly string[] = []): string {
  /** For each open object, the name of its present member. */
  const members: string[] = [];
  return text.replace(JSON_PART, (part, quoted: string | undefined, colon: string | undefined) => {
    if (part === "{") members.push("");
    else if (part === "}") members.pop();
    else if (quoted !== undefined && colon !== undefined) members.splice(-1, 1, localName(quoted.slice(1, -1)));
    else {
      const value = quoted === undefined ? part : stringIn(quoted);
      const mapped = map([...above, ...members], value);
      if (mapped !== value) return JSON.stringify(mapped);
    }
    return part;
  });
}

function stringIn(quoted: string): string {
  try {
    return String(JSON.parse(quoted));
  } catch {
    return quoted.slice(1);
  }
}
