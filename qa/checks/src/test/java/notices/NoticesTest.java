package notices;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NoticesTest {

  private static final Path TOP = Path.of("../..");

  @TempDir Path repository;
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          com.example | MIT        | LICENSE          | has no <library>; its POM declares [MIT]
          io.vertx    | SSPL-1.0   | LICENSE          | declares [SSPL-1.0] instead of Apache-2.0
          io.vertx    | ''         | LICENSE          | declares [] instead of Apache-2.0
          io.vertx    | Apache-2.0 | a/shaded/B.class | has native or relocated code, but no <inside> names it
          io.vertx    | Apache-2.0 | liba.so          | has native or relocated code, but no <inside> names it
          org.slf4j   | MIT        | License.class    | has no licence file, so its <library> needs a <copyright>
          """)
  void shouldRefuseJarWithUnknownTerms(String group, String licence, String entry, String problem)
      throws IOException {
    // given
    Path jar = jar(group, "a", licence, entry);

    // when
    List<String> problems = new Notices(TOP, List.of(jar)).writeForJar(folder);

    // then
    assertEquals(List.of("'" + group + ":a' " + problem), problems);
    assertFalse(Files.exists(folder.resolve(Notices.FILE)));
  }

  @Test
  void shouldRefuseVersionWhoseContentIsUnknown() throws IOException {
    // given
    Path jar = jar("com.hazelcast", "hazelcast", "Apache-2.0", "LICENSE");

    // when
    List<String> problems = new Notices(TOP, List.of(jar)).writeForJar(folder);

    // then
    assertEquals(
        List.of(
            "'com.hazelcast:hazelcast' has the version 1, which its <content> does not describe"),
        problems);
  }

  @Test
  void shouldRefuseLicenceWithoutText() throws IOException {
    // given
    Files.writeString(
        folder.resolve("libraries.xml"), "<libraries><library name='A' licence='X'/></libraries>");

    // when
    List<String> problems = LibraryTable.read(folder).problems();

    // then
    assertEquals(List.of("'A' has the unknown licence 'X'"), problems);
  }

  @Test
  void shouldRefuseJarThatIsNoDependency() throws IOException {
    // given
    Path jar = Files.createFile(folder.resolve("other.jar"));

    // when
    List<String> problems = new Notices(TOP, List.of()).writeForPackage(folder);

    // then
    assertEquals(List.of("'" + jar + "' is no dependency, so its licence is unknown"), problems);
  }

  @Test
  void shouldListOnlyTheContentOfThePackage() throws IOException {
    // given
    Path packed = jar("org.rocksdb", "rocksdbjni", "Apache License 2.0", "META-INF/NOTICE");
    Path other = jar("io.vertx", "a", "Apache-2.0", "LICENSE");
    Files.copy(packed, Files.createDirectory(folder.resolve("lib")).resolve(packed.getFileName()));

    // when
    List<String> problems = new Notices(TOP, List.of(packed, other)).writeForPackage(folder);

    // then
    assertEquals(List.of(), problems);
    String text = Files.readString(folder.resolve(Notices.FILE));
    assertTrue(text.contains("Jar: org.rocksdb:rocksdbjni:1\n"), text);
    assertTrue(text.contains("NOTICE of org.rocksdb:rocksdbjni\n\n© Example\nTerms\n"), text);
    assertTrue(text.contains("== LZ4 and xxHash (BSD-2-Clause)\n\nCopyright"), text);
    assertTrue(text.contains("Redistribution and use in source and binary forms"), text);
    assertFalse(text.contains("io.vertx"), text);
    assertEquals(-1, Files.mismatch(TOP.resolve("LICENSE"), folder.resolve("LICENSE")));
  }

  @Test
  void shouldWriteEachTextOnceForAnyOrderOfJars() throws IOException {
    // given
    List<Path> jars =
        List.of(jar("org.slf4j", "a", "MIT", "LICENSE"), jar("org.slf4j", "b", "MIT", "LICENSE"));
    new Notices(TOP, jars).writeForJar(folder);
    String first = Files.readString(folder.resolve(Notices.FILE));

    // when
    new Notices(TOP, jars.reversed()).writeForJar(folder);

    // then
    assertEquals(first, Files.readString(folder.resolve(Notices.FILE)));
    assertEquals(1, first.lines().filter("© Example"::equals).count());
  }

  @Test
  void shouldListALibraryOnceIfItHasAJarForEachProcessor() throws IOException {
    // given
    Path jar = jar("io.netty", "netty-transport-native-epoll", "Apache-2.0", "liba.so");
    Path forArm = Files.copy(jar, jar.resolveSibling("epoll-1-linux-aarch_64.jar"));
    new Notices(TOP, List.of(jar)).writeForJar(folder);
    String ofOne = Files.readString(folder.resolve(Notices.FILE));

    // when
    List<String> problems = new Notices(TOP, List.of(jar, forArm)).writeForJar(folder);

    // then
    assertEquals(List.of(), problems);
    assertEquals(ofOne, Files.readString(folder.resolve(Notices.FILE)));
  }

  /** Creates a jar with one entry. It inherits its group and its licence. */
  private Path jar(String group, String artifact, String licence, String entry) throws IOException {
    Files.writeString(
        file(group, "parent", ".pom"),
        "<project><licenses><license><name>" + licence + "</name></license></licenses></project>");
    Files.writeString(
        file(group, artifact, ".pom"),
        """
        <project><parent>
          <groupId>%s</groupId><artifactId>parent</artifactId><version>1</version>
        </parent></project>
        """
            .formatted(group));
    Path jar = file(group, artifact, ".jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      zip.putNextEntry(new ZipEntry(entry));
      zip.write("© Example\r\nTerms\r\n".getBytes(ISO_8859_1));
    }
    return jar;
  }

  private Path file(String group, String artifact, String ending) throws IOException {
    return Files.createDirectories(repository.resolve(group.replace('.', '/'), artifact, "1"))
        .resolve(artifact + "-1" + ending);
  }
}
