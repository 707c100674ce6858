<!-- Has the first value of both pools. -->
<data>
  <interfaces xmlns="urn:tenure:demo:interfaces">
    <interface>
      <name>eth0</name>
      <type>ethernet</type>
      <address><ip>10.64.0.1</ip><prefix-length>31</prefix-length></address>
    </interface>
    <interface><name>eth1</name><type>ethernet</type></interface>
  </interfaces>
  <vlans xmlns="urn:tenure:demo:vlans">
    <vlan><id>100</id><name>legacy</name></vlan>
  </vlans>
</data>
