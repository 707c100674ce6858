kind: device-profile
name: yuma-netconfd
description: netconfd 2.x (yuma123)
announces: [module=yuma, "http://netconfcentral.org/ns/yuma"]

# After <validate>, netconfd answers a commit with <ok/> and commits nothing.
validation: test-then-set
