<interface xmlns="urn:nokia.com:srlinux:chassis:interfaces"><name>mgmt0</name></interface>
