package io.distric.qa.progress;

/** The numbers of tests, by their results. */
record Count(int passed, int failed, int skipped) {

  static final Count NONE = new Count(0, 0, 0);

  Count plus(Count other) {
    return new Count(passed + other.passed, failed + other.failed, skipped + other.skipped);
  }

  String text() {
    String text = passed + " passed, " + failed + " failed";
    return skipped == 0 ? text : text + ", " + skipped + " skipped";
  }
}
