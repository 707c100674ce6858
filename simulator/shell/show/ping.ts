/**
 * An IPv4 address answers if the device has a route to it. The layouts follow published lab transcripts of IOS and EOS.
 * The simulator does not check the source address.
 */
import type { Groups } from "../behaviours/behaviour.ts";
import type { Call, ExecCommand } from "../exec-command.ts";
import { contains } from "../numbers.ts";
import { routesOf } from "../routes.ts";

export const PING_COMMANDS: readonly ExecCommand[] = [
  [/^ping(?: vrf (\S+))? (\S+)(?: source (\S+))?(?: repeat (\d+))?$/u, ping],
];

function ping({ device: { running, platform } }: Call, [vrf, address = "", source, repeat = "5"]: Groups): string {
  const sent = Number(repeat);
  const isReached = routesOf(running, vrf, platform).some(({ subnet }) => contains(subnet, address));
  const received = isReached ? sent : 0;
  if (platform === "ios")
    return [
      "Type escape sequence to abort.",
      `Sending ${sent}, 100-byte ICMP Echos to ${address}, timeout is 2 seconds:`,
      ...(source === undefined ? [] : [`Packet sent with a source address of ${source}`]),
      (isReached ? "!" : ".").repeat(sent),
      isReached
        ? `Success rate is 100 percent (${sent}/${sent}), round-trip min/avg/max = 1/1/1 ms`
        : `Success rate is 0 percent (0/${sent})`,
    ].join("\n");
  return [
    `PING ${address} (${address}) ${source === undefined ? "" : `from ${source} : `}72(100) bytes of data.`,
    ...Array.from({ length: received }, (_, at) => `80 bytes from ${address}: icmp_seq=${at + 1} ttl=64 time=1.00 ms`),
    `\n--- ${address} ping statistics ---`,
    `${sent} packets transmitted, ${received} received, ${isReached ? 0 : 100}% packet loss, time 10ms`,
  ].join("\n");
}
