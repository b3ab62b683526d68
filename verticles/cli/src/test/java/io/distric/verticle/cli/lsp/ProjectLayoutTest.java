package io.distric.verticle.cli.lsp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In the layouts, a bar separates projects. Each file declares a constant with its own name. */
final class ProjectLayoutTest {

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a rules/b tests/c workflows/deep/d",
        "catalog/a catalog/x/rules/b catalog/y/rules/c tests/d",
        "x/catalog/a x/tests/b | y/catalog/c y/tests/d",
        "outlet/a | shop/a",
        "x/a | y/b",
        "loose | outlet/a | shop/a",
        "loose | x/rules/a",
        "a billing/b billing/old/c",
        "rules/a shared/b | backup/a",
        "rules/a tests/a",
        "catalog/a tests/b | tests/x/catalog/c",
        "rules/a rules/build/b | x/rules/c x/tests/d"
      })
  void shouldDivideAFolderIntoProjects(String layout) throws IOException {
    write(layout);
    try (OpenFolder editor = new OpenFolder(folder)) {
      assertEquals(layout, projects(editor));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"tests/work", "catalog/work", ".hidden", "build"})
  void shouldIgnoreTheNamesAboveTheProjects(String top) throws IOException {
    String layout = top + "/x/a | " + top + "/y/b";
    write(layout);
    try (OpenFolder editor = new OpenFolder(folder.resolve(top))) {
      assertEquals(layout, projects(editor));
    }
  }

  @Test
  void shouldFindTheWholeProjectOfAnOpenPartOrFile() throws IOException {
    write("catalog/a tests/b other/c");
    try (OpenFolder part = new OpenFolder(folder.resolve("tests"));
        OpenFolder file = new OpenFolder()) {
      file.change(it -> it.open(folder.toUri() + "tests/b.distric", ""));

      assertEquals("catalog/a tests/b", projects(part));
      assertEquals("catalog/a tests/b", projects(file));
    }
  }

  @Test
  void shouldNotLookBeyondARepository() throws IOException {
    write("rules/a rules/.git/x workflows/b");
    try (OpenFolder editor = new OpenFolder(folder.resolve("rules"))) {
      assertEquals("rules/a", projects(editor));
    }
  }

  @Test
  void shouldSkipOtherFilesAlsoWhenTheyChange() throws IOException {
    write("a .b ~c node_modules/x/d target/e");
    Files.writeString(folder.resolve("f.yaml"), "jobs: {}");
    Files.writeString(folder.resolve("g.yaml"), "\uFEFFrules: []");
    Files.write(folder.resolve("h.yaml"), new byte[] {(byte) 0xff, (byte) 0xfe});
    try (OpenFolder editor = new OpenFolder(folder)) {
      editor.change(it -> it.fileChanged(folder.toUri() + "target/e.distric"));

      assertEquals("a g.yaml", projects(editor));
    }
  }

  @Test
  void shouldFollowAMovedFolder() throws IOException {
    write("x/rules/a");
    try (OpenFolder editor = new OpenFolder(folder)) {
      assertEquals("x/rules/a", projects(editor));
      Files.move(folder.resolve("x"), folder.resolve("y"));

      editor.change(it -> List.of("x", "y").forEach(name -> it.fileChanged(folder.toUri() + name)));

      assertEquals("y/rules/a", projects(editor));
    }
  }

  @Test
  void shouldCountAFileOnceIfTheEditorEscapesItsName() throws IOException {
    write("x@y/a x@y/b");
    try (OpenFolder editor = new OpenFolder(folder)) {
      editor.change(it -> it.open(folder.toUri() + "x%40y/a.distric", ""));

      assertEquals("x%40y/a x@y/b", projects(editor));
    }
  }

  private void write(String layout) throws IOException {
    for (String name : layout.split("[ |]+", -1)) {
      Path file = folder.resolve(name + ".distric");
      Files.createDirectories(ProjectLayout.parent(file));
      Files.writeString(file, "const " + Path.of(name).getFileName() + " = 1");
    }
  }

  private String projects(OpenFolder editor) {
    return editor.ask(OpenDocuments::projects).stream()
        .map(project -> String.join(" ", project.files()))
        .collect(Collectors.joining(" | "))
        .replace(folder.toUri().toString(), "")
        .replace(".distric", "");
  }
}
