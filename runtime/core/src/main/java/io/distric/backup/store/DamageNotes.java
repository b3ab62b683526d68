package io.distric.backup.store;

import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;

/**
 * The objects that were found damaged. Each has an empty note, whose name ends with that of the
 * object. So writers need no lock, and a listing reads all notes. Thread-safe; all methods block.
 *
 * @param owner the folder of the cluster whose backups need the objects, or see {@link #ofErasures}
 */
record DamageNotes(BackupTarget target, String owner) {

  /**
   * Returns the notes on erasures. All clusters with the key share them, as they share the lists.
   */
  static DamageNotes ofErasures(BackupTarget target) {
    return new DamageNotes(target, "erasures." + target.keyId());
  }

  /** Returns the names of the damaged objects, sorted. */
  Set<String> objects() throws IOException {
    Set<String> objects = new TreeSet<>();
    for (String note : target.names(folder())) {
      if (!FolderStore.isTemporary(note)) {
        objects.add(note.substring(folder().length()));
      }
    }
    return objects;
  }

  void add(String object) throws IOException {
    target.put(folder() + object, new byte[0]);
  }

  /**
   * Adds a note, if this user may write to the target. A missing object needs none.
   *
   * @return the exception for the operator
   */
  UnusableObjectException tryToAdd(String object, UnusableObjectException unusable) {
    try {
      if (unusable.reason() != UnusableObjectException.Reason.MISSING
          && !objects().contains(object)) {
        add(object);
      }
      return unusable;
    } catch (IOException refused) {
      return new UnusableObjectException(
          unusable.reason(),
          unusable.getMessage()
              + " ('backup list' may not show this, because the target has refused the note)",
          refused);
    }
  }

  void remove(String object) throws IOException {
    target.delete(folder() + object);
  }

  /** A note that stays is still reported, and must not stop the check of other objects. */
  void tryToRemove(String object) {
    try {
      remove(object);
    } catch (IOException _) {
      // The next check tries again.
    }
  }

  private String folder() {
    return BackupName.CHECKS + owner + "/damaged/";
  }
}
