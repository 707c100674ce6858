/** `fetch` through the proxy that the environment names. It sets no global dispatcher, so device sessions stay direct. */
import type { Dispatcher, RequestInit as UndiciInit } from "undici";
import { errorMessage } from "../error-message.ts";
import { proxyFor } from "./proxy.ts";

/** By proxy URL; the empty string is the direct route. */
const routes = new Map<string, Dispatcher>();

export async function proxiedFetch(url: string | URL, init: RequestInit = {}): Promise<Response> {
  // Loaded late, because most commands make no such request.
  const { Agent, ProxyAgent, fetch } = await import("undici");
  const routeVia = (proxy: URL | undefined): Dispatcher => {
    const route =
      routes.get(proxy?.href ?? "") ??
      // Proxies usually allow CONNECT only to port 443, so plain HTTP is not tunnelled.
      (proxy === undefined ? new Agent() : new ProxyAgent({ uri: proxy.href, proxyTunnel: false }));
    routes.set(proxy?.href ?? "", route);
    return route;
  };
  // Each hop of a redirect selects its own route.
  const dispatcher = routeVia(undefined).compose(
    () => (options, handler) => routeVia(proxyFor(new URL(options.origin ?? url))).dispatch(options, handler),
  );
  // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- The same class, from the npm copy of undici.
  return await fetch(url, { ...(init as unknown as UndiciInit), dispatcher });
}

/** Why `proxiedFetch` rejected, with the proxy's address but not its password. */
export function connectionProblem(url: string | URL, error: unknown): string {
  let cause = error;
  while (cause instanceof Error && cause.cause instanceof Error) cause = cause.cause;
  if (cause instanceof AggregateError) cause = cause.errors[0];
  const reason = errorMessage(cause).trim() || "cannot connect";
  try {
    const proxy = proxyFor(new URL(url));
    return proxy === undefined ? reason : `${reason} (through the proxy ${proxy.host})`;
  } catch {
    return reason;
  }
}
