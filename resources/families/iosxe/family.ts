import type { ModelFamily } from "../../family.ts";
import { interfaceStatus, peerStatus } from "./status.ts";

export const iosxe: ModelFamily = {
  name: "iosxe",
  version: 1,
  recognises: ({ module }) => module === "Cisco-IOS-XE-native",
  kinds: { Interface: { status: interfaceStatus }, BGPPeer: { status: peerStatus } },
};
