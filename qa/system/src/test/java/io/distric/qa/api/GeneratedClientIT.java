package io.distric.qa.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generates a client from the OpenAPI document, compiles it and runs it. */
@Tag("all")
final class GeneratedClientIT {

  private static final Path GENERATOR = Path.of("target/client/openapi-generator-cli.jar");
  private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin");
  private static final String CATALOG =
      """
      rules: [{id: greet, actions: [{workflow: greet}]}]
      workflows: [{id: greet, tasks: [{id: look, task: core.echo, params: {a: 1}}]}]
      """;

  /** Generated classes use this annotation, which is not part of the JDK. */
  private static final String GENERATED =
      """
      package javax.annotation;
      public @interface Generated { String[] value(); String date() default ""; String comments(); }
      """;

  private static final String PROGRAM =
      """
      import java.util.*;
      import org.openapitools.client.*;
      import org.openapitools.client.api.*;
      import org.openapitools.client.model.*;

      class Program {
        public static void main(String[] args) throws Exception {
          ApiClient client = new ApiClient();
          client.updateBaseUri(args[0]);
          Receipt receipt = send(client, Map.of("a", 1), "result").getReceipt();
          Result result = receipt.getResults().get(0);
          System.out.println(receipt.getStatus() + " " + result.getStatus());
          System.out.println(result.getError());
          for (BatchItem item : send(client, List.of(Map.of("a", 1), 5), null).getListBatchItem()) {
            System.out.println(item.getStatus());
          }
          InstancePage page =
              new WorkApi(client)
                  .listInstances(
                      "completed", "greet", 1, null, null, null, null, null, null, null, null, null,
                      null, null, null, null, null, null, null, null, null, null, null, null, null);
          System.out.println(page.getInstances().get(0).getTasks().get(0).getResult());
          try {
            new CatalogApi(client).getRule("none");
          } catch (ApiException e) {
            System.out.println(e.getCode());
          }
        }

        static MessageAnswer send(ApiClient client, Object body, String wait) throws ApiException {
          return new MessagesApi(client)
              .sendMessages(body, wait, null, null, null, null, null, null, null);
        }
      }
      """;

  @TempDir private Path dir;

  @Test
  void shouldGenerateAWorkingClient() throws Exception {
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      // given
      String url = node.node().url();
      String jar = GENERATOR.toString();
      String client = dir.resolve("client").toString();
      run(
          "java",
          "-jar",
          jar,
          "generate",
          "-i",
          url + "/api/v1/openapi.json",
          "-g",
          "java",
          "--library",
          "native",
          "--additional-properties=openApiNullable=false",
          "-o",
          client);
      List<String> compile = new ArrayList<>(List.of("javac", "-proc:none", "-nowarn"));
      compile.addAll(List.of("-d", dir.resolve("classes").toString(), "-cp", jar));
      compile.add(write("Generated.java", GENERATED));
      compile.addAll(sources(dir.resolve("client/src/main/java")));
      run(compile.toArray(String[]::new));

      // when
      String printed =
          run(
              "java",
              "-cp",
              jar + ":" + dir.resolve("classes"),
              write("Program.java", PROGRAM),
              url);

      // then
      assertEquals("accepted completed\nnull\naccepted\nrefused\n{a=1}\n404\n", printed);
    }
  }

  private String write(String name, String text) throws IOException {
    return Files.writeString(dir.resolve(name), text).toString();
  }

  private static List<String> sources(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.map(Path::toString).filter(file -> file.endsWith(".java")).toList();
    }
  }

  /** Runs a program of the JDK, and returns its output. */
  private static String run(String... command) throws IOException, InterruptedException {
    List<String> whole = new ArrayList<>(List.of(command));
    whole.set(0, JAVA.resolve(command[0]).toString());
    whole.add(1, (command[0].equals("javac") ? "-J" : "") + "-XX:TieredStopAtLevel=1");
    Process process = new ProcessBuilder(whole).redirectErrorStream(true).start();
    String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), printed);
    return printed;
  }
}
