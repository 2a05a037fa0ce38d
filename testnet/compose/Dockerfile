# The programs, as `cargo xtask package` packs them. By itself the image runs one node (see
# node/SERVER.md); compose.yaml makes a whole federation of it.
FROM debian:12-slim
COPY target/package/dctrl_*.deb /tmp/
RUN dpkg --install /tmp/dctrl_*.deb && rm /tmp/dctrl_*.deb
USER dctrl
ENV DCTRL_CONFIG=/var/lib/dctrl/dctrl.toml DCTRL_NODE_HTTPS_PORT=8443
VOLUME /var/lib/dctrl
# The pages, and the three ports for other nodes and machines.
EXPOSE 8443 17000-17002
CMD ["dctrl-node", "run"]
