package io.distric.backup;

import io.distric.access.Sha256;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads backups, and checks that they are complete. The backup of a cluster contains a backup of
 * each of its namespaces as one file.
 */
public final class BackupFile {

  static final String LOGS = "logs/";
  static final String JOURNALS = "journal/tasks-";
  static final String NAMESPACES = "namespaces/";
  static final String NESTED = ".zip";

  private BackupFile() {}

  /** Receives the files of a backup, in their order. */
  interface Reader {
    /**
     * Reads the content of a file, or a part of it.
     *
     * @param info describes the innermost backup that has the file
     */
    void file(BackupInfo info, String name, Instant changed, InputStream content)
        throws IOException;
  }

  /**
   * Reads a whole backup and compares its checksums.
   *
   * @throws IOException if the file is damaged or incomplete, or is no backup; the message is for
   *     the operator
   */
  public static BackupInfo verify(Path file) throws IOException {
    return read(file, (info, name, changed, content) -> {});
  }

  /**
   * Does the same as {@link #verify}, and passes all files on. They are only valid if this method
   * returns.
   */
  static BackupInfo read(Path file, Reader reader) throws IOException {
    return read(Files.newInputStream(file), file, reader);
  }

  private static BackupInfo read(InputStream in, Path file, Reader reader) throws IOException {
    StringBuilder found = new StringBuilder();
    Map<String, String> namespaces = new TreeMap<>();
    BackupInfo info = null;
    try (ZipInputStream zip = new ZipInputStream(new BufferedInputStream(in, 1 << 18))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.getName().equals(BackupWriter.CHECKSUMS)) {
          String expected = new String(zip.readAllBytes(), StandardCharsets.UTF_8);
          if (info == null || !expected.contentEquals(found)) {
            throw damaged(file, "the checksums differ", null);
          }
          if (!namespaces.equals(info.namespaces())) {
            throw damaged(
                file,
                "it should have the namespaces %s, but has %s"
                    .formatted(info.namespaces(), namespaces),
                null);
          }
          return info;
        }
        MessageDigest digest = Sha256.digest();
        DigestInputStream content = new DigestInputStream(zip, digest);
        if (info == null) {
          info = first(entry, content, file);
        } else if (entry.getName().startsWith(NAMESPACES) && !info.namespaces().isEmpty()) {
          BackupInfo nested = read(leftOpen(content), file, ofNamespace(info, file, reader));
          namespaces.put(nested.namespace(), nested.cluster());
        } else {
          reader.file(info, entry.getName(), entry.getLastModifiedTime().toInstant(), content);
        }
        // The checksum also covers the bytes that the reader has not read.
        content.transferTo(OutputStream.nullOutputStream());
        found.append(HexFormat.of().formatHex(digest.digest())).append("  ");
        found.append(entry.getName()).append('\n');
      }
    } catch (ZipException | EOFException | IllegalArgumentException broken) {
      throw damaged(file, String.valueOf(broken.getMessage()), broken);
    }
    throw damaged(file, info == null ? "the file has another format" : "its end is missing", null);
  }

  private static InputStream leftOpen(InputStream in) {
    return new FilterInputStream(in) {
      @Override
      public void close() {
        // The outer backup continues.
      }
    };
  }

  /** Keeps a reader from taking the files of a nested backup for those of another one. */
  private static Reader ofNamespace(BackupInfo outer, Path file, Reader reader) {
    return (info, name, changed, content) -> {
      if (!info.cluster().equals(outer.namespaces().get(info.namespace()))) {
        throw damaged(file, "it has a namespace that its description lacks", null);
      }
      reader.file(info, name, changed, content);
    };
  }

  private static BackupInfo first(ZipEntry entry, InputStream content, Path file)
      throws IOException {
    if (!entry.getName().equals(BackupInfo.FILE)) {
      throw damaged(file, "the file has another format", null);
    }
    return BackupInfo.read(content);
  }

  private static IOException damaged(Path file, String why, @Nullable Exception cause) {
    return new IOException(
        "'%s' is not a complete backup: %s. Use another backup".formatted(file, why), cause);
  }
}
