package io.distric.backup.store;

import io.distric.codec.DamagedBytesException;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.Erasure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The erasures of one namespace in a target. Each is an object of its own, whose content never
 * changes, so that no writer can undo the work of another. The ids that it has found are further
 * objects, with names of the form {@code ID.VERSION}. Thread-safe; all methods block.
 *
 * @param origin identifies the data of a namespace, also in its backups and restored copies
 */
public record ErasureList(BackupTarget target, String origin) {

  private static final String FOLDER = "erasures/";

  /** Releases that know no ids do not read this folder. */
  private static final String FOUND_FOLDER = "erased-ids/";

  private static final int FORMAT = 1;

  /** Leaves out the temporary files of a store. */
  private static final Pattern NAME = Pattern.compile(FOLDER + "\\w+/[\\w-]+");

  private static final Pattern FOUND_NAME =
      Pattern.compile(FOUND_FOLDER + "\\w+/[\\w-]+\\.\\p{XDigit}+");

  /** Returns whether a target has an erasure of any namespace. */
  public static boolean isInUse(BackupTarget target) throws IOException {
    return names(target, FOLDER, NAME).findAny().isPresent();
  }

  /**
   * Reads all erasures, and throws if one is damaged, or if one of some origins has another key.
   */
  public static void verify(BackupTarget target, Set<String> origins) throws IOException {
    for (String name :
        Stream.concat(names(target, FOLDER, NAME), names(target, FOUND_FOLDER, FOUND_NAME))
            .toList()) {
      try {
        var _ = name.startsWith(FOLDER) ? read(target, name) : readFound(target, name);
      } catch (UnusableObjectException unusable) {
        if (unusable.reason() != UnusableObjectException.Reason.OTHER_KEY
            || origins.stream().anyMatch(origin -> name.contains("/" + origin + "/"))) {
          throw unusable;
        }
      }
    }
  }

  /** Returns the ids of the erasures. */
  public Set<String> ids() throws IOException {
    return names(target, folder(), NAME)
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

  /** Returns the names of the objects with found ids, by the ids of their erasures. */
  public Map<String, List<String>> foundNames() throws IOException {
    return names(target, foundFolder(), FOUND_NAME)
        .map(name -> name.substring(foundFolder().length()))
        .collect(Collectors.groupingBy(name -> name.substring(0, name.indexOf('.'))));
  }

  /** Stores ids that an erasure has found. Other ids need another name. */
  public void addFound(String name, byte[] hashes) throws IOException {
    WireWriter out = new WireWriter(hashes.length + 16);
    out.u8(FORMAT);
    out.bytes(hashes);
    target.put(foundFolder() + name, out.toByteArray());
  }

  /**
   * Returns the hashes in an object of {@link #foundNames}.
   *
   * @throws UnusableObjectException if it is missing or damaged, or has another key
   */
  public byte[] readFound(String name) throws IOException {
    return readFound(target, foundFolder() + name);
  }

  /** Downloads an erasure, or an object of {@link #foundNames}. */
  public boolean isDamaged(String name) throws IOException {
    try {
      var _ = target.get((name.contains(".") ? foundFolder() : folder()) + name);
      return false;
    } catch (UnusableObjectException unusable) {
      return unusable.reason() != UnusableObjectException.Reason.OTHER_KEY;
    }
  }

  private static Stream<String> names(BackupTarget target, String folder, Pattern form)
      throws IOException {
    return target.names(folder).stream().filter(form.asMatchPredicate());
  }

  private static byte[] readFound(BackupTarget target, String name) throws IOException {
    return read(target, name, WireReader::bytes);
  }

  private static <T> T read(BackupTarget target, String name, Function<WireReader, T> content)
      throws IOException {
    try {
      WireReader in = new WireReader(target.get(name));
      if (in.u8() != FORMAT) {
        throw in.unknown("format");
      }
      return content.apply(in);
    } catch (DamagedBytesException unknown) {
      throw new IOException(
          "the erasure '%s' in '%s' needs the newer release that wrote it".formatted(name, target),
          unknown);
    }
  }

  private static Erasure read(BackupTarget target, String name) throws IOException {
    try {
      return read(target, name, Erasure::readFrom);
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

  private String foundFolder() {
    return FOUND_FOLDER + origin + "/";
  }
}
