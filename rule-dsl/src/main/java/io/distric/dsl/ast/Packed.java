package io.distric.dsl.ast;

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
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** The bytes of a file as catalogs store them: compressed with gzip, in Base64. */
record Packed(String text) {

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

  /** Returns the bytes; of a file that is too large, one more than {@link ModelFile#BYTES_MAX}. */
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
