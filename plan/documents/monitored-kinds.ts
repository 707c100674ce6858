/** The resource kinds whose operational state Tenure reads. */
export const MONITORED_KINDS = ["Interface", "BGPPeer"] as const;
