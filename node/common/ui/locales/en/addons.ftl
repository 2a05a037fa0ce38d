to-do-add-on-is-not = The add-on { $id } of { $site } is not running
addons-add-on-is-container = An add-on is a container or a small virtual machine that a node runs for your site, such as a wiki.
addons-it-stops-running-for = It stops running for good.
addons-publisher = Publisher
addons-its-pages-are-for = Its pages are for
addons-release = Release { $number }: { $version }
addons-roll-back = Roll back
addons-log-of = Log of { $id }
addons-build-log-of-release = Build log of release { $number } of { $addon_id }
addons-it-is-empty = It is empty.

## Actions

action-addon-remove = Remove the add-on
    .done = Removed the add-on { $id }.
action-addon-set = Set up an add-on
    .done = Saved the add-on { $id }.
action-release-publish = Publish a release
    .done = Published version { $version } of { $addon_id }.
action-release-undo = Roll back a release
    .done = Rolled back release { $number } of { $addon_id }.

## Emails

mail-kind-addon = Add-on
email-kind-addon =
    .subject = about an add-on

## Recorded: add-ons and their releases

recorded-addon-does-not-run = The add-on { $id } of { $site_id } does not run. { $why }
recorded-addon-rolled-back = Release { $version } of { $id } is rolled back. { $why }
recorded-addon-at-site = At { $site_id }: { $why }
recorded-addon-not-healthy = At { $site_id } it was not healthy within { $seconds } s.
recorded-addon-not-healthy-why = At { $site_id } it was not healthy within { $seconds } s. { $why }
recorded-addon-taken-back = Its publisher has taken it back.
recorded-addon-no-site-left = No site that had it is left.
recorded-addon-node-left = That node has left the federation: name another one.
recorded-addon-site-not-allowed = Node { $id } does not have { $site_id } in `addons.sites`.
recorded-addon-unknown-kind = This node does not know its kind.
recorded-addon-no-kernel = Its kernel or initrd is not at the node so far.
recorded-addon-starting = It is being started.
recorded-addon-runs = It runs.
recorded-addon-runs-unchecked = It runs, and has not yet passed its health check.
recorded-addon-not-pinned = Its image is not pinned: name it as REPOSITORY@sha256:HEX.
recorded-addon-image-not-allowed = This node does not allow its image: add `{ $image }` to the setting `images`.
recorded-addon-no-network = This node lets no add-on reach the outside: turn on the setting `network`.
recorded-addon-check-needs-port = Its health check needs a port, and a path that begins with a slash.
recorded-addon-environment = Its environment must consist of NAME=VALUE.
recorded-addon-needs-at-least = It needs at least { $mib } MiB of memory and 1 percent of a core.
recorded-addon-memory-left = It asks for { $asked } MiB and { $left } are left: raise the setting `memory_mib_max`.
recorded-addon-cpu-left = It asks for { $asked } percent of a core and { $left } are left: raise `cpu_percent_max`.
recorded-addon-too-many = A node runs { $count } add-ons at most: remove another.
recorded-addon-no-engine-set = No container engine is set: name Docker's socket in the setting `engine`.
recorded-addon-engine-says = The engine says: { $error }
recorded-addon-engine-not-yet = The engine has not answered yet: ask again.
recorded-addon-no-engine = No engine answers: start Docker, and let the node's user open { $socket }.
recorded-addon-no-cgroups = The engine cannot limit containers: turn on the kernel's cgroups for memory, cpu and pids.
recorded-addon-pulling = Its image is being pulled.
recorded-addon-not-pulled = Its image is not here and cannot be pulled: { $why }
recorded-addon-pull-not-pinned = it is not pinned.
recorded-addon-pull-slow = it takes too long.
recorded-addon-pull-not-kept = the engine did not keep it.
recorded-addon-removed = Its container or network was removed by somebody else.
recorded-addon-ended-with = It ended with code { $code }: see its log.
recorded-addon-out-of-memory = It ran out of memory: give it more.
recorded-addon-check-silent = Its health check gets no answer: see its log.
recorded-addon-check-gives = Its health check gives { $status }: see its log.
recorded-addon-hypervisor-unreachable = Its hypervisor cannot be started or reached: { $error }.
recorded-addon-firecracker-refuses = Firecracker refuses it: { $error }
recorded-addon-hypervisor-ended = Its hypervisor ended with { $status }: see its log.
recorded-addon-kernel-panic = Its kernel panicked: see its log.
recorded-addon-time-limit = It was stopped at its time limit of { $seconds } s.
recorded-addon-powered-off = It powered off by itself.
recorded-addon-hypervisor-sought = A hypervisor is being looked for: ask again.
recorded-addon-needs-kvm = Firecracker needs KVM: let the node's user open /dev/kvm, or install QEMU (qemu-system-x86).
recorded-addon-no-hypervisor = No hypervisor was found: install QEMU (qemu-system-x86) or Firecracker, or name one in the setting `qemu` or `firecracker`.
recorded-addon-no-setpriv = Without setpriv a micro-VM could outlive the node: install util-linux.
