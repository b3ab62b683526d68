package io.distric.backup.store;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a manifest, such as {@code backups/CLUSTER/ID.BASE}. It has all that is needed to
 * choose the manifests that must be read.
 *
 * @param cluster the folder of the cluster that wrote the backup
 * @param id the time at which the backup began, and a random number
 * @param base id of the backup whose objects this one may use too, or {@link #NO_BASE}
 * @param partial whether it lacks a namespace
 */
public record BackupName(String cluster, String id, String base, boolean partial) {

  static final String NO_BASE = "first";
  static final String MANIFESTS = "backups/";
  static final String RUNNING = "running/";
  static final String OBJECTS = "objects/";
  static final String CHECKS = "checks/";
  static final String ERASURES = "erasures/";

  /** Releases that know no ids do not read this folder. */
  static final String ERASED_IDS = "erased-ids/";

  static final Comparator<BackupName> NEWEST_FIRST =
      Comparator.comparing(BackupName::id).reversed();

  static final String ID = "\\d{8}T\\d{9}Z-[0-9a-f]{8}";
  private static final Pattern NAME =
      Pattern.compile("\\w+/([\\w-]+)/(%1$s)\\.(%1$s|%2$s)(\\.partial)?".formatted(ID, NO_BASE));
  private static final Pattern PIECE = Pattern.compile(OBJECTS + "[\\w-]+/" + ID + "-\\d+");
  private static final Pattern ERASURE = Pattern.compile(ERASURES + "\\w+/[\\w-]+");
  private static final Pattern IDS = Pattern.compile(ERASED_IDS + "\\w+/[\\w-]+\\.\\p{XDigit}+");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssSSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Returns a new id. */
  static String idAt(Instant time) {
    return TIME.format(time) + "-" + UUID.randomUUID().toString().substring(0, 8);
  }

  /** Reads the name of a manifest or of a marker. Other files have none. */
  static Optional<BackupName> parse(String object) {
    Matcher name = NAME.matcher(object);
    if (!name.matches()) {
      return Optional.empty();
    }
    try {
      BackupName found =
          new BackupName(name.group(1), name.group(2), name.group(3), name.group(4) != null);
      var _ = found.began();
      return Optional.of(found);
    } catch (DateTimeException noTime) {
      return Optional.empty();
    }
  }

  /** Returns whether an object is a piece, and no temporary file or file of another program. */
  static boolean isPiece(String object) {
    return PIECE.matcher(object).matches();
  }

  /** Does the same as {@link #isPiece} for the entries in the lists of erasures. */
  static boolean isErasure(String object) {
    return ERASURE.matcher(object).matches();
  }

  /** Does the same as {@link #isPiece} for the ids that erasures have found. */
  static boolean isErasedIds(String object) {
    return IDS.matcher(object).matches();
  }

  /** Returns whether an object is an entry in a list of erasures, or has its ids. */
  public static boolean isOfErasure(String object) {
    return isErasure(object) || isErasedIds(object);
  }

  /** Returns the origin of an object for which {@link #isOfErasure} holds. */
  static String originOf(String object) {
    return object.substring(object.indexOf('/') + 1, object.lastIndexOf('/'));
  }

  /** Returns the time at which the backup began. */
  public Instant began() {
    return TIME.parse(id.substring(0, id.indexOf('-')), Instant::from);
  }

  String manifest() {
    return MANIFESTS + cluster + "/" + id + "." + base + (partial ? ".partial" : "");
  }

  /** The object that protects a backup while it is written. */
  String marker() {
    return RUNNING + cluster + "/" + id + "." + base;
  }

  String object(int number) {
    return OBJECTS + cluster + "/" + id + "-" + number;
  }
}
