/** Function calls between two threads, in both directions. */
import { parentPort } from "node:worker_threads";

interface Port {
  postMessage(message: Message): void;
  on(event: "message", listener: (message: Message) => void): unknown;
}

type Message = { readonly id: number } & (
  | { readonly name: string; readonly args: readonly unknown[] }
  | { readonly value: unknown }
  | { readonly error: unknown }
);

export type Remote<Functions> = {
  readonly [Name in keyof Functions]: Functions[Name] extends (...args: infer Args) => infer Result
    ? (...args: Args) => Promise<Awaited<Result>>
    : never;
};

/** A copied error loses its class and its members. A codec keeps those that the caller needs. */
export interface ErrorCodec {
  readonly encode: (error: unknown) => unknown;
  readonly decode: (sent: unknown) => Error;
}

export interface Connection<Other> {
  readonly remote: Remote<Other>;
  /** Rejects the open calls and all later ones. */
  readonly end: (reason: Error) => void;
}

interface OpenCall {
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: Error) => void;
}

const COPIED: ErrorCodec = { encode: (error) => error, decode: (sent) => sent as Error };

/** In the program of a `Thread`: serves the functions of `own`, and returns those of the thread that started it. */
export function serveParent<Parent>(own: object, errors?: ErrorCodec): Remote<Parent> {
  if (parentPort === null) throw new Error("this program runs only as a thread");
  return connect<Parent>(parentPort, { ...own, ping: () => undefined }, errors).remote;
}

/** Serves the functions of `own`, and offers those of the other side. Arguments and results are copied. */
export function connect<Other>(port: Port, own: object, errors: ErrorCodec = COPIED): Connection<Other> {
  const pending = new Map<number, OpenCall>();
  let lastId = 0;
  let endedBy: Error | undefined;

  async function answer(id: number, name: string, args: readonly unknown[]): Promise<void> {
    try {
      port.postMessage({ id, value: await Reflect.apply(Reflect.get(own, name) as () => unknown, own, args) });
    } catch (error) {
      port.postMessage({ id, error: errors.encode(error) });
    }
  }

  function call(name: string, ...args: readonly unknown[]): Promise<unknown> {
    if (endedBy !== undefined) return Promise.reject(endedBy);
    return new Promise((resolve, reject) => {
      lastId += 1;
      port.postMessage({ id: lastId, name, args });
      pending.set(lastId, { resolve, reject });
    });
  }

  function end(reason: Error): void {
    endedBy = reason;
    for (const { reject } of pending.values()) reject(reason);
    pending.clear();
  }

  port.on("message", (message) => {
    if ("name" in message) return void answer(message.id, message.name, message.args);
    const open = pending.get(message.id);
    pending.delete(message.id);
    if ("error" in message) open?.reject(errors.decode(message.error));
    else open?.resolve(message.value);
  });
  return { remote: new Proxy({} as Remote<Other>, { get: (_, name: string) => call.bind(undefined, name) }), end };
}
