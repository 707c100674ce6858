<config><net xmlns="urn:tenure:test:plan-net"><dns>192.0.2.1</dns></net></config>
