/** The addresses of this session, as the device reports them. */
import { isIP } from "node:net";
import { isLoopbackAddress } from "../../../model/values/address-bits.ts";
import { ipv6Address } from "../../../model/values/canonical-address.ts";
import type { AccessRules } from "../../../plan/device/profile/cli-access.ts";
import { groupsIn, valuesOf } from "../output-groups.ts";

/** Tenure's address and the device's. */
export interface Ends {
  readonly source?: string | undefined;
  readonly address?: string | undefined;
}

export interface SessionProbe {
  readonly rules: AccessRules;
  readonly run: (command: string) => Promise<string>;
  /** Of the connection's first terminal, so it names an earlier login. */
  readonly loginMessage: string;
  /** Opens another terminal, and returns its line about the last login. */
  readonly greeting: () => Promise<string>;
  readonly pause: (ms: number) => Promise<void>;
  /** As the worker sees them. */
  readonly socket: Ends;
  /** From the device's provider options. */
  readonly stated: Ends;
}

/** A login's time is printed in whole seconds. */
const CLOCK_STEP_MS = 1050;

export async function reportedEnds(probe: SessionProbe): Promise<Ends> {
  const { command } = probe.rules.session;
  return command === undefined ? greetedEnds(probe) : agreedEnds(probe, [await probe.run(command)]);
}

/**
 * The last login may be somebody else's, in two ways:
 * - It came between two of our terminals. So two greetings must agree.
 * - The device no longer records logins, as with a read-only disk. So the line must have changed since our first terminal.
 */
async function greetedEnds(probe: SessionProbe): Promise<Ends> {
  const isNew = (line: string): boolean => !probe.loginMessage.includes(line.trim());
  const greetings = await twoGreetings(probe);
  const ends = agreedEnds(probe, greetings);
  const needsProof = ends.source !== undefined && ends.source !== plainAddress(probe.socket.source);
  if (!needsProof || greetings.some(isNew)) return ends;
  await probe.pause(CLOCK_STEP_MS);
  const later = await twoGreetings(probe);
  return later.some(isNew) ? agreedEnds(probe, later) : {};
}

async function twoGreetings({ greeting }: SessionProbe): Promise<readonly string[]> {
  return [await greeting(), await greeting()];
}

/** Empty unless every output names the same source. */
function agreedEnds({ rules }: SessionProbe, outputs: readonly string[]): Ends {
  const found = outputs.map((output) => groupsIn(output, rules.session.patterns));
  const sources = new Set(valuesOf(found.flat(), "source").map(plainAddress));
  if (sources.size > 1 || found.some(({ length }) => length === 0)) return {};
  const [source] = sources;
  return { source, address: valuesOf(found.flat(), "address")[0] };
}

/** Undefined for a host name. */
export function plainAddress(text = ""): string | undefined {
  const address = text.replace(/^::ffff:(?=\d+\.)|%.*/gu, "");
  return isIP(address) === 0 ? undefined : ipv6Address(address);
}

export function isLoopback(text: string | undefined): boolean {
  return isLoopbackAddress(plainAddress(text));
}
