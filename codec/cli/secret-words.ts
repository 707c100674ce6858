/** Finds a secret in a line that no pattern explains. In doubt, the rest of the line is one. */

const FINGERPRINT = /(?<=^|\s)secret [^\s:]+:[0-9a-f]{12}$/u;
/** A word with a hash, a URL with a password, or a private key. */
const SECRET_WORD =
  /(?<=^|\s)(?=\S{0,200}?(?:\$\w{1,6}\$\S|:\/\/[^\s/:]*:[^\s/]*@|-----BEGIN [A-Z ]*PRIVATE)|\S{0,40}(?:password|pswd|snmpstring|secret|token|key)=|\S{0,40}=key,)/iu;
/** What follows these is a secret. */
const INTRODUCERS = [
  /(?:^|[\s_-])(?:passw(?:or)?d|pass-?phrase|secret|psk|psksecret|token|idtoken|keystring|key-string|key-octet-string|key\d?|encrypted|md5|cak|pmk|cipher(?= [%$])|irreversible-cipher)\s+/iu,
  /\bsnmp\S* (?:\S+ ){0,20}?(?:community|community-map|auth|priv|trap-group)\s+/iu,
  /^host \S+ (?:traps|informs|version)\s+/iu,
  /^(?:no )?snmp-server host \S+\s+/iu,
  /^(?:community|community-string|pin|(?:lte|gsm) sim authenticate|rmon event .{0,40} trap|event manager environment \S+)\s+/iu,
  /\b(?:standby|vrrp|glbp|hsrp|nhrp) (?:\S+ ){0,2}?authentication\s+/iu,
  /\b(?:authentication (?:text|simple)|text-authentication|ipsec spi \d+|hmac-sha-256)\s+/iu,
  /^authentication (?!open$|periodic$)(?=\S+$)/iu,
];
/** These name a key or a policy, and hold none. */
const HARMLESS =
  /^(?:description|remark|!!|(?:sequence )?\d+ remark|key chain|ntp (?:server|peer|trusted-key)|(?:no )?password (?:encryption |strength|minimum|policy)|ip ssh (?:server|client) algorithm)/u;

export function isHarmless(line: string): boolean {
  return HARMLESS.test(line);
}

/** Whether a word is a secret by its form, whatever precedes it. */
export function hasSecretWord(text: string): boolean {
  return SECRET_WORD.test(text) || FINGERPRINT.test(text);
}

/** The offset at which the secret starts. */
export function secretStart(line: string): number | undefined {
  const shown = FINGERPRINT.exec(line);
  if (shown !== null) return shown.index;
  // Only text with a secret has several rows.
  const matches = [SECRET_WORD, /(?=\n)/u, ...(isHarmless(line) ? [] : INTRODUCERS)].map((each) => each.exec(line));
  const starts = matches.flatMap((match) => (match === null ? [] : match.index + match[0].length));
  return starts.length === 0 ? undefined : Math.min(...starts);
}
