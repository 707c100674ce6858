/** Lists a server's sessions (RFC 6022, 2.1.4) and ends them (RFC 6241, 7.9). */
import { monitoringNamespace as namespace } from "../../codec/netconf/namespaces.ts";
import { type XmlElement, findChild, findChildren, textOf, xmlElement } from "../../codec/xml/xml-element.ts";
import type { DeviceSessions } from "../write.ts";
import type { NetconfSession } from "./client/netconf-session.ts";
import { killSession } from "./client/operations.ts";
import { tryGet } from "./discovery.ts";

export function deviceSessions(session: NetconfSession): DeviceSessions {
  return {
    own: session.sessionId,
    async logins() {
      if (!session.capabilities.uris.some((uri) => uri.startsWith(namespace))) return new Map();
      const children = [xmlElement({ namespace, name: "sessions" })];
      const data = await tryGet(session, xmlElement({ namespace, name: "netconf-state", children }));
      const state = data && findChild(data, namespace, "netconf-state");
      const list = state && findChild(state, namespace, "sessions");
      return new Map((list ? findChildren(list, namespace, "session") : []).flatMap(loginOf));
    },
    async end(id) {
      await killSession(session, id);
    },
  };
}

function loginOf(entry: XmlElement): readonly (readonly [number, string])[] {
  const [id, user, host, time] = ["session-id", "username", "source-host", "login-time"].map((name) => {
    const leaf = findChild(entry, namespace, name);
    return leaf === undefined ? "" : textOf(leaf).trim();
  });
  return id && user && time ? [[Number(id), [user, host, time].join(" ")]] : [];
}
