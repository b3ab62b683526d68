package io.distric.backup.store;

import com.google.crypto.tink.Configuration;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.StreamingAead;
import com.google.crypto.tink.TinkJsonProtoKeysetFormat;
import com.google.crypto.tink.streamingaead.AesGcmHkdfStreamingParameters;
import com.google.crypto.tink.streamingaead.StreamingAeadConfig2026;
import io.distric.dsl.source.TextFiles;
import io.distric.storage.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.util.Locale;

/** The key of a target: a key set of Tink for streaming AEAD. Thread-safe. */
public final class BackupKey {

  private static final Configuration TINK = StreamingAeadConfig2026.get();
  private static final int KEY_BYTES = 32;

  /**
   * The JVM uses the processor's instructions for AES-GCM only after some thousand segments. With
   * larger segments, the first hundreds of megabytes take 15 times as long.
   */
  private static final int SEGMENT_BYTES = 1 << 12;

  private static final int FILE_BYTES_MAX = 1 << 16;

  private final Path file;
  private final int id;
  private final StreamingAead cipher;

  private BackupKey(Path file, KeysetHandle keys) throws GeneralSecurityException {
    this.file = file;
    this.id = keys.getPrimary().getId();
    this.cipher = keys.getPrimitive(TINK, StreamingAead.class);
  }

  /**
   * Writes a new key to a file that only its owner can read.
   *
   * @throws IOException if the file exists or cannot be written; the message is for the operator
   */
  public static BackupKey create(Path file) throws IOException {
    try {
      KeysetHandle keys = generate();
      String text =
          TinkJsonProtoKeysetFormat.serializeKeyset(keys, TINK, InsecureSecretKeyAccess.get());
      Files.createFile(
          file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.writeString(file, text.strip() + "\n");
      DurableFile.force(file);
      return new BackupKey(file, keys);
    } catch (FileAlreadyExistsException exists) {
      throw new IOException(
          "'%s' exists. Backups cannot be read without their key, so choose another name"
              .formatted(file),
          exists);
    } catch (IOException failed) {
      throw new IOException(
          "cannot write the key file '%s' (%s); check that its folder exists and is writable"
              .formatted(file, failed.getClass().getSimpleName()),
          failed);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("each JDK has AES-GCM", e);
    }
  }

  private static KeysetHandle generate() throws GeneralSecurityException {
    return KeysetHandle.generateNew(
        AesGcmHkdfStreamingParameters.builder()
            .setKeySizeBytes(KEY_BYTES)
            .setDerivedAesGcmKeySizeBytes(KEY_BYTES)
            .setHkdfHashType(AesGcmHkdfStreamingParameters.HashType.SHA256)
            .setCiphertextSegmentSizeBytes(SEGMENT_BYTES)
            .build(),
        TINK);
  }

  /**
   * Reads a key file.
   *
   * @throws IOException if it has no key; the message is for the operator
   */
  public static BackupKey read(Path file) throws IOException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(FILE_BYTES_MAX);
    } catch (IOException failed) {
      throw new IOException(
          ("cannot read the key file '%s' (%s). Check its path and its owner. 'distric backup key"
                  + " FILE' creates the key for a new target")
              .formatted(file, failed.getClass().getSimpleName()),
          failed);
    }
    // People keep a copy in a password manager or on paper, where its lines are wrapped.
    String text = TextFiles.decode(bytes, file.toString()).replaceAll("(?U)\\s", "");
    try {
      return new BackupKey(
          file, TinkJsonProtoKeysetFormat.parseKeyset(text, TINK, InsecureSecretKeyAccess.get()));
    } catch (GeneralSecurityException | RuntimeException _) {
      // The cause could quote the key.
      throw new IOException(
          "'%s' is not a key for backups; use the file that 'distric backup key' has written"
              .formatted(file));
    }
  }

  /** Returns a number that tells keys apart, and is no secret. */
  int id() {
    return id;
  }

  /** Returns the id as messages show it. */
  public String idText() {
    return idText(id);
  }

  static String idText(int id) {
    return String.format(Locale.ROOT, "%08x", id);
  }

  Path file() {
    return file;
  }

  /** Encrypts an object so that it can only be decrypted under the same name. */
  OutputStream encrypting(OutputStream out, String name) throws IOException {
    try {
      return cipher.newEncryptingStream(out, name.getBytes(StandardCharsets.UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("each JDK has AES-GCM", e);
    }
  }

  InputStream decrypting(InputStream in, String name) throws IOException {
    try {
      return cipher.newDecryptingStream(in, name.getBytes(StandardCharsets.UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
  }
}
