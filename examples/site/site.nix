# The same site as the YAML files, with shared settings written once:
#   tenure site eval-nix site.nix --part services > services.json
let
  contract_version = 1;
  prefix = "house.example";

  daemon = name: settings: {
    inherit name;
    domain = "daemons";
    platform = "macos";
    managed_by = "cfengine";
  } // settings // {
    launchd = { label = "${prefix}.${name}"; run_at_load = true; } // (settings.launchd or { });
  };

  photos = name: settings: daemon name ({ bundle = "photos"; role = "library"; runs_as = "_photos"; } // settings);
in
{
  services = {
    inherit contract_version;
    domains.daemons.description = "What launchd keeps running for the house, and nobody by hand.";
    bundles = {
      photos = {
        description = "The shared photo library and what feeds it.";
        domain = "daemons";
        interlocks = [
          {
            id = "library-is-mounted";
            description =
              "The library lies on an external disk. Without the disk its services would start an empty library beside it, so "
              + "nothing here is changed while the disk is away.";
            pre_action = {
              command = [ "/bin/test" "-e" "/Volumes/Photos/library.id" ];
              timeout_seconds = 10;
            };
            defines_class = "photo_library_is_mounted";
            blocks = "enclosing-bundle";
            report = true;
          }
        ];
      };
      network = { description = "Names and addresses in the house."; domain = "daemons"; };
    };
    services = [
      (photos "photo-library" {
        description = "Shows the photos in the browser.";
        command = [ "/usr/local/bin/photo-library" "--root" "/Volumes/Photos" "--port" "2342" ];
        working_dir = "/Volumes/Photos";
        env.LIBRARY_SESSION_KEY = "PHOTOS_SESSION_KEY";
        launchd.keep_alive = true;
        provides = [ "port:2342" ];
        requires = [ "service:resolver" ];
      })
      (photos "photo-inbox" {
        description = "Sorts new photos into the library.";
        command = [ "/usr/local/bin/photo-inbox" "--watch" "/Volumes/Photos/inbox" ];
        requires = [ "port:2342" ];
      })
      (daemon "resolver" {
        description = "Answers for the names of the house.";
        bundle = "network";
        hosts = [ "studio" "attic" ];
        runs_as = "_resolver";
        command = [ "/usr/local/bin/resolver" "--config" "/etc/resolver.conf" ];
        launchd.keep_alive = true;
        provides = [ "port:53" ];
      })
    ];
  };

  roles = {
    inherit contract_version;
    roles.library = {
      description = "Has the disk with the photos.";
      main = "studio";
      backups = [ "attic" ];
    };
  };

  launchd-writers = {
    inherit contract_version;
    domain.description = "The labels of launchd.";
    writers = [
      { prefix = "${prefix}.*"; writer = "cfengine"; note = "This site."; }
      { prefix = "com.apple.*"; writer = "apple"; }
    ];
  };
}
