package io.distric.backup.store;

import io.distric.access.Sha256;
import io.distric.backup.BackupFile;
import io.distric.backup.BackupInfo;
import io.distric.backup.BackupOutput;
import io.distric.backup.store.Manifest.Piece;
import io.distric.storage.JournalCopy.Content;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Cuts the files of one backup into pieces, and uploads those that the target lacks. Pieces are
 * recognized by their content, so a file that was rewritten is uploaded again. Confined to one
 * thread.
 */
public final class Upload {

  static final int PIECE_BYTES = 4 << 20;
  private static final int REASON_CHARS_MAX = 2000;

  private final BackupTarget target;
  private final BackupName name;
  private final Pause pause;
  private final byte[] piece = new byte[PIECE_BYTES];
  private final BackupTarget.Buffer buffer = new BackupTarget.Buffer(PIECE_BYTES);

  /** The pieces in the target, by their hashes. */
  private final Map<String, Piece> stored = new HashMap<>();

  /** By the names of the namespaces. */
  private final Map<String, Manifest.Part> parts = new LinkedHashMap<>();

  private final Map<String, String> skipped = new TreeMap<>();
  private int objects;
  private long bytes;
  private boolean hasFailed;

  /** Leaves the processor to other work. */
  @FunctionalInterface
  public interface Pause {
    /** Is called after each piece. An exception ends the backup. */
    void afterPiece() throws IOException;
  }

  Upload(BackupTarget target, BackupName name, Collection<Piece> reusable, Pause pause) {
    this.target = target;
    this.name = name;
    this.pause = pause;
    reusable.forEach(it -> stored.put(it.hash(), it));
  }

  /** Returns the output for the files of a namespace. Begin with {@code default}. */
  public BackupOutput part(BackupInfo info) {
    Manifest.Part part =
        parts.computeIfAbsent(info.namespace(), _ -> new Manifest.Part(info, new ArrayList<>()));
    return (file, changed, content) -> part.files().add(upload(file, changed, content));
  }

  /** Adds the ZIP backup of a namespace, which another coordinator sends. */
  public void addZip(String namespace, String id, InputStream zip) throws IOException {
    var _ =
        BackupFile.read(
            zip,
            "the backup of " + namespace,
            (info, file, changed, content) -> {
              if (!info.namespace().equals(namespace) || !info.cluster().equals(id)) {
                throw new IOException("its coordinator has sent another namespace");
              }
              part(info).add(file, changed, content::transferTo);
            });
  }

  /** Leaves out a namespace, also if some of its files were added. */
  public void skip(String namespace, String reason) {
    parts.remove(namespace);
    skipped.put(namespace, reason.substring(0, Math.min(reason.length(), REASON_CHARS_MAX)));
  }

  /** Returns whether the target has failed. Other exceptions come from the source of the files. */
  public boolean hasFailed() {
    return hasFailed;
  }

  Manifest manifest() {
    return new Manifest(List.copyOf(parts.values()), skipped);
  }

  /** Returns the number of objects that this backup has tried to write. */
  int objects() {
    return objects;
  }

  long bytes() {
    return bytes;
  }

  private Manifest.File upload(String file, Instant changed, Content content) throws IOException {
    Cutter cutter = new Cutter();
    content.writeTo(cutter);
    cutter.endPiece();
    return new Manifest.File(file, changed, List.copyOf(cutter.pieces));
  }

  private Piece store(int length) throws IOException {
    MessageDigest digest = Sha256.digest();
    digest.update(piece, 0, length);
    String hash = HexFormat.of().formatHex(digest.digest());
    try {
      Piece found = stored.get(hash);
      if (found == null) {
        String object = name.object(objects++);
        found = new Piece(object, target.put(object, piece, length, buffer), hash);
        stored.put(hash, found);
        bytes += found.bytes();
      }
      pause.afterPiece();
      return found;
    } catch (IOException | RuntimeException failed) {
      hasFailed = true;
      throw failed;
    }
  }

  /** Receives one file. */
  private final class Cutter extends OutputStream {

    final List<Piece> pieces = new ArrayList<>();
    private int filled;

    @Override
    public void write(int b) throws IOException {
      piece[filled++] = (byte) b;
      if (filled == PIECE_BYTES) {
        endPiece();
      }
    }

    @Override
    public void write(byte[] content, int from, int count) throws IOException {
      for (int done = 0; done < count; ) {
        int taken = Math.min(count - done, PIECE_BYTES - filled);
        System.arraycopy(content, from + done, piece, filled, taken);
        filled += taken;
        done += taken;
        if (filled == PIECE_BYTES) {
          endPiece();
        }
      }
    }

    void endPiece() throws IOException {
      int length = filled;
      filled = 0;
      if (length > 0) {
        pieces.add(store(length));
      }
    }
  }
}
