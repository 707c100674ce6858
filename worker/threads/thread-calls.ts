/** Function calls between two threads, in both directions. */
import { ApplicationFailure } from "@temporalio/common";
import { toApplicationFailure } from "../../activities/to-application-failure.ts";
import { ServerError } from "../../runtime/api/server-client.ts";

interface Port {
  postMessage(message: Message): void;
  on(event: "message", listener: (message: Message) => void): unknown;
}

/** The kinds of errors that cross: of the Tenure server, and of an activity. */
type SentError =
  | { readonly message: string; readonly status: number | undefined }
  | { readonly message: string; readonly type: string; readonly nonRetryable: boolean; readonly details: unknown[] };

type Message = { readonly id: number } & (
  | { readonly name: string; readonly args: readonly unknown[] }
  | { readonly value: unknown }
  | { readonly error: SentError; readonly cause: unknown }
);

type Remote<Functions> = {
  readonly [Name in keyof Functions]: Functions[Name] extends (...args: infer Args) => infer Result
    ? (...args: Args) => Promise<Awaited<Result>>
    : never;
};

/** Serves the functions of `own`, and returns those of the other side. Arguments and results are copied. */
export function connect<Other>(port: Port, own: object): Remote<Other> {
  const pending = new Map<
    number,
    { readonly resolve: (value: unknown) => void; readonly reject: (error: Error) => void }
  >();
  let lastId = 0;

  async function answer(id: number, name: string, args: readonly unknown[]): Promise<void> {
    try {
      port.postMessage({ id, value: await Reflect.apply(Reflect.get(own, name) as () => unknown, own, args) });
    } catch (error) {
      port.postMessage({ id, error: toSent(error), cause: causeOf(error) });
    }
  }

  port.on("message", (message) => {
    if ("name" in message) return void answer(message.id, message.name, message.args);
    const call = pending.get(message.id);
    pending.delete(message.id);
    if ("error" in message)
      call?.reject(Object.defineProperty(fromSent(message.error), "cause", { value: message.cause }));
    else call?.resolve(message.value);
  });
  const call = (name: string, args: readonly unknown[]): Promise<unknown> =>
    new Promise((resolve, reject) => {
      port.postMessage({ id: (lastId += 1), name, args });
      pending.set(lastId, { resolve, reject });
    });
  return new Proxy({} as Remote<Other>, {
    get:
      (_, name: string) =>
      (...args: unknown[]): Promise<unknown> =>
        call(name, args),
  });
}

/** Only the message and the stack of an error are copied. */
function causeOf(error: unknown): Error | undefined {
  const cause = error instanceof Error ? error.cause : undefined;
  return cause instanceof Error
    ? Object.assign(new Error(cause.message, { cause: causeOf(cause) }), { stack: cause.stack })
    : undefined;
}

function toSent(error: unknown): SentError {
  if (error instanceof ServerError) return { message: error.message, status: error.status };
  const { message, type, nonRetryable, details } = toApplicationFailure(error);
  return { message, type: type ?? "", nonRetryable: nonRetryable === true, details: details ?? [] };
}

function fromSent(error: SentError): Error {
  return "status" in error ? new ServerError(error.message, error.status) : ApplicationFailure.create(error);
}
