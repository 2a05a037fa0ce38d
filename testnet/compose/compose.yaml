# A federation of four nodes, a machine and a simulated chain, each in a container of its own.
# They keep everything in one volume, so that `down` and `up` go on where they were.
x-program: &program
  image: dctrl
  # The service `founding` builds it. It must never come from a registry, where anybody may have the name.
  pull_policy: never
  # Their settings name ports of 127.0.0.1, where a browser finds the pages, too.
  network_mode: host
  environment:
    DCTRL_CONFIG: /var/lib/dctrl/federation/dctrl.toml
  volumes:
    - federation:/var/lib/dctrl
  restart: on-failure

x-node: &node
  <<: *program
  depends_on:
    chain:
      condition: service_started

services:
  founding:
    <<: *program
    build:
      context: ../..
      dockerfile: testnet/compose/Dockerfile
      network: host
    working_dir: /var/lib/dctrl
    command:
      - sh
      - -ec
      - |
        test -e federation && exit
        rm -rf unfinished
        dctrl testnet init --dir unfinished
        mv unfinished federation

  chain:
    <<: *program
    command: >-
      dctrl-node sim-chain --listen 127.0.0.1:17900 --block-every-ms 10000
      --file /var/lib/dctrl/federation/chain
    depends_on:
      founding:
        condition: service_completed_successfully

  alpha:
    <<: *node
    command: dctrl-node run --config /var/lib/dctrl/federation/node-1/node.toml
  bravo:
    <<: *node
    command: dctrl-node run --config /var/lib/dctrl/federation/node-2/node.toml
  charlie:
    <<: *node
    command: dctrl-node run --config /var/lib/dctrl/federation/node-3/node.toml
  delta:
    <<: *node
    command: dctrl-node run --config /var/lib/dctrl/federation/node-4/node.toml

  machine:
    <<: *node
    command: dctrl-agent --config /var/lib/dctrl/federation/machine-m1/agent.toml

volumes:
  federation:
    name: dctrl-federation
