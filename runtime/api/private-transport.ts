/** Whether a credential sent to this URL is safe from eavesdroppers: TLS, or loopback. */
export function isPrivateTransport({ protocol, hostname }: URL): boolean {
  return protocol === "https:" || (protocol === "http:" && /^(localhost|127(\.\d+){3}|\[::1\])$/u.test(hostname));
}
