FROM node:26-trixie AS build
WORKDIR /source
COPY . .
RUN npm ci --no-audit --no-fund \
 && npm pack --ignore-scripts \
 && npm install --global --prefix /opt/ringleaf --no-audit --no-fund ./ringleaf-*.tgz

FROM node:26-trixie-slim
COPY --from=build /opt/ringleaf /opt/ringleaf
COPY --chown=1000:1000 main/scripts/container-entry.ts /opt/ringleaf/entry.mts
# A new named volume inherits the owner and mode of its mount point.
RUN install -d -o 1000 -g 1000 -m 700 /srv/data /srv/shared /srv/backups
ENV PATH=/opt/ringleaf/bin:/usr/local/bin:/usr/bin:/bin
ENV RINGLEAF_DATA_DIR=/srv/data
# Docker also logs a container's terminal.
ENV RINGLEAF_HIDE_TOKEN=1
USER 1000:1000
HEALTHCHECK --interval=10s --start-period=5m CMD ["node", "/opt/ringleaf/entry.mts", "ready"]
ENTRYPOINT ["node", "/opt/ringleaf/entry.mts"]
