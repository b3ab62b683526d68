package io.distric.backup.store;

import io.distric.codec.DamagedBytesException;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.Erasure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The erasures of one namespace in a target. Each is an object of its own, which is never changed
 * or deleted, so that no writer can undo the work of another. Thread-safe; all methods block.
 *
 * @param origin identifies the data of a namespace, also in its backups and restored copies
 */
public record ErasureList(BackupTarget target, String origin) {

  private static final String FOLDER = "erasures/";
  private static final int FORMAT = 1;

  /** Leaves out the temporary files of a store. */
  private static final Pattern NAME = Pattern.compile(FOLDER + "\\w+/[\\w-]+");

  /** Returns whether a target has an erasure of any namespace. */
  public static boolean isInUse(BackupTarget target) throws IOException {
    return target.names(FOLDER).stream().anyMatch(NAME.asMatchPredicate());
  }

  /**
   * Reads all erasures, and throws if one is damaged, or if one of some origins has another key.
   */
  public static void verify(BackupTarget target, Set<String> origins) throws IOException {
    for (String name : target.names(FOLDER).stream().filter(NAME.asMatchPredicate()).toList()) {
      try {
        var _ = read(target, name);
      } catch (UnusableObjectException unusable) {
        if (unusable.reason() != UnusableObjectException.Reason.OTHER_KEY
            || origins.stream().anyMatch(origin -> name.startsWith(FOLDER + origin + "/"))) {
          throw unusable;
        }
      }
    }
  }

  /** Returns the ids of the erasures. */
  public Set<String> ids() throws IOException {
    return target.names(folder()).stream()
        .filter(NAME.asMatchPredicate())
        .map(name -> name.substring(folder().length()))
        .collect(Collectors.toSet());
  }

  public void add(Erasure erasure) throws IOException {
    WireWriter out = new WireWriter(256);
    out.u8(FORMAT);
    erasure.writeTo(out);
    target.put(folder() + erasure.id(), out.toByteArray());
  }

  /** Returns the erasures with some ids, the oldest first. */
  public List<Erasure> read(Predicate<String> wanted) throws IOException {
    List<Erasure> found = new ArrayList<>();
    for (String id : ids().stream().filter(wanted).toList()) {
      found.add(read(target, folder() + id));
    }
    found.sort(Comparator.comparingLong(Erasure::time).thenComparing(Erasure::id));
    return found;
  }

  private static Erasure read(BackupTarget target, String name) throws IOException {
    try {
      WireReader in = new WireReader(target.get(name));
      if (in.u8() != FORMAT) {
        throw in.unknown("format");
      }
      return Erasure.readFrom(in);
    } catch (DamagedBytesException unknown) {
      throw new IOException(
          "the erasure '%s' in '%s' needs the newer release that wrote it".formatted(name, target),
          unknown);
    } catch (UnusableObjectException unusable) {
      throw new UnusableObjectException(
          unusable.reason(),
          unusable.getMessage()
              + ". A restore needs this erasure. If you delete the object, a running cluster writes"
              + " it again; without one, repeat the erasure after the restore",
          unusable);
    }
  }

  private String folder() {
    return FOLDER + origin + "/";
  }
}
