package io.distric.verticle.workers;

import io.distric.access.WorkerCertificate;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.protocol.WorkerHello;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A worker that is connected, or was so recently.
 *
 * @param labels sorted by name
 * @param lostAt milliseconds since the epoch; 0 while it is connected
 * @param certifiedAt when the certificate of an agent was issued; 0 for other workers
 */
record KnownWorker(String hostName, Map<String, String> labels, long lostAt, long certifiedAt) {

  KnownWorker {
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
  }

  /** Creates a worker that is not an agent. */
  KnownWorker(String hostName, Map<String, String> labels, long lostAt) {
    this(hostName, labels, lostAt, 0);
  }

  static KnownWorker of(WorkerHello hello, long lostAt) {
    WorkerCertificate certificate = hello.origin().certificate();
    long certifiedAt = hello.isAgent() ? Math.max(1, certificate.issuedAt()) : 0;
    return new KnownWorker(hello.hostName(), hello.labels(), lostAt, certifiedAt);
  }

  boolean isAgent() {
    return certifiedAt != 0;
  }

  boolean isAbsent() {
    return lostAt != 0;
  }

  KnownWorker withLostAt(long millis) {
    return new KnownWorker(hostName, labels, millis, certifiedAt);
  }

  byte[] toBytes() {
    WireWriter out = new WireWriter(128);
    out.varint(lostAt);
    out.text(hostName);
    out.varint(labels.size());
    labels.forEach(
        (name, value) -> {
          out.text(name);
          out.text(value);
        });
    if (isAgent()) {
      out.varint(certifiedAt);
    }
    return out.toByteArray();
  }

  /** Ignores further bytes, which a newer release may add. */
  static KnownWorker read(byte[] stored) {
    WireReader in = new WireReader(stored);
    long lostAt = in.varint();
    String hostName = in.text();
    Map<String, String> labels = new TreeMap<>();
    for (long left = in.varint(); left > 0; left--) {
      labels.put(in.text(), in.text());
    }
    return new KnownWorker(hostName, labels, lostAt, in.remaining() > 0 ? in.varint() : 0);
  }
}
