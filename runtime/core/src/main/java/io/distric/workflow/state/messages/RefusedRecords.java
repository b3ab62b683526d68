package io.distric.workflow.state.messages;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.RefusedRecord;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The last records of sources that were not valid messages, below engine level 13. From that level
 * on, they are dead letters. Only the apply thread changes them; any thread may read them.
 */
public final class RefusedRecords implements StatePart<RefusedRecords.Change> {

  /** If there are more refused records, the oldest are forgotten. */
  private static final int REFUSED_MAX = 1000;

  private volatile List<RefusedRecord> refused = List.of();

  /** A change of the records. */
  sealed interface Change {}

  /** Records were refused. */
  public record Added(List<RefusedRecord> records) implements Change {}

  /** The records that were refused up to an engine time are forgotten. */
  public record Expired(long until) implements Change {}

  /** Returns the time of the oldest record; {@link Long#MAX_VALUE} if there is none. */
  public long oldest() {
    return refused.isEmpty() ? Long.MAX_VALUE : refused.getFirst().at();
  }

  /** Returns the records, the oldest first. */
  public List<RefusedRecord> all() {
    return refused;
  }

  @Override
  public SnapshotSection section() {
    return SnapshotSection.REFUSED_RECORDS;
  }

  @Override
  public void apply(Change change) {
    switch (change) {
      case Added(List<RefusedRecord> added) -> add(added);
      case Expired(long until) -> refused = refused.stream().filter(it -> it.at() > until).toList();
    }
  }

  private void add(List<RefusedRecord> added) {
    List<RefusedRecord> all = new ArrayList<>(refused);
    all.addAll(added);
    refused = List.copyOf(all.subList(Math.max(0, all.size() - REFUSED_MAX), all.size()));
  }

  @Override
  public Copy copy() {
    List<RefusedRecord> all = refused;
    return new Copy(
        all.size(),
        snapshot -> snapshot.records(all.stream().map(RefusedRecords::encode).toList()));
  }

  private static byte[] encode(RefusedRecord record) {
    WireWriter out = new WireWriter(128);
    record.writeTo(out);
    return out.toByteArray();
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    add(List.of(RefusedRecord.readFrom(new WireReader(snapshot.record()))));
  }
}
