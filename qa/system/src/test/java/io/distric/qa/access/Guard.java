package io.distric.qa.access;

import java.util.Locale;

/** The guards. The client {@code sam} starts all instances, and {@code maria} passes all guards. */
enum Guard {
  ALLOW_SIGNAL("otto", "allow { signal: [\"finance\"] }", ""),
  ROLES("otto", "", "with { roles: [\"finance\"] }"),
  STARTER("sam", "", "with { roles: [\"finance\"] }"),
  SEPARATE("sam", "", "with { separate: true }");

  private final String refused;
  private final String clause;
  private final String options;

  Guard(String refused, String clause, String options) {
    this.refused = refused;
    this.clause = clause;
    this.options = options;
  }

  String refused() {
    return refused;
  }

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  String workflow(String id, String steps) {
    return "workflow %s { %s %s\n// intended: R526\nwait answer: signal(\"ok\") %s }\n"
        .formatted(id, clause, steps, options);
  }
}
