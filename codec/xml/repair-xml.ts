/** Makes a device's XML parseable when it contains bytes or characters that XML forbids. */
import { UNREADABLE, decodeLossy } from "../decode-text.ts";

const FORBIDDEN = /[^\t\n\r\x20-\uFFFD]/g;
const CDATA_OR_REFERENCE = /<!\[CDATA\[[^]*?(?:\]\]>|$)|&#(x[0-9A-Fa-f]+|[0-9]+);/g;
const SINGLE_BYTE_ENCODING = /^(\s*<\?xml[^>]{0,40}encoding\s*=\s*["'])(?:iso-8859-\d+|windows-125\d|latin-?1)/i;

/**
 * Replaces each of them by `UNREADABLE`, so that only the value that contains it is invalid. Nothing is transcoded:
 * writing such a value back in UTF-8 would change it.
 */
export function repairXml(bytes: Uint8Array): string {
  return repairXmlText(decodeLossy(bytes));
}

export function repairXmlText(decoded: string): string {
  const text = decoded.replace(SINGLE_BYTE_ENCODING, "$1UTF-8").replace(FORBIDDEN, UNREADABLE);
  if (!text.includes("&#")) return text;
  return text.replace(CDATA_OR_REFERENCE, (match, digits: string | undefined) =>
    digits === undefined || isXmlCharacter(Number(`0${digits}`)) ? match : UNREADABLE,
  );
}

/** XML 1.0, section 2.2. */
function isXmlCharacter(code: number): boolean {
  if (code < 0x20) return code === 0x9 || code === 0xa || code === 0xd;
  return code <= 0xd7ff || (code >= 0xe000 && code <= 0xfffd) || (code >= 0x10000 && code <= 0x10ffff);
}
