package io.distric.facts;

import io.distric.dsl.window.WindowState;
import io.distric.replica.LogMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * The progress of a fill of one window.
 *
 * @param parts number of the parts so far
 * @param touchedAt time of the log at the last part, in milliseconds since the epoch
 * @param gapEnd the greatest {@link Coverage#gapEnd} of the messages
 * @param keys the counted messages; empty once the window has taken them
 */
record Fill(
    String id, int parts, FillCounts counts, long touchedAt, long gapEnd, WindowState keys) {

  LogMachine.Snapshot copy() {
    WindowState.Snapshot then = keys.snapshot();
    return stream -> {
      DataOutputStream out = new DataOutputStream(stream);
      out.writeUTF(id);
      out.writeInt(parts);
      counts.write(out);
      out.writeLong(touchedAt);
      out.writeLong(gapEnd);
      then.writeTo(out);
    };
  }

  static Fill read(DataInputStream in) throws IOException {
    return new Fill(
        in.readUTF(),
        in.readInt(),
        FillCounts.read(in),
        in.readLong(),
        in.readLong(),
        WindowState.readFrom(in));
  }
}
