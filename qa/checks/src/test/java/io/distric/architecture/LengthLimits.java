package io.distric.architecture;

import java.util.ArrayList;
import java.util.List;

/** Limits the length of files and methods. A table of constants can have any length. */
final class LengthLimits {

  private static final long FILE_LINES_MAX = 500;
  private static final long METHOD_LINES_MAX = 60;
  private static final int TABLE_CONSTANTS_MIN = 30;
  private static final long TABLE_METHOD_LINES_MAX = 100;

  private LengthLimits() {}

  static List<Finding> check(JavaText file) {
    List<Finding> findings = new ArrayList<>();
    if (!isTable(file)) {
      check(file, 1, "file", file.lines(), FILE_LINES_MAX, findings);
    }
    for (JavaText.Method method : file.methods()) {
      String what = "method " + method.name();
      check(file, method.line(), what, method.lines(), METHOD_LINES_MAX, findings);
    }
    return findings;
  }

  private static boolean isTable(JavaText file) {
    return file.constants() >= TABLE_CONSTANTS_MIN
        && file.methods().stream().mapToLong(JavaText.Method::lines).sum()
            <= TABLE_METHOD_LINES_MAX;
  }

  private static void check(
      JavaText file, long line, String what, long size, long max, List<Finding> findings) {
    if (size > max) {
      String problem = "the %s has %d lines, %d are allowed: split it".formatted(what, size, max);
      findings.add(new Finding(file.path(), line, problem));
    }
  }
}
