package io.distric.workflow;

import io.distric.workflow.state.SnapshotMark;
import io.distric.workflow.state.StateView;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The files of a snapshot in memory. Each continues the one before it, if the engine allows it. */
public final class StoredFiles {

  /** The newest first. */
  public final List<byte[]> files = new ArrayList<>();

  private @Nullable SnapshotMark last;

  /** Stores the current state of an engine, and returns the size of the new file. */
  public int add(PartitionEngine engine) {
    StateView view = engine.view();
    if (last == null || !view.knowsChangesSince(last)) {
      last = null;
      files.clear();
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      view.store(out, last);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    files.addFirst(out.toByteArray());
    last = view.mark();
    return out.size();
  }

  public void restore(PartitionEngine engine) {
    try {
      engine.restore(files.stream().<InputStream>map(ByteArrayInputStream::new).toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
