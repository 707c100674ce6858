/** Whether a device passes a packet, by its vendor's documented rules. The evaluators share no code with the mappings. */
import { iosxe } from "./iosxe.ts";
import { junos } from "./junos.ts";
import { openconfig } from "./openconfig.ts";
import type { Evaluator } from "./packet.ts";
import { srlinux } from "./srlinux.ts";

/** One for each platform of the family that has rules of its own. */
export const PACKET_EVALUATORS: Readonly<Record<string, readonly Evaluator[]>> = {
  iosxe: [iosxe("switch"), iosxe("router")],
  junos: [junos],
  srlinux: [srlinux],
  openconfig: [openconfig],
};
