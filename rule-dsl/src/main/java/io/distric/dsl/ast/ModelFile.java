package io.distric.dsl.ast;

import io.distric.dsl.trees.ModelException;
import io.distric.dsl.trees.TreeModel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The content of the file of a {@link TrainedModel}, as catalogs store it: compressed with gzip, in
 * Base64. Its trees are read when they are first needed. Any thread.
 */
public final class ModelFile {

  /** Maximum size of the file before it is compressed. */
  public static final int BYTES_MAX = 64 << 20;

  /** Readers of YAML are slow with very long texts. */
  private static final int PIECE_CHARS = 960;

  private final String packed;
  private volatile @Nullable Reading reading;

  private record Reading(Optional<TreeModel> trees, String problem) {}

  private ModelFile(String packed) {
    this.packed = packed;
  }

  /** Takes the text that a library has saved. */
  public static ModelFile ofText(String text) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("internal error: cannot write to memory", e);
    }
    return new ModelFile(Base64.getEncoder().encodeToString(bytes.toByteArray()));
  }

  /** Takes the result of {@link #pieces}. */
  public static ModelFile ofPieces(List<String> pieces) {
    return new ModelFile(String.join("", pieces));
  }

  /** Returns the stored form, as short texts. */
  public List<String> pieces() {
    List<String> pieces = new ArrayList<>();
    for (int at = 0; at < packed.length(); at += PIECE_CHARS) {
      pieces.add(packed.substring(at, Math.min(packed.length(), at + PIECE_CHARS)));
    }
    return pieces;
  }

  /** Empty if the file has a {@link #problem}. */
  public Optional<TreeModel> trees() {
    return reading().trees();
  }

  /** Says why the file cannot be used; empty if it can. */
  public String problem() {
    return reading().problem();
  }

  /** Names the content for people, by the beginning of the file's SHA-256. */
  public String fingerprint() {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(unpacked());
      return "sha256 " + HexFormat.of().formatHex(hash, 0, 8);
    } catch (IOException e) {
      return "damaged";
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("internal error: each Java has SHA-256", e);
    }
  }

  private Reading reading() {
    Reading known = reading;
    if (known == null) {
      known = read();
      reading = known;
    }
    return known;
  }

  private Reading read() {
    try {
      byte[] bytes = unpacked();
      return bytes.length > BYTES_MAX
          ? new Reading(Optional.empty(), "it has more than " + BYTES_MAX + " bytes")
          : new Reading(Optional.of(TreeModel.read(new String(bytes, StandardCharsets.UTF_8))), "");
    } catch (IOException e) {
      return new Reading(Optional.empty(), "its copy in 'content' is damaged");
    } catch (ModelException e) {
      return new Reading(Optional.empty(), String.valueOf(e.getMessage()));
    }
  }

  private byte[] unpacked() throws IOException {
    byte[] base64 = packed.getBytes(StandardCharsets.UTF_8);
    try (InputStream in =
        new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(base64)))) {
      return in.readNBytes(BYTES_MAX + 1);
    } catch (IllegalArgumentException e) {
      throw new IOException("not Base64", e);
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ModelFile file && packed.equals(file.packed);
  }

  @Override
  public int hashCode() {
    return packed.hashCode();
  }

  @Override
  public String toString() {
    return fingerprint();
  }
}
