/** What configuration commands do on IOS and EOS, as the vendors' command references describe it. It shares nothing with the profiles. */

export type Platform = "ios" | "eos";

export interface Block {
  text: string;
  lines: Block[];
}

export const INVALID = "% Invalid input detected at '^' marker.";
const TRUNK = "switchport trunk allowed vlan";
const PORT = /^interface (?:GigabitEthernet|Ethernet|Management)[\d/]+$/u;

/** The commands that enter a mode, with its name in the prompt. */
const MODES: readonly (readonly [RegExp, string])[] = [
  [/^interface /u, "if"],
  [/^router /u, "router"],
  [/^address-family /u, "router-af"],
  [/^vrf (?:definition|instance) /u, "vrf"],
  [/^vlan \d+$/u, "vlan"],
  [/^route-map /u, "route-map"],
  [/^ip access-list /u, "acl"],
  [/^line /u, "line"],
];
/** These have one value, which a new one replaces. */
const SINGLE =
  /^(?:hostname|description|name|mtu|enable secret|banner \w+|snmp-server (?:location|contact)|switchport (?:mode|access vlan|trunk \w+ vlan)|vrf(?: forwarding)?(?! definition| instance)|ip address(?!.*secondary)|ip ospf cost|set local-preference|neighbor \S+ (?:remote-as|description|password))(?= |$)/u;
const KNOWN =
  /^(?:shutdown$|ip (?:address|route|prefix-list|access-group|helper-address) |ntp server |logging |neighbor |network |match |(?:\d+ )?(?:permit|deny) |\d+$|load-interval )/u;

export function modeOf(text: string): string | undefined {
  return MODES.find(([start]) => start.test(text))?.[1];
}

export function parseConfig(text: string): Block {
  const root: Block = { text: "", lines: [] };
  const open = [{ indent: -1, block: root }];
  for (const row of text.match(/^banner \w+ \^C[^]*?\^C|^banner \w+\n[^]*?^EOF$|^ *[^\s!].*/gmu) ?? []) {
    const [indent, block] = [row.search(/\S/u), { text: row.trim(), lines: [] }];
    while ((open.at(-1)?.indent ?? -1) >= indent) open.pop();
    open.at(-1)?.block.lines.push(block);
    open.push({ indent, block });
  }
  return root;
}

export function printConfig({ lines }: Block, platform: Platform, indent = ""): string {
  const rows = lines.map((line) => {
    const inner = indent + (platform === "ios" ? " " : "   ");
    const isBare =
      platform === "ios" &&
      modeOf(line.text) === "if" &&
      !line.lines.some(({ text }) => /^(?:ip address|switchport)/u.test(text));
    const text =
      platform === "ios" && line.text.startsWith(TRUNK)
        ? line.text.replace(/(\d.{38}[^,]*),/gu, `$1\n${indent}${TRUNK} add `)
        : line.text;
    return `${indent}${text}\n${isBare ? " no ip address\n" : ""}${printConfig(line, platform, inner)}${line.lines.length > 0 ? `${indent}!\n` : ""}`;
  });
  return rows.join("");
}

/** Runs one command in the innermost of `modes`, which it may extend. Returns the output. */
export function configure(modes: Block[], command: string, platform: Platform): string {
  const text = command.replace(/^(?:no|default) /u, "");
  const block = modes.at(-1);
  const mode = modeOf(text);
  if (block === undefined || !(mode !== undefined || SINGLE.test(text) || KNOWN.test(text))) return INVALID;
  const warning = modeOf(block.text) === "if" && text.startsWith("vrf") ? dropAddresses(block, platform) : "";
  if (text !== command) return remove(block, text, platform) || warning;
  const neighbor = /^neighbor \S+ (?!remote-as|peer-group)/u.exec(text)?.[0];
  if (
    platform === "ios" &&
    neighbor !== undefined &&
    !modes.some(({ lines }) => lines.some((each) => each.text.startsWith(neighbor)))
  )
    return "% Specify remote-as or peer-group commands first";
  let line = block.lines.find((each) => keyOf(each.text) === keyOf(text));
  if (line === undefined && PORT.test(text)) return INVALID;
  if (line === undefined && text.startsWith(`${TRUNK} add`)) return "";
  if (line === undefined) block.lines.push((line = { text, lines: [] }));
  line.text = text.startsWith(TRUNK) ? trunkLine(line.text, text) : text.replace(/^(ip route .*) 1$/u, "$1");
  if (mode !== undefined) modes.push(line);
  return warning;
}

function keyOf(text: string): string {
  return SINGLE.exec(text)?.[0] ?? text.replace(/^(neighbor \S+ route-map) \S+/u, "$1");
}

function remove(block: Block, text: string, platform: Platform): string {
  if (PORT.test(text)) return "% Removal of physical interfaces is not permitted";
  const hasSecondary = block.lines.some((each) => each.text.endsWith(" secondary"));
  if (/^ip address .*\d$/u.test(text) && hasSecondary) return "Must delete secondary before deleting primary";
  const neighbor = platform === "ios" ? /^(neighbor \S+)(?: remote-as.*)?$/u.exec(text)?.[1] : undefined;
  for (const each of neighbor === undefined ? [block] : [block, ...block.lines])
    each.lines = each.lines.filter((line) => !`${line.text} `.replace("\n", " ").startsWith(`${neighbor ?? text} `));
  return "";
}

function dropAddresses(port: Block, platform: Platform): string {
  if (!port.lines.some(({ text }) => text.startsWith("ip address"))) return "";
  port.lines = port.lines.filter(({ text }) => !text.startsWith("ip address"));
  const name = port.text.replace("interface", "Interface");
  return platform === "ios"
    ? `% ${name} IPv4 disabled and address(es) removed due to enabling VRF`
    : `! ${name} IP address removed due to enabling VRF`;
}

function trunkLine(present: string, command: string): string {
  const vlans = (text: string): readonly number[] =>
    Array.from(text.matchAll(/(\d+)(?:-(\d+))?/gu), ([, from, to = from]) =>
      Array.from({ length: Number(to) - Number(from) + 1 }, (_, at) => Number(from) + at),
    ).flat();
  const set = new Set(/ add | remove /u.test(command) ? vlans(present) : []);
  for (const vlan of vlans(command)) set[command.includes(" remove ") ? "delete" : "add"](vlan);
  return `${TRUNK} ${[...set].sort((a, b) => a - b).join(",") || "none"}`;
}
