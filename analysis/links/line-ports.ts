/** The interfaces of a CLI device, for the kinds that its family lacks. */
import { plainPrefix } from "../../resources/kinds/notation.ts";
import type { ConfigBlock } from "./config-lines.ts";
import type { PortFacts, Secret } from "./facts.ts";

export interface LinePlatform {
  /** The family's name. */
  readonly name: string | undefined;
  readonly blocks: readonly ConfigBlock[];
}

const ADDRESS = /^ip(?:v6)? address ([\da-f.:]+\/\d+)(?: label \S+| secondary)?$/iu;

export function linePorts(platform: LinePlatform): readonly PortFacts[] {
  return [...portBlocks(platform)].map(([name, port]) => ({
    name,
    enabled: !port.hasLine("shutdown"),
    addresses: port.values(ADDRESS).map(plainPrefix),
  }));
}

/** By the name of the port. */
export function portBlocks({ blocks }: LinePlatform): ReadonlyMap<string, ConfigBlock> {
  const ports = blocks.filter(({ header }) => header.startsWith("interface "));
  return new Map(ports.map((block) => [block.header.split(" ")[1] ?? "", block]));
}

/** `prefix` starts the protocol's lines on a port. */
export function isPassive(process: ConfigBlock, port: ConfigBlock, name: string, prefix: string): boolean {
  if (port.hasLine(`${prefix} passive`) || process.hasLine(`passive-interface ${name}`)) return true;
  const isExcepted = port.hasLine(`no ${prefix} passive`) || process.hasLine(`no passive-interface ${name}`);
  return process.hasLine("passive-interface default") && !isExcepted;
}

/** The others show a ciphertext. */
export function showsSecrets({ name }: LinePlatform): boolean {
  return name === "frr";
}

/** The keys of the key chain that a port refers to. Undefined if there is no such chain. */
export function chainKeys(platform: LinePlatform, name: string): readonly Secret[] | undefined {
  const chain = platform.blocks.find(({ header }) => header === `key chain ${name}`);
  return chain?.secrets(/^key-string /u, showsSecrets(platform), ({ within }) => within[0]?.replace("key ", ""));
}
