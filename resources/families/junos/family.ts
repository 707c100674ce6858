import type { ModelFamily } from "../../family.ts";
import { interfaceStatus, peerStatus } from "./status.ts";

export const junos: ModelFamily = {
  name: "junos",
  version: 1,
  recognises: ({ module }) => /^junos-.*conf-root$/u.test(module),
  kinds: { Interface: { status: interfaceStatus }, BGPPeer: { status: peerStatus } },
};
