/** Measures a GetResponse before it is decoded: an update of a few bytes takes about a kilobyte as objects. */

const LENGTH_DELIMITED = 2;
const NOTIFICATION_TAG = (1 << 3) | LENGTH_DELIMITED;
/** By protobuf wire type. */
const FIXED_SIZES: Readonly<Record<number, number>> = { 1: 8, 5: 4 };

/** Counts notifications and their prefixes, updates and deletes. Malformed bytes are left for the decoder to refuse. */
export function countUpdates(response: Uint8Array): number {
  let at = 0;
  const varint = (): number => {
    let value = 0;
    for (let shift = 0; shift < 70; shift += 7) {
      const byte = response[at++] ?? 0;
      value += (byte & 0x7f) * 2 ** shift;
      if (byte < 0x80) break;
    }
    return value;
  };
  let count = 0;
  while (at < response.length) {
    const tag = varint();
    const wireType = tag % 8;
    const size = FIXED_SIZES[wireType] ?? varint();
    if (wireType === LENGTH_DELIMITED) count += 1;
    // A notification is entered, not skipped. No field inside it has the same tag.
    if (wireType !== 0 && tag !== NOTIFICATION_TAG) at += size;
  }
  return count;
}
