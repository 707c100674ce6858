/** Plays the CLI or NETCONF sessions of a trace. Each login gets the next session, and the last one is repeated. */
import { FrameDecoder, encodeMessage } from "../../codec/netconf/framing.ts";
import { base11Capability, netconfBaseNamespace } from "../../codec/netconf/namespaces.ts";
import type { TracedSession } from "../../model/trace.ts";
import type { SessionWire } from "../protocols/netconf/netconf-session.ts";
import { SshServer, generateHostKey } from "../protocols/netconf/ssh-server.ts";
import { type Exchange, Playback, SESSION_NAME, messageIdOf, withMessageId } from "./playback.ts";

type Receiver = (bytes: Uint8Array) => void;

export function sshPlayer(sessions: readonly TracedSession[], exchanges: readonly Exchange[]): SshServer {
  const isShell = sessions[0]?.provider === "cli";
  const starts: number[] = [];
  let logins = 0;
  return new SshServer({
    port: 0,
    hostKey: generateHostKey(),
    passwordMethod: "password",
    ...(isShell && { serves: "shell" }),
    logins: {
      users: [],
      attempt() {
        const session = sessions[logins] ?? sessions.at(-1);
        logins += 1;
        const start = exchanges.findIndex((each) => each.session === session);
        if (start < 0) return { kind: session?.failure?.code === "AuthenticationFailed" ? "rejected" : "dropped" };
        starts.push(start);
        return { kind: "accepted", user: "" };
      },
    },
    onSession: (wire) => ({
      receive: (isShell ? playShell : playNetconf)(wire, new Playback(exchanges, starts.shift())),
      transportClosed: () => undefined,
    }),
  });
}

function playShell(wire: SessionWire, playback: Playback): Receiver {
  const liveNames = new Map<string, string>();
  let prompt = "";
  let typed = "";
  const print = (echo: string, replies: readonly string[]): void => {
    const output = replies.join("").replace(SESSION_NAME, (name) => liveNames.get(name) ?? name);
    prompt = output.slice(output.lastIndexOf("\n") + 1);
    wire.write(Buffer.from((echo + output).replaceAll("\n", "\r\n")));
  };
  print("", playback.take(undefined)?.replies ?? []);
  return (bytes) => {
    typed += Buffer.from(bytes).toString();
    // The rows of a text block are one request.
    const rows = playback.upcoming?.request?.split("\n").length ?? 1;
    if (!typed.endsWith("\n") || typed.split("\n").length <= rows) return;
    const line = typed.slice(0, -1);
    typed = "";
    const exchange = playback.take(line);
    const [recorded] = exchange?.request?.match(SESSION_NAME) ?? [];
    const [live] = line.match(SESSION_NAME) ?? [];
    if (recorded !== undefined && live !== undefined) liveNames.set(recorded, live);
    const echo = rows > 1 || /password:\s*$/iu.test(prompt) ? "\n" : `${line}\n`;
    print(echo, exchange?.replies ?? [`% Invalid input: the trace has no such command\n${prompt}`]);
  };
}

function playNetconf(wire: SessionWire, playback: Playback): Receiver {
  const decoder = new FrameDecoder();
  const answer = (request: string): void => {
    const id = messageIdOf(request);
    const replies = playback.take(request)?.replies ?? [unknownRequest()];
    for (const reply of replies) {
      const framed = encodeMessage(withMessageId(reply, id ?? ""), decoder.framing);
      if (framed.kind === "framed") wire.write(framed.bytes);
    }
    if (id === undefined && replies[0]?.includes(base11Capability) === true) decoder.useChunked();
  };
  return (bytes) => {
    decoder.push(bytes);
    for (let frame = decoder.next(); frame.kind === "message"; frame = decoder.next())
      answer(Buffer.from(frame.bytes).toString());
  };
}

function unknownRequest(): string {
  const fields = {
    "error-type": "application",
    "error-tag": "operation-failed",
    "error-severity": "error",
    "error-message": "the trace has no such request",
  };
  const error = Object.entries(fields).map(([name, value]) => `<${name}>${value}</${name}>`);
  return `<rpc-reply xmlns="${netconfBaseNamespace}" message-id=""><rpc-error>${error.join("")}</rpc-error></rpc-reply>`;
}
