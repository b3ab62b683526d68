package io.distric.erasure;

import java.util.Locale;

/** The kinds of data that belong to an erasure, and that it leaves. Their names are stored. */
public enum Remainder {
  BATCH("batches that also have other items, or can still get them"),
  PARENT("instances that are not selected, but hold the input and result of an erased child"),
  OPEN_CHILD("children of open instances that are not selected; erase again after their end"),
  OPEN("open instances"),
  RECEIVER("instances that are not selected, but were started or signalled by erased data"),
  SHARED_MESSAGE(
      "instances that are not selected, whose signal also reached erased ones; it stays"),
  EFFECT("erased instances whose undo has failed; their effects in other systems stay");

  private final String description;

  Remainder(String description) {
    this.description = description;
  }

  /** Returns the name in the API. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns what the instances of this kind are. */
  public String description() {
    return description;
  }
}
