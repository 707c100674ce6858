import type { ModelFamily } from "../../family.ts";
import { interfaceStatus, peerStatus } from "./status.ts";

export const srlinux: ModelFamily = {
  name: "srlinux",
  version: 1,
  recognises: ({ module }) => module.startsWith("srl_nokia-"),
  kinds: { Interface: { status: interfaceStatus }, BGPPeer: { status: peerStatus } },
};
