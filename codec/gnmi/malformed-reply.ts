/** A gNMI update that cannot be placed in the data tree. The message quotes no value, since values may be secret. */
export class MalformedReply extends Error {}
