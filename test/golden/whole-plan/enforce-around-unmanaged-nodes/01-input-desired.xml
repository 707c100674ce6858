<config xmlns="urn:ietf:params:xml:ns:netconf:base:1.0">
  <net xmlns="urn:tenure:test:plan-net"><hostname>r1</hostname><interface><name>e0</name><mtu>9000</mtu></interface><vrf><name>red</name></vrf></net>
</config>
