# The programs, as `cargo xtask package` packs them. By itself the image runs one node (see
# docs/operators/install.md); compose.yaml makes a whole federation of it.
FROM debian:12-slim
COPY target/package/dctrl_*.deb /tmp/
RUN apt-get update && apt-get install --yes --no-install-recommends /tmp/dctrl_*.deb \
    && rm -r /tmp/dctrl_*.deb /var/lib/apt/lists/*
USER dctrl
ENV DCTRL_CONFIG=/var/lib/dctrl/dctrl.toml DCTRL_NODE_HTTPS_PORT=8443
VOLUME /var/lib/dctrl
# The pages, and the three ports for other nodes and machines.
EXPOSE 8443 17000-17002 17002/udp
CMD ["dctrl-node", "run"]
