package io.distric.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;

/** The programs of docs/connect/java.md, compiled for Java 17. */
final class GuidePrograms {

  private static final String CLASS_PATH = System.getProperty("java.class.path");

  private final String page = Files.readString(Path.of("../../../docs/connect/java.md"));
  private final Path folder;

  GuidePrograms(Path folder) throws IOException {
    this.folder = folder;
    Files.writeString(
        Files.createDirectory(folder.resolve("catalog")).resolve("invoice.distric"),
        block("distric"));
    List<String> arguments =
        new ArrayList<>(List.of("--release", "17", "-proc:none", "-cp", CLASS_PATH));
    for (String file : List.of("Taxes.java", "TaxesCheck.java")) {
      arguments.add(Files.writeString(folder.resolve(file), block("java " + file)).toString());
    }
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new)));
  }

  /** Returns the first block of code with a label. */
  String block(String label) {
    return page.split("```" + label + "\n", 2)[1].split("```", 2)[0];
  }

  Process start(String program, Map<String, String> variables) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder builder =
        new ProcessBuilder(
                java,
                "-XX:TieredStopAtLevel=1",
                "-cp",
                folder + File.pathSeparator + CLASS_PATH,
                program)
            .directory(folder.toFile())
            .redirectOutput(folder.resolve(program + ".out").toFile())
            .redirectError(folder.resolve(program + ".err").toFile());
    builder.environment().putAll(variables);
    return builder.start();
  }

  String output(String program) throws IOException {
    return Files.readString(folder.resolve(program + ".out"));
  }

  String errors(String program) throws IOException {
    return Files.readString(folder.resolve(program + ".err"));
  }
}
