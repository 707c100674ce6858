kind: device-profile
name: netconf-testtool
description: OpenDaylight netconf-testtool

# A lock of running fails with operation-not-supported.
locks: [candidate]

# It parses a removed leaf by its type, so an empty number fails.
removedLeafs: with-value
