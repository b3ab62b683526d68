package io.distric.access;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * Consecutive records of the audit log with their details, compressed. Immutable.
 *
 * @param last number of its last record
 * @param oldest lowest time of its records in milliseconds since the epoch
 * @param newest their highest time
 * @param bytes their size without compression, which is the same on all replicas
 */
@SuppressWarnings("ArrayRecordComponent") // nothing changes the array, and equals compares it
public record AuditPage(long last, long oldest, long newest, int bytes, byte[] packed) {

  /** Number of records in a page. A constant, because all replicas must behave the same. */
  static final int RECORDS = 1000;

  static AuditPage of(List<AuditRecord> records) {
    WireWriter out = new WireWriter(256 * records.size());
    out.varint(records.size());
    records.forEach(record -> write(out, record));
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream deflating = new DeflaterOutputStream(packed)) {
      deflating.write(out.buffer(), 0, out.size());
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    LongSummaryStatistics times = records.stream().mapToLong(AuditRecord::when).summaryStatistics();
    return new AuditPage(
        records.getLast().number(),
        times.getMin(),
        times.getMax(),
        out.size(),
        packed.toByteArray());
  }

  /** Returns whether the page has the record with a number. */
  boolean has(long number) {
    return last - RECORDS < number && number <= last;
  }

  /** Decompresses the records, the oldest first. */
  public List<AuditRecord> records() {
    try (InputStream inflating = new InflaterInputStream(new ByteArrayInputStream(packed))) {
      WireReader in = new WireReader(inflating.readAllBytes());
      return in.list(1, () -> read(in));
    } catch (IOException damaged) {
      throw new UncheckedIOException("the audit records up to " + last + " are damaged", damaged);
    }
  }

  private static void write(WireWriter out, AuditRecord record) {
    out.varint(record.number());
    out.varint(record.version());
    out.text(record.root());
    out.signed(record.when());
    out.text(record.who());
    out.text(record.what());
    out.text(record.from());
    out.text(record.previous());
    out.text(record.hash());
    out.text(record.details().salt());
    out.text(record.details().text());
  }

  private static AuditRecord read(WireReader in) {
    return new AuditRecord(
        in.varint(),
        in.varint(),
        in.text(),
        in.signed(),
        in.text(),
        in.text(),
        in.text(),
        in.text(),
        in.text(),
        new AuditDetails(in.text(), in.text()));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof AuditPage page && Arrays.equals(packed, page.packed);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(packed);
  }
}
