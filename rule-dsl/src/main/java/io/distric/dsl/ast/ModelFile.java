package io.distric.dsl.ast;

import io.distric.dsl.trees.ModelException;
import io.distric.dsl.trees.ModelSettings;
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
import java.util.Objects;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The content of the file of a {@link TrainedModel}, as catalogs store it: compressed with gzip, in
 * Base64. It also has the settings that say how to read it, and the scores that verify it. Its
 * trees are read when they are first needed. Any thread.
 */
public final class ModelFile {

  /** Maximum size of the file before it is compressed. */
  public static final int BYTES_MAX = 64 << 20;

  private final Packed packed;
  private final ModelSettings settings;
  private final Packed scores;
  private volatile @Nullable Reading reading;

  private record Reading(Optional<TreeModel> trees, String problem) {}

  private ModelFile(Packed packed, ModelSettings settings, Packed scores) {
    this.packed = packed;
    this.settings = settings;
    this.scores = scores;
  }

  /** Takes the text that a library has saved. */
  public static ModelFile ofText(String text) {
    return ofPieces(List.of()).withBytes(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Takes the result of {@link #pieces}. */
  public static ModelFile ofPieces(List<String> pieces) {
    return new ModelFile(Packed.ofPieces(pieces), ModelSettings.NONE, Packed.NONE);
  }

  /**
   * Takes the parts of a declaration. Returns nothing if it has none of them.
   *
   * @param pieces the result of {@link #pieces}
   * @param scorePieces the result of {@link #scorePieces}
   */
  public static Optional<ModelFile> of(
      List<String> pieces, ModelSettings settings, List<String> scorePieces) {
    return pieces.isEmpty() && settings.equals(ModelSettings.NONE)
        ? Optional.empty()
        : Optional.of(
            new ModelFile(Packed.ofPieces(pieces), settings, Packed.ofPieces(scorePieces)));
  }

  /** Returns a copy with the bytes that a library has saved. */
  public ModelFile withBytes(byte[] bytes) {
    return new ModelFile(Packed.of(bytes), settings, scores);
  }

  /** Returns a copy with the text of the file that {@code verify} names. */
  public ModelFile withScores(String csv) {
    return new ModelFile(packed, settings, Packed.of(csv.getBytes(StandardCharsets.UTF_8)));
  }

  /** Returns a copy that reads the same bytes with other settings. */
  public ModelFile withSettings(ModelSettings other) {
    return new ModelFile(packed, other, scores);
  }

  /** Whether the bytes of the model are there. If not, this has only settings. */
  public boolean isRead() {
    return !packed.equals(Packed.NONE);
  }

  /** Whether the text of the file that {@code verify} names is there. */
  public boolean hasScores() {
    return !scores.equals(Packed.NONE);
  }

  /** Returns the settings of the declaration. */
  public ModelSettings settings() {
    return settings;
  }

  /** Returns the stored form, as short texts. */
  public List<String> pieces() {
    return packed.pieces();
  }

  /** Returns the stored form of the scores, as short texts. */
  public List<String> scorePieces() {
    return scores.pieces();
  }

  /**
   * Returns the text of the file that {@code verify} names.
   *
   * @throws IOException if it is missing, damaged or too large; the message says which
   */
  public String scores() throws IOException {
    if (!hasScores()) {
      throw new IOException("it was not found");
    }
    return new String(bytes(scores, "verify_content"), StandardCharsets.UTF_8);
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
    return packed.fingerprint();
  }

  /** Names the scores in the same way. */
  public String scoreFingerprint() {
    return scores.fingerprint();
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
      return new Reading(Optional.of(TreeModel.read(bytes(packed, "content"), settings)), "");
    } catch (IOException | ModelException e) {
      return new Reading(Optional.empty(), String.valueOf(e.getMessage()));
    }
  }

  private static byte[] bytes(Packed file, String key) throws IOException {
    byte[] bytes;
    try {
      bytes = file.unpacked();
    } catch (IOException e) {
      throw new IOException("its copy in '" + key + "' is damaged", e);
    }
    if (bytes.length > BYTES_MAX) {
      throw new IOException("it has more than " + BYTES_MAX + " bytes");
    }
    return bytes;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ModelFile file
        && packed.equals(file.packed)
        && settings.equals(file.settings)
        && scores.equals(file.scores);
  }

  @Override
  public int hashCode() {
    return Objects.hash(packed, settings, scores);
  }

  @Override
  public String toString() {
    return fingerprint();
  }

  /** The bytes of a file as catalogs store them: compressed with gzip, in Base64. */
  private record Packed(String text) {

    /** A file that has not been read. */
    static final Packed NONE = new Packed("");

    /** Readers of YAML are slow with very long texts. */
    private static final int PIECE_CHARS = 960;

    static Packed of(byte[] content) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      try (OutputStream out = new GZIPOutputStream(bytes)) {
        out.write(content);
      } catch (IOException e) {
        throw new UncheckedIOException("internal error: cannot write to memory", e);
      }
      return new Packed(Base64.getEncoder().encodeToString(bytes.toByteArray()));
    }

    static Packed ofPieces(List<String> pieces) {
      return new Packed(String.join("", pieces));
    }

    List<String> pieces() {
      List<String> pieces = new ArrayList<>();
      for (int at = 0; at < text.length(); at += PIECE_CHARS) {
        pieces.add(text.substring(at, Math.min(text.length(), at + PIECE_CHARS)));
      }
      return pieces;
    }

    /**
     * Returns the bytes; of a file that is too large, one more than {@link ModelFile#BYTES_MAX}.
     */
    byte[] unpacked() throws IOException {
      byte[] base64 = text.getBytes(StandardCharsets.UTF_8);
      try (InputStream in =
          new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(base64)))) {
        return in.readNBytes(ModelFile.BYTES_MAX + 1);
      } catch (IllegalArgumentException e) {
        throw new IOException("not Base64", e);
      }
    }

    String fingerprint() {
      try {
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(unpacked());
        return "sha256 " + HexFormat.of().formatHex(hash, 0, 8);
      } catch (IOException e) {
        return "damaged";
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException("internal error: each Java has SHA-256", e);
      }
    }
  }
}
