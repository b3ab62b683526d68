package io.distric.dsl.meaning;

/**
 * The results that one release gives to a declaration. A stored item keeps its meaning, so that an
 * upgrade changes no answer. A meaning has the number of the engine level of its release.
 */
public enum Meaning {
  /** Previews 1 to 3. */
  LEVEL_6(6, "2.0.0-preview.3"),
  LEVEL_7(7, "2.0.0-preview.4"),
  LEVEL_8(8, "2.0.0-preview.5"),
  LEVEL_9(9, "this release");

  /** The meaning of new items, and of files that are not in a catalog. */
  public static final Meaning CURRENT = LEVEL_9;

  private final int level;
  private final String release;

  Meaning(int level, String release) {
    this.level = level;
    this.release = release;
  }

  /** Returns the meaning of the release whose highest engine level this is. */
  public static Meaning ofLevel(int level) {
    for (Meaning meaning : values()) {
      if (level <= meaning.level) {
        return meaning;
      }
    }
    return CURRENT;
  }

  /** The number in stored data and in the API. */
  public int level() {
    return level;
  }

  /** The name of the release, for messages. */
  public String release() {
    return release;
  }

  /** Whether a DMN file has the results of the standard, whatever engine it is written for. */
  public boolean ignoresDmnEngines() {
    return isBefore(LEVEL_8);
  }

  /** Whether this is the meaning of an older release than another one. */
  public boolean isBefore(Meaning other) {
    return level < other.level;
  }
}
