package io.distric.verticle.cli.lsp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.eclipse.lsp4j.Location;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.jsonrpc.ResponseErrorException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NameRequestsTest {

  private static final String WORKFLOW = "workflow order { task a: core.noop }";
  private static final String RULE = "rule r { when x > 1 run order }";

  @TempDir Path folder;

  @Test
  void shouldStayInOneOfTwoCopies() throws IOException {
    write("outlet/w.distric", WORKFLOW);
    write("outlet/r.distric", RULE);
    String workflow = write("shop/w.distric", WORKFLOW);
    String rule = write("shop/r.distric", RULE);
    try (OpenFolder editor = new OpenFolder(folder)) {
      List<Location> definitions =
          editor.ask(it -> new NameRequests(it, rule, RULE.indexOf("order")).definitions());

      assertEquals(List.of(workflow), definitions.stream().map(Location::getUri).toList());
      assertEquals(Set.of(workflow, rule), editor.rename(workflow, 10, "sale").keySet());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void shouldRenameInAnUnreportedFileWithAByteOrderMark(Charset charset) throws IOException {
    String workflow = write("w.distric", WORKFLOW);
    String text = "/* 😀 */ " + RULE + "\r\nrule s {\r\n  run order\r\n}\r\n";
    try (OpenFolder editor = new OpenFolder(folder)) {
      assertEquals(List.of(workflow), editor.ask(it -> it.projectOf(workflow)).files());
      Path file = Files.write(folder.resolve("r.distric"), ("\uFEFF" + text).getBytes(charset));

      List<TextEdit> edits =
          editor.rename(workflow, 10, "sale").getOrDefault(file.toUri().toString(), List.of());

      assertEquals(text.replace("order", "sale"), OpenFolder.edited(text, edits));
    }
  }

  @Test
  void shouldRefuseToChangeAFileThatTwoProjectsShare() throws IOException {
    String original = write("a/w.distric", WORKFLOW);
    write("b/r.distric", RULE);
    Path link =
        Files.createSymbolicLink(folder.resolve("b/w.distric"), folder.resolve("a/w.distric"));

    assertRefused(original, "a link shares");
    assertRefused(link.toUri().toString(), "a link shares");
  }

  @ParameterizedTest
  @ValueSource(strings = {"schema Order { x: int }", "schema A {x: int}", WORKFLOW})
  void shouldRefuseIfARepeatedNameSetsAUseApart(String declaration) throws IOException {
    write("billing/r.distric", "rule r { on Order when x > 1 run order }");
    write("orders/r.distric", "rule r { when y > 1 }");

    assertRefused(write("shared.distric", declaration), "billing/r.distric:1 mentions it");
  }

  @ParameterizedTest
  @ValueSource(strings = {RULE, "rule r { run order { a: "})
  void shouldRefuseIfTheProjectAroundUsesTheName(String rule) throws IOException {
    write("rules/r.distric", rule);

    assertRefused(write("rules/x/workflows/w.distric", WORKFLOW), "rules/r.distric:1 mentions it");
  }

  @Test
  void shouldRenameBesideACopy() throws IOException {
    write("backup/w.distric", WORKFLOW + "\n" + RULE);
    String workflow = write("w.distric", WORKFLOW);
    try (OpenFolder editor = new OpenFolder(folder)) {
      assertEquals(Set.of(workflow), editor.rename(workflow, 10, "sale").keySet());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"catalog/a.json", "a.distric"})
  void shouldRefuseOnlyIfAnUnreadableFileCanHaveRules(String name) throws IOException {
    String workflow = write("catalog/w.distric", WORKFLOW);
    Path other = Files.write(folder.resolve("a.json"), new byte[] {'"', (byte) 0xe4, '"'});
    try (OpenFolder editor = new OpenFolder(folder)) {
      assertEquals(Set.of(workflow), editor.rename(workflow, 10, "sale").keySet());
    }

    Files.move(other, folder.resolve(name));

    assertRefused(workflow, "cannot be read");
  }

  @Test
  void shouldRefuseIfAFileIsTooLarge() throws IOException {
    write("r.distric", RULE + " ".repeat((int) FolderFiles.FILE_BYTES_MAX));

    assertRefused(write("w.distric", WORKFLOW), "r.distric' is larger than 4 MB");
  }

  @Test
  void shouldNavigateButNotRenameWithASyntaxError() throws IOException {
    write("r.distric", "rule r { run order { a: ");
    String workflow = write("w.distric", WORKFLOW);

    assertRefused(workflow, "r.distric:1");
    try (OpenFolder editor = new OpenFolder(folder)) {
      assertEquals(2, editor.ask(it -> new NameRequests(it, workflow, 10).references(true)).size());
    }
  }

  private void assertRefused(String uri, String reason) {
    try (OpenFolder editor = new OpenFolder(folder)) {
      String message =
          assertThrows(ResponseErrorException.class, () -> editor.rename(uri, 10, "sale"))
              .getResponseError()
              .getMessage();
      assertTrue(message.contains(reason), message);
    }
  }

  private String write(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(ProjectLayout.parent(file));
    return Files.writeString(file, text).toUri().toString();
  }
}
