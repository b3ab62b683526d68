package io.distric.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.config.UnreadableFile;
import io.distric.task.api.SecretStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** The folder {@code secrets.dir}, with one file for each secret. Thread-safe. */
record SecretFolder(Path dir) implements SecretStore {

  @Override
  public Optional<String> read(String name) throws IOException {
    Path file = dir.resolve(name);
    if (Files.isDirectory(file)) {
      // It has the secrets of the namespace with this name.
      return Optional.empty();
    }
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(Secrets.BYTES_MAX + 1);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (AccessDeniedException e) {
      throw new IOException(
          "the node has no permission to read the file "
              + file
              + ": "
              + UnreadableFile.ownership(e),
          e);
    }
    if (bytes.length > Secrets.BYTES_MAX) {
      throw new IOException("the file " + file + " has more than " + Secrets.BYTES_MAX + " bytes");
    }
    try {
      String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return Optional.of(text.replaceFirst("\r?\n\\z", ""));
    } catch (CharacterCodingException e) {
      throw new IOException("the file " + file + " is not UTF-8; encode bytes in Base64", e);
    }
  }
}
