# An image on a base of your choice, for example to add programs or libraries that task plugins need. Without such needs,
# use the image that scripts/release creates.
#
#   scripts/release --unchecked
#   docker build -f deploy/container/Dockerfile -t distric target/release
ARG BASE=debian:bookworm-slim
FROM ${BASE}
ADD distric-*-linux-*.tar.gz /opt/
RUN mv /opt/distric-* /opt/distric && install -d -o 65532 -g 65532 -m 750 /var/lib/distric
ADD distric-*-backup-s3.tar.gz /opt/distric/
ENV PATH=/opt/distric/bin:/usr/local/bin:/usr/bin:/bin LC_ALL=C.UTF-8 DISTRIC_HTTP_HOST=0.0.0.0 \
    DISTRIC_BACKUP_PACKAGE_DIR=/opt/distric/s3 DISTRIC_JAVA_OPTS=-XX:MaxRAMPercentage=60
USER 65532:65532
WORKDIR /var/lib/distric
VOLUME /var/lib/distric
EXPOSE 8080 9090 7400
ENTRYPOINT ["/opt/distric/bin/distric"]
CMD ["dev"]
