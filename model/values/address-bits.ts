/** IP addresses as strings of bits. */

/** Of a valid address. */
export function addressBits(address: string): string {
  const bits = (parts: readonly string[], radix: number, width: number): string =>
    parts.map((part) => Number.parseInt(part, radix).toString(2).padStart(width, "0")).join("");
  if (!address.includes(":")) return bits(address.split("."), 10, 8);
  const [head = "", tail = ""] = address.split("::").map((half) =>
    half
      .split(":")
      .filter((group) => group !== "")
      .map((group) => (group.includes(".") ? addressBits(group) : bits([group], 16, 16)))
      .join(""),
  );
  return head.padEnd(128 - tail.length, "0") + tail;
}

/** `inner` is an address or a prefix. */
export function prefixContains(prefix: string, inner: string): boolean {
  const [address = "", length] = prefix.split("/");
  const [other = "", otherLength = "128"] = inner.split("/");
  const isSameVersion = address.includes(":") === other.includes(":");
  const network = addressBits(address).slice(0, Number(length));
  return isSameVersion && Number(otherLength) >= Number(length) && addressBits(other).startsWith(network);
}

/** The address must be canonical. */
export function isLoopbackAddress(address = ""): boolean {
  return address.startsWith("127.") || address === "::1";
}
