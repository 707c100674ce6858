# Two Macs: `studio` is the main host and `attic` its backup. site.nix describes the same site.
contract_version: 1

domains:
  daemons:
    description: What launchd keeps running for the house, and nobody by hand.

bundles:
  photos:
    description: The shared photo library and what feeds it.
    domain: daemons
    interlocks:
      - id: library-is-mounted
        description: >-
          The library lies on an external disk. Without the disk its services would start an empty library beside it, so
          nothing here is changed while the disk is away.
        pre_action:
          command: [/bin/test, -e, /Volumes/Photos/library.id]
          timeout_seconds: 10
        defines_class: photo_library_is_mounted
        blocks: enclosing-bundle
        report: true
  network:
    description: Names and addresses in the house.
    domain: daemons

services:
  - name: photo-library
    description: Shows the photos in the browser.
    domain: daemons
    bundle: photos
    platform: macos
    role: library
    runs_as: _photos
    command: [/usr/local/bin/photo-library, --root, /Volumes/Photos, --port, "2342"]
    working_dir: /Volumes/Photos
    env:
      LIBRARY_SESSION_KEY: PHOTOS_SESSION_KEY
    managed_by: cfengine
    launchd: { label: house.example.photo-library, run_at_load: true, keep_alive: true }
    provides: [port:2342]
    requires: [service:resolver]

  - name: photo-inbox
    description: Sorts new photos into the library.
    domain: daemons
    bundle: photos
    platform: macos
    role: library
    runs_as: _photos
    command: [/usr/local/bin/photo-inbox, --watch, /Volumes/Photos/inbox]
    managed_by: cfengine
    launchd: { label: house.example.photo-inbox, run_at_load: true }
    requires: [port:2342]

  - name: resolver
    description: Answers for the names of the house.
    domain: daemons
    bundle: network
    platform: macos
    hosts: [studio, attic]
    runs_as: _resolver
    command: [/usr/local/bin/resolver, --config, /etc/resolver.conf]
    managed_by: cfengine
    launchd: { label: house.example.resolver, run_at_load: true, keep_alive: true }
    provides: [port:53]
