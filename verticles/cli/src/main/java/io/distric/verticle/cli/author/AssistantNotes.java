package io.distric.verticle.cli.author;

import java.io.IOException;

/** The file of a new project that tells a coding assistant how to check a change. */
final class AssistantNotes {

  static final String FILE = "AGENTS.md";

  private static final String PAGE = "docs/reference/by-example.md";

  private AssistantNotes() {}

  /** Returns the text for a project whose rule files are in the folder {@code catalog}. */
  static String text(Installation installation, String catalog) throws IOException {
    String page =
        installation
            .page(PAGE)
            .map(path -> "`%s`. On another machine, it is\n".formatted(path))
            .orElse("");
    return ProjectTemplate.resource(FILE + ".template")
        .replace("{{catalog}}", catalog)
        .replace("{{page}}", page + "`" + PAGE + "` in the repository or the package of DistriC");
  }
}
