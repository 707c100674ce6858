import type { ModelFamily } from "../../family.ts";
import { interfaceStatus, peerStatus } from "./status.ts";

export const openconfig: ModelFamily = {
  name: "openconfig",
  version: 1,
  recognises: ({ module }) => /^openconfig-(interfaces|network-instance|system)$/u.test(module),
  kinds: { Interface: { status: interfaceStatus }, BGPPeer: { status: peerStatus } },
};
