/** IP addresses as strings of bits. */

const OCTET_BITS: readonly string[] = Array.from({ length: 256 }, (_, octet) => partBits(octet, 8));

/** Of a valid address. */
export function addressBits(address: string): string {
  if (!address.includes(":")) return address.split(".").map(octetBits).join("");
  const [head = "", tail = ""] = address.split("::").map((half) =>
    half
      .split(":")
      .filter((group) => group !== "")
      .map((group) => (group.includes(".") ? addressBits(group) : partBits(Number.parseInt(group, 16), 16)))
      .join(""),
  );
  return head.padEnd(128 - tail.length, "0") + tail;
}

function octetBits(text: string): string {
  const octet = Number.parseInt(text, 10);
  return OCTET_BITS[octet] ?? partBits(octet, 8);
}

function partBits(value: number, width: number): string {
  return value.toString(2).padStart(width, "0");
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
