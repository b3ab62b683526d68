# An image on a base of your choice, for example to add programs or libraries that task plugins need. Without such needs,
# use the image that scripts/release creates.
#
#   scripts/release --unchecked
#   docker build -f deploy/container/Dockerfile -t distric target/release
ARG BASE=debian:bookworm-slim

# tini reaps the children that commands leave behind. Its static form runs on any base.
FROM debian:bookworm-slim AS init
RUN apt-get update && apt-get install -y --no-install-recommends tini

FROM ${BASE}
COPY --from=init /usr/bin/tini-static /usr/bin/tini
COPY --from=init /usr/share/doc/tini/copyright /usr/share/doc/tini/copyright
ADD distric-*-linux-*.tar.gz /opt/
RUN mv /opt/distric-* /opt/distric && install -d -o 65532 -g 0 -m 770 /var/lib/distric
ADD distric-*-backup-s3.tar.gz /opt/distric/
ENV PATH=/opt/distric/bin:/usr/local/bin:/usr/bin:/bin HOME=/var/lib/distric LC_ALL=C.UTF-8 DISTRIC_HTTP_HOST=0.0.0.0 \
    DISTRIC_BACKUP_PACKAGE_DIR=/opt/distric/s3 DISTRIC_JAVA_OPTS=-XX:MaxRAMPercentage=60
USER 65532:65532
WORKDIR /var/lib/distric
VOLUME /var/lib/distric
EXPOSE 8080 9090 7400
HEALTHCHECK --interval=30s --timeout=15s --start-period=10m \
    CMD DISTRIC_JAVA_OPTS=-Xmx32m JAVA_TOOL_OPTIONS= JDK_JAVA_OPTIONS= distric health --optional
ENTRYPOINT ["/usr/bin/tini", "-s", "--", "/opt/distric/bin/distric"]
CMD ["dev"]
