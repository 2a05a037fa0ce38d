# Builds and tries the container image. It runs in a Debian whose processes all end with it.
cd /source
export COMPOSE_FILE=testnet/compose/compose.yaml
GROUP=dctrl-image

# Waits until a command prints some words.
await() {
    words=$1
    shift
    for _ in $(seq 120); do
        "$@" 2>&1 | grep --quiet -- "$words" && return
        sleep 1
    done
    "$@" || true
    tail --lines 20 /docker.log
    docker compose logs --tail 20 || true
    echo "\`$*\` does not say: $words"
    exit 1
}

start_docker() {
    dockerd --exec-opt native.cgroupdriver=cgroupfs --cgroup-parent $GROUP "$@" >/docker.log 2>&1 &
    # Control groups are the one thing that would outlive this system.
    trap "kill $!; wait; find /sys/fs/cgroup -type d -path '*/$GROUP*' -delete" EXIT
    await 'Server Version' docker info
}

# It shares the network of the computer, so Docker must leave the firewall alone.
build() {
    start_docker --bridge none --iptables=false --ip6tables=false --ip-forward=false
    mmdebstrap --quiet --variant=minbase --customize-hook='rm "$1/etc/hostname" "$1/etc/resolv.conf"' \
        bookworm /base.tar
    docker import /base.tar debian:12-slim
    docker compose build
    docker save --output /image.tar dctrl
    gzip /image.tar
}

try() {
    ip link set lo up
    start_docker
    run_one_node
    sell_with_compose
    echo '{"ok": true}'
}

# The commands of docs/operators/install.md.
run_one_node() {
    docker image rm dctrl
    docker load --input /image.tar.gz
    docker run --detach --name dctrl --restart unless-stopped --volume dctrl:/var/lib/dctrl \
        --publish 8443:8443 --publish 17000-17002:17000-17002 dctrl
    await /setup/ docker exec dctrl dctrl-node sign-in
    token=$(docker exec dctrl dctrl-node sign-in | grep --only-matching --max-count 1 '/setup/.*')
    await 'Name of your club' curl --insecure --location --cookie '' "https://127.0.0.1:8443$token"
    docker rm --force dctrl
}

dctrl() {
    docker compose exec --no-TTY alpha dctrl "$@"
}

# The commands of docs/operators/demo.md.
sell_with_compose() {
    docker compose up --build --detach
    await Club-Mate curl http://127.0.0.1:17004/m/m1
    await '"address"' dctrl --json sale quote --machine m1 --slot A1
    dctrl --json sale quote --machine m1 --slot A1 >/quote.json
    dctrl chain pay "$(jq --raw-output .vend.address /quote.json)" "$(jq --raw-output .vend.price_sats /quote.json)"
    await Dispensed dctrl --json sales list
    docker compose down
    docker compose up --detach
    await Dispensed dctrl --json sales list
    docker compose down --volumes
}
