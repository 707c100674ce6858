/**
 * Finds a secret in a line of a platform that no patterns describe. It errs towards hiding:
 *
 *     wpa-hexkey 00112233aabb                  a compound keyword
 *     ospf authentication-mode simple abc      a marker of how the value is encoded
 *     mgmt-user admin root 5f0c77e1a2          a value that looks encoded
 *     set name "abc"                           below `config system snmp community`
 */
import { isHarmless } from "./secret-words.ts";

const STEM = String.raw`pass(?:w(?:or?)?d?|phrase|code)|(?<!by|com|allow-)pass|pwd|secr(?:ets?)?|psk|keys?|token|phash|credentials?|pre-?shared|auth(?:entication)?-?string|(?<![a-z])(?:pw|pin)`;
const SUFFIX = String.raw`[-_]?(?:l?\d{1,2}|str|string|value|text|hash|hashed|hex|ascii|data|digest|encrypted|cipher|plain)`;
const KEYWORD = new RegExp(`(?:${STEM})(?:${SUFFIX}){0,2}:?$`, "iu");
const MARKER =
  /^(?:enc|encrypted|cipher|(?:cipher|plain|clear|ascii)-?text|plain|simple|hash|hashed|localized|hex|ascii|sha-?\d*|hmac-\S+)$/iu;
/** These lines choose algorithms. */
const CIPHER_SUITES = /^(?:ip )?(?:ssh2?|ssl|tls) /u;

const SNMP = /snmp|rmon/iu;
const COMMUNITY = /(?:comm|communit(?:y|ies))(?:[-_]?(?:name|string))?$|security-?name$|trap-?group$/iu;
/** In a block that is named after a secret, these hold it. */
const HOLDER = /^(?:name|value|string|text|data)$/iu;
/** No keyword precedes the hash of an ArubaOS user, or the community that Comware calls a user. */
const UNMARKED = /^(?:mgmt-user \S+ \S+|snmp-agent usm-user v(?:1|2c)) (?=\S)/u;

const VENDOR_PREFIX = /^(?:%[\^$@+]%[#$@]|-AQ==|#\$|\{\w+\}\S)/u;
const HEX = /^(?:0x)?(?=.*\d)(?=.*[a-f])[\da-f]{10,}$|^(?:[\da-f]{2}:){8,}[\da-f]{2}$/iu;
const BASE64 = /^(?=.*\d)(?=.*[a-z])(?=.*[A-Z])[A-Za-z\d+/]{32,}={0,2}$/u;
/** A switch, an algorithm or the start of a block. */
const SETTING = /^(?:(?:en|dis)abled?|yes|no|on|off|none|true|false|\{|md5|sha-?\d*|3?des|aes-?\d*)$/iu;

/** The offset at which the secret starts. `above` has the lines of the enclosing blocks, outermost first. */
export function broadSecretStart(line: string, above: readonly string[]): number | undefined {
  if (isHarmless(line)) return undefined;
  const introduces = introducers(line, above);
  const words = [...line.matchAll(/\S+/gu)];
  const lastValue = words.map(([word]) => SETTING.test(bare(word))).lastIndexOf(false);
  for (const [at, { 0: word, index }] of words.entries()) {
    if (isEncoded(word) || assignsSecret(word, introduces)) return index;
    if (at < lastValue && introduces(word)) return words[at + 1]?.index;
  }
  return UNMARKED.exec(line)?.[0].length;
}

type Introduces = (word: string) => boolean;

/** Which words of this line have a secret after them. */
function introducers(line: string, above: readonly string[]): Introduces {
  const isSnmp = [line, ...above].some((each) => SNMP.test(each));
  const inCommunity = isSnmp && above.some((each) => COMMUNITY.test(blockName(each)));
  const inSecret = inCommunity || KEYWORD.test(blockName(above.at(-1) ?? ""));
  const tests = [
    KEYWORD,
    ...(CIPHER_SUITES.test(line) ? [] : [MARKER]),
    ...(isSnmp ? [COMMUNITY] : []),
    ...(inSecret ? [HOLDER] : []),
  ];
  return (word) => tests.some((test) => test.test(word));
}

function blockName(line: string): string {
  const name = line.replace(/ \{$/u, "");
  return name.slice(name.lastIndexOf(" ") + 1);
}

/** A word such as `auth-pwd=abc`. */
function assignsSecret(word: string, introduces: Introduces): boolean {
  const at = word.indexOf("=");
  if (at < 1) return false;
  const value = word.slice(at + 1);
  return isEncoded(value) || (introduces(word.slice(0, at)) && !SETTING.test(bare(value)));
}

function isEncoded(word: string): boolean {
  const value = bare(word);
  return [VENDOR_PREFIX, HEX, BASE64].some((form) => form.test(value));
}

function bare(word: string): string {
  return word.replace(/^["']|["']?;?$/gu, "");
}
