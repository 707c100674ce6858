/** Known hangs of third-party programs. They are the only reason to run a test file again. */
import { subscribe, unsubscribe } from "node:diagnostics_channel";

const MARK = "third-party hang: ";
const STANDSTILL_MS = 90_000;

/** An error message that `hangIn` recognises. Use it only where the program itself was seen not to answer. */
export function hangMessage(program: "netconfd" | "LadybugDB", detail: string): string {
  return `${MARK}${program} ${detail}`;
}

export function hangIn(message: string): string | undefined {
  return message.split(MARK)[1]?.split("\n", 1)[0];
}

/** Reports each database call of this process that does not return. The result stops watching. */
export function watchDatabase(report: (message: string) => void, limitMs: number = STANDSTILL_MS): () => void {
  const onCall = (message: unknown): void => {
    const { call, work } = message as { readonly call: string; readonly work: Promise<unknown> };
    const timer = setTimeout(() => report(hangMessage("LadybugDB", `did not answer: ${call}`)), limitMs).unref();
    const answered = (): void => clearTimeout(timer);
    work.then(answered, answered);
  };
  subscribe("tenure:database-call", onCall);
  return () => unsubscribe("tenure:database-call", onCall);
}
