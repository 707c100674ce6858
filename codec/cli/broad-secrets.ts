/**
 * Finds a secret in a line of a platform that no patterns describe. It errs towards hiding:
 *
 *     wpa-hexkey 00112233aabb                  a compound keyword
 *     ospf authentication-mode simple abc      a marker of how the value is encoded
 *     mgmt-user admin root 5f0c77e1a2          a value that looks encoded
 *     set name "abc"                           below `config system snmp community`
 */
import { isHarmless } from "./secret-words.ts";

/** Raise it with any change of the guess. Stored lines are then encrypted as in a change of dialect, and are no drift. */
export const GUESS_EDITION = 2;

const STEM = String.raw`pass(?:w(?:or?)?d?|phrase|code)|(?<!by|com|allow-)pass|ps?wd?|secr(?:ets?)?|psk|keys?|token|phash|credentials?|pre-?shared?|auth(?:entication)?-?string|(?:auth|activation|access)[-_]?code|(?<![a-z])(?:pin|seed|bearer)`;
const SUFFIX = String.raw`[-_]?(?:l?\d{1,2}|str|string|value|text|hash|hashed|hex|ascii|data|digest|encrypted|cipher|plain)`;
const KEYWORD = new RegExp(`(?:${STEM})(?:${SUFFIX}){0,2}$`, "iu");
/** These count anywhere in a word, except in the name of a password policy. */
const STRONG_STEM =
  /(?:passw(?:or)?d|passphrase|secret)(?!-(?:attributes|complexity|control|encryption|management|policy|recovery))/iu;
const MARKER =
  /^(?:enc|encrypted|cipher|(?:cipher|plain|clear|ascii)-?text|plain|(?:simple|md5)(?:-\S+)?|hash|hashed|localized|hex|ascii|sha-?\d*|hmac-\S+|(?:authentication|encryption|bcrypt)-(?:hash|hex))$/iu;
/** These lines choose algorithms. */
const CIPHER_SUITES = /^(?:ip )?(?:ssh2?|ssl|tls) /u;

const SNMP = /snmp|rmon/iu;
const COMMUNITY = /(?:comm(?:-tbl)?|communit(?:y|ies))(?:[-_]?(?:name|string))?$|security-?name$|trap-?group$/iu;
/** Unlike a plain `community`, these do not occur in routing policy. */
const SNMP_COMMUNITY = /^community[-_]?(?:name|string)$|^(?:r[ow]|read|write|trap|get|set)[-_]?community6?$/iu;
/** In a line about a receiver of traps, the community follows the version. */
const RECEIVER = /\b(?:host|trap\S*|target\S*) /iu;
const VERSION = /^(?:snmp)?(?:v1|v2|v?2c)$/iu;
/** In a block that is named after a secret, these hold it. */
const HOLDER = /^(?:name|value|string|text|data)$/iu;
/** No keyword precedes these: the hash of an ArubaOS user, a password of IOS, and communities of Comware and Net-SNMP. */
const UNMARKED =
  /^(?:mgmt-user \S+ \S+|syscon address \S+|snmp-agent usm-user v(?:1|2c)|com2sec6?|(?:trap2?|inform)sink \S+) (?=\S)/u;
const ASSIGNMENT = /(?<![\w.-])([\w.-]+)["']?(?:=|[:>](?=.))/gu;
/** Most platforms give the number of a key here, and some the key. */
const NTP_KEY = /^ntp (?:server|peer) .* key (?!\d+(?: |$))/u;

const VENDOR_PREFIX = /^(?:%[\^$@+#]%[#$@]|@%@%|-AQ==|#\$|\{\w+\}\S)/u;
const HEX = /^(?:0x)?(?=.*\d)(?=.*[a-f])[\da-f]{10,}$|^(?:[\da-f]{2}:){8,}[\da-f]{2}$/iu;
const BASE64 = /^(?=.*\d)(?=.*[a-z])(?=.*[A-Z])[A-Za-z\d+/]{32,}$|^[A-Za-z\d+/]{8,}==?$/u;
/** As in the URL of a webhook. */
const TOKEN = /[A-Za-z\d]{24,}/gu;
const URL_TOKEN = /[\w-]{24,}/gu;
/** A switch, an algorithm or the start of a block. */
const SETTING = /^(?:(?:en|dis)abled?|yes|no|on|off|none|true|false|\{|md5|sha-?\d*|3?des|aes-?\d*)$/iu;

/** The offset at which the secret starts. `above` has the lines of the enclosing blocks, outermost first. */
export function broadSecretStart(line: string, above: readonly string[]): number | undefined {
  if (isHarmless(line)) return NTP_KEY.exec(line)?.[0].length;
  const introduces = introducers(line, above);
  const words = [...line.matchAll(/\S+/gu)];
  const lastValue = words.map(([word]) => SETTING.test(bare(word))).lastIndexOf(false);
  for (const [at, { 0: word, index }] of words.entries()) {
    if (isEncoded(word) || assignsSecret(word, introduces)) return index;
    if (at < lastValue && introduces(bare(word))) return words[at + 1]?.index;
  }
  return UNMARKED.exec(line)?.[0].length;
}

/** Whether the word is a keyword for a secret in any context. */
export function isSecretKeyword(word: string): boolean {
  return [KEYWORD, STRONG_STEM, SNMP_COMMUNITY].some((test) => test.test(word));
}

type Introduces = (word: string) => boolean;

/** Which words of this line have a secret after them. */
function introducers(line: string, above: readonly string[]): Introduces {
  const isSnmp = [line, ...above].some((each) => SNMP.test(each));
  const inCommunity = isSnmp && above.some((each) => each.split(" ").some((word) => COMMUNITY.test(word)));
  const inSecret = inCommunity || KEYWORD.test(blockName(above.at(-1) ?? ""));
  const tests = [
    KEYWORD,
    STRONG_STEM,
    SNMP_COMMUNITY,
    ...(CIPHER_SUITES.test(line) ? [] : [MARKER]),
    ...(isSnmp ? [COMMUNITY] : []),
    ...(isSnmp && RECEIVER.test(line) ? [VERSION] : []),
    ...(inSecret ? [HOLDER] : []),
  ];
  return (word) => tests.some((test) => test.test(word));
}

function blockName(line: string): string {
  const name = line.replace(/ \{$/u, "");
  return name.slice(name.lastIndexOf(" ") + 1);
}

/** A word such as `auth-pwd=abc`, `"key":"abc"`, `<password>abc` or a URL that ends with `&token=abc`. */
function assignsSecret(word: string, introduces: Introduces): boolean {
  const afterEquals = word.slice(word.indexOf("=") + 1);
  if (afterEquals !== word && isEncoded(afterEquals)) return true;
  return [...word.matchAll(ASSIGNMENT)].some(
    ({ 0: start, 1: name = "", index }) => introduces(name) && !SETTING.test(bare(word.slice(index + start.length))),
  );
}

function isEncoded(word: string): boolean {
  const value = bare(word);
  const runs = value.match(value.includes("://") ? URL_TOKEN : TOKEN) ?? [];
  return runs.some((run) => /\d/u.test(run)) || [VENDOR_PREFIX, HEX, BASE64].some((form) => form.test(value));
}

function bare(word: string): string {
  return word.replace(/^["']|["']?[;:,]?$/gu, "");
}
