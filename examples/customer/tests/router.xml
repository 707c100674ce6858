<interfaces xmlns="urn:tenure:demo:interfaces">
  <interface><name>eth0</name><type>ethernet</type></interface>
  <interface><name>eth1</name><type>ethernet</type></interface>
</interfaces>
