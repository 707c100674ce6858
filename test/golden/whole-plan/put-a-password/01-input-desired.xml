<config xmlns="urn:ietf:params:xml:ns:netconf:base:1.0">
  <net xmlns="urn:tenure:test:plan-net"><hostname>r1</hostname></net>
</config>
