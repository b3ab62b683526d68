package io.distric.verticle.cli.author;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.cli.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BodyWarningsTest {

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          plain | body: "<a/>" | sent as application/json
          soap | body: "<a/>" | ''
          plain | body: "<a/>", headers: input.headers | ''
          plain | body: "<a/>", headers: { "content-type": input.type } | ''
          plain | body: { a: 1 }, headers: { "Content-Type": "application/xml" } | sent as JSON
          soap | body: { a: 1 } | sent as JSON
          soap | body: { a: 1 }, headers: { "Content-Type": "application/json" } | ''
          soap | body: { response_bytes: input.s } | ''
          soap | body: "<a><![CDATA[${escape_xml(input.s)}]]></a>" | inside CDATA
          soap | body: "<a><![CDATA[x]]>${escape_xml(input.s)}</a>" | ''
          plain | multipart: { f: [{ body: "x", file_name: "a" }] } | no key 'file_name'
          plain | multipart: { f: { body: { a: 1 }, filename: "a" } } | ''
          plain | multipart: { a: 1 }, body: input.s | cannot have 'body' too
          """)
  void shouldRefuseABodyThatDoesNotFitItsFormat(String connection, String params, String warning)
      throws IOException {
    String source =
        """
        connection plain { url "https://a.example" }
        connection soap { url "https://a.example" headers { "Content-Type": "text/xml" } }
        workflow w { steps { task t: http.post { connection: "%s", path: "/", %s } } }
        """
            .formatted(connection, params);
    Path file = Files.writeString(folder.resolve("a.distric"), source);
    Console console = new Console();

    int exit = console.run("check --strict -f " + file);

    String output = console.out() + console.err();
    assertEquals(warning.isEmpty() ? 0 : 1, exit, output);
    assertEquals(!warning.isEmpty(), output.contains("error R88"), output);
    assertTrue(output.contains(warning), output);
  }
}
