package io.distric.backup.store;

import io.distric.backup.store.UnusableObjectException.Reason;
import io.distric.codec.DamagedBytesException;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.Erasure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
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

  private static final int FORMAT = 1;

  /** Returns whether a target has an erasure of any namespace. */
  public static boolean isInUse(BackupTarget target) throws IOException {
    return names(target, BackupName.ERASURES).findAny().isPresent();
  }

  /**
   * Reads all erasures, and notes the damaged ones. Throws if one is damaged, or if one of some
   * origins has another key.
   */
  public static void verify(BackupTarget target, Set<String> origins) throws IOException {
    DamageNotes notes = DamageNotes.ofErasures(target);
    Set<String> noted = notes.objects();
    UnusableObjectException first = null;
    for (String name :
        Stream.concat(names(target, BackupName.ERASURES), names(target, BackupName.ERASED_IDS))
            .toList()) {
      if (!origins.contains(BackupName.originOf(name)) && hasOtherKey(target, name)) {
        continue;
      }
      try {
        var _ = BackupName.isErasure(name) ? read(target, name) : readFound(target, name);
        if (noted.contains(name)) {
          notes.tryToRemove(name);
        }
      } catch (UnusableObjectException unusable) {
        first = first == null ? unusable : first;
      }
    }
    if (first != null) {
      throw first;
    }
  }

  /** Returns the ids of the erasures. */
  public Set<String> ids() throws IOException {
    return names(target, folder())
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
    return names(target, foundFolder())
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

  /** Returns the ids of the erasures whose entry is gone, although the target has their ids. */
  public Set<String> lost() throws IOException {
    // A cluster writes the entry first, so this order is safe while it runs.
    Set<String> lost = new TreeSet<>(foundNames().keySet());
    lost.removeAll(ids());
    return lost;
  }

  /**
   * Writes the objects again that were found damaged. An object that cannot be written keeps its
   * note.
   *
   * @param erasures those that the cluster has
   * @param hashes returns all ids that an erasure has found, which replace each damaged version
   * @return the names of the mended objects
   */
  public List<String> mend(List<Erasure> erasures, Function<Erasure, Optional<byte[]>> hashes)
      throws IOException {
    DamageNotes notes = DamageNotes.ofErasures(target);
    List<String> mended = new ArrayList<>();
    for (String object : notes.objects()) {
      Erasure erasure = erasures.stream().filter(it -> isOf(it, object)).findAny().orElse(null);
      if (erasure != null && replace(object, erasure, hashes)) {
        notes.tryToRemove(object);
        mended.add(object);
      }
    }
    return mended;
  }

  private boolean isOf(Erasure erasure, String object) {
    return object.equals(folder() + erasure.id())
        || object.startsWith(foundFolder() + erasure.id() + ".");
  }

  private boolean replace(
      String object, Erasure erasure, Function<Erasure, Optional<byte[]>> hashes) {
    try {
      if (!isDamaged(object)) {
        return false;
      }
      if (BackupName.isErasure(object)) {
        add(erasure);
      } else {
        byte[] found = hashes.apply(erasure).orElse(null);
        if (found == null) {
          return false;
        }
        addFound(object.substring(foundFolder().length()), found);
      }
      return !isDamaged(object);
    } catch (IOException _) {
      // A store can refuse to replace an object. The check of the backups reports its note.
      return false;
    }
  }

  /** An object with another key belongs to another cluster, which needs it. */
  private boolean isDamaged(String object) throws IOException {
    return fault(target, object).equals(Optional.of(Reason.DAMAGED));
  }

  private static boolean hasOtherKey(BackupTarget target, String object) throws IOException {
    return fault(target, object).equals(Optional.of(Reason.OTHER_KEY));
  }

  private static Optional<Reason> fault(BackupTarget target, String object) throws IOException {
    try {
      var _ = target.get(object);
      return Optional.empty();
    } catch (UnusableObjectException unusable) {
      return Optional.of(unusable.reason());
    }
  }

  /** Leaves out the temporary files of a store. */
  private static Stream<String> names(BackupTarget target, String folder) throws IOException {
    return target.names(folder).stream().filter(BackupName::isOfErasure);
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
    } catch (UnusableObjectException unusable) {
      throw DamageNotes.ofErasures(target).tryToAdd(name, unusable);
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
              + ". A restore needs this erasure. A running cluster that has it writes a damaged one"
              + " again within backup.every. Without one, delete the object, restore,"
              + " and repeat the erasure, because its data is back",
          unusable);
    }
  }

  private String folder() {
    return BackupName.ERASURES + origin + "/";
  }

  private String foundFolder() {
    return BackupName.ERASED_IDS + origin + "/";
  }
}
