/** A device on 127.0.0.1 that gives the answers of a trace. */
import type { Trace } from "../../model/trace.ts";
import { SimulatorError } from "../simulator-error.ts";
import { exchangesOf } from "./playback.ts";
import { gnmiPlayer, restconfPlayer } from "./request-players.ts";
import { sshPlayer } from "./ssh-player.ts";

export interface TracePlayer {
  readonly name: string;
  readonly port: number;
  /** The options of `tenure device add` that reach it. */
  readonly options: string;
  readonly stop: () => Promise<void>;
}

/** Plays the device and the protocol of the last session. */
export async function playTrace(trace: Trace): Promise<TracePlayer> {
  const last = trace.sessions.at(-1);
  if (last === undefined) throw new SimulatorError("the trace has no session");
  const { device, provider } = last;
  const sessions = trace.sessions.filter((each) => each.device === device && each.provider === provider);
  const exchanges = sessions.flatMap(exchangesOf);
  const byRequest = { gnmi: gnmiPlayer, restconf: restconfPlayer };
  const server =
    provider === "gnmi" || provider === "restconf" ? byRequest[provider](exchanges) : sshPlayer(sessions, exchanges);
  await server.listen();
  const trust = "fingerprint" in server ? `--host-key ${server.fingerprint}` : "--plaintext";
  // A first contact starts under the general profile, and the player has the answers that select the device's own.
  const profile = sessions.every((each) => each.profile === last.profile) ? ` --profile ${last.profile}` : "";
  return {
    name: device,
    port: server.port,
    options: `--address 127.0.0.1:${String(server.port)} --provider ${provider}${profile} ${trust}`,
    stop: () => server.close(),
  };
}
