/** The IS-IS settings of the interfaces of FRR, IOS and EOS. */
import { levelNumbers } from "../../resources/kinds/isis.ts";
import { defaultNetwork } from "../../resources/mapping/adjacency.ts";
import type { ConfigBlock } from "./config-lines.ts";
import { type IsisFacts, type PortFacts, type Secret, isisArea } from "./facts.ts";
import { type LinePlatform, chainKeys, isPassive, portBlocks } from "./line-ports.ts";

export function lineIsis(platform: LinePlatform): (port: PortFacts) => IsisFacts | undefined {
  const blocks = portBlocks(platform);
  return ({ name }) => {
    const port = blocks.get(name);
    const process = port && processOf(platform, port);
    if (port === undefined || process === undefined || isPassive(process, port, name, "isis")) return undefined;
    const ofCircuit = levelsOf(port.value(/^isis circuit-type (\S+)/u));
    const ofProcess = levelsOf(process.value(/^is-type (\S+)/u));
    return {
      // The type of the process wins over a circuit type that it excludes.
      levels: ofProcess.length === 1 ? ofProcess : ofCircuit,
      areas: process.values(/^net (\S+)$/u).map(isisArea),
      network: port.hasLine("isis network point-to-point") ? "point-to-point" : defaultNetwork(name),
      keys: helloKeys(platform, port),
    };
  };
}

function processOf({ blocks }: LinePlatform, port: ConfigBlock): ConfigBlock | undefined {
  const tag = port.value(/^(?:ip(?:v6)? router isis|isis enable) ?(\S*)$/u);
  if (tag === undefined) return undefined;
  return blocks.find(({ header }) => /^router isis ?(\S*)/u.exec(header)?.[1] === tag);
}

function levelsOf(type: string | undefined): readonly number[] {
  if (type === "level-1") return levelNumbers(1);
  return levelNumbers(type?.startsWith("level-2") === true ? 2 : "1-2");
}

/** Hellos carry no key ID, so the mode takes its place. Undefined for other forms, such as a key for one level. */
function helloKeys(platform: LinePlatform, port: ConfigBlock): readonly Secret[] | undefined {
  if (platform.name === "frr") return port.secrets(/^isis password (clear|md5) /u, true);
  if (!port.has(/^isis (?:authentication|password) /u)) return [];
  const mode = port.value(/^isis authentication mode (md5|text)$/u);
  if (mode === undefined || port.has(/^isis authentication send-only/u)) return undefined;
  const chain = port.value(/^isis authentication key-chain (\S+)$/u);
  const keys = chain === undefined ? port.secrets(/^isis authentication key /u, false) : chainKeys(platform, chain);
  if (keys === undefined || keys.length === 0) return undefined;
  return keys.map((key) => ({ ...key, id: mode === "text" ? "clear" : mode }));
}
