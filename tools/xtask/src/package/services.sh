# Runs in a booted Debian with the package installed. A node and an agent sell a can as services,
# with their data on another disk, and the agent reaches serial ports and no other devices.
DISK=/mnt/ssd
export DCTRL_CONFIG=$DISK/dctrl.toml

# Waits until a command prints some words.
await() {
    words=$1
    shift
    for _ in $(seq 120); do
        "$@" 2>&1 | grep --quiet -- "$words" && return
        sleep 1
    done
    "$@" || true
    journalctl --no-pager --lines 60 --unit 'dctrl-*'
    echo "\`$*\` does not say: $words"
    exit 1
}

# Prints settings with their paths made absolute.
moved() {
    sed -E "s#^(genesis|key|data|file|key_file|dir|journal|trace) = \"#&$(dirname "$1")/#" "$1"
}

systemctl stop dctrl-node
dctrl testnet init --dir $DISK --nodes 1 >/dev/null
chown -R dctrl:dctrl $DISK
moved $DISK/node-1/node.toml >/etc/dctrl/node.toml
moved $DISK/machine-m1/agent.toml >/etc/dctrl/agent-m1.toml

# No kernel driver is behind these numbers, as if its module were not loaded yet. So opening one
# fails with "No such device", unless the unit forbids it. 60 is kept for local experiments.
mknod -m 660 /dev/ttyUSB200 c 188 200
mknod -m 660 /dev/other c 60 0
chgrp dialout /dev/ttyUSB200 /dev/other
for device in /dev/ttyUSB200 /dev/other; do
    printf '[[reader]]\nkind = "serial"\ndevice = "%s"\n' $device >>/etc/dctrl/agent-m1.toml
done

systemctl start dctrl-node dctrl-agent@m1
await '/dev/ttyUSB200: No such device' dctrl machines list
await '/dev/other: Operation not permitted' dctrl machines list
dctrl tab cash alice --sats 10000 --reason cash
dctrl --key $DISK/keys/alice.key sale buy --machine m1 --slot A1 --tab alice
await Dispensed dctrl --json sales list

systemctl restart dctrl-node dctrl-agent@m1
systemctl stop dctrl-node dctrl-agent@m1
if systemctl --failed | grep dctrl; then
    exit 1
fi
echo '{"ok": true}'
