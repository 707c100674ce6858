<configuration xmlns="http://yang.juniper.net/junos-qfx/conf/root">
  <system xmlns="http://yang.juniper.net/junos-qfx/conf/system">
    <root-authentication><encrypted-password>$6$planted-root</encrypted-password></root-authentication>
    <ntp><server><name>198.51.100.9</name></server></ntp>
  </system>
  <routing-instances xmlns="http://yang.juniper.net/junos-qfx/conf/routing-instances">
    <instance><name>acme</name><description>Acme Ltd</description><instance-type>virtual-router</instance-type></instance>
  </routing-instances>
</configuration>
