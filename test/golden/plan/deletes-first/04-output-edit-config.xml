<net xmlns="urn:tenure:test:plan-net" xmlns:nc="urn:ietf:params:xml:ns:netconf:base:1.0">
  <dns nc:operation="remove">192.0.2.2</dns>
  <dns nc:operation="merge">192.0.2.1</dns></net>
