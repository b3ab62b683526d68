package io.distric.backup;

import io.distric.access.Sha256;
import java.io.IOException;
import java.util.HexFormat;

/**
 * A piece of a journal file is damaged, and the operator has allowed to leave it out. The stream
 * that throws this goes on with the next piece.
 */
public final class LostPieceException extends IOException {
  private static final long serialVersionUID = 1L;

  private final String hash;

  /**
   * Creates the exception.
   *
   * @param hash SHA-256 of the piece
   */
  public LostPieceException(String hash, IOException cause) {
    super(cause.getMessage(), cause);
    this.hash = hash;
  }

  /** Returns whether the piece had this content. */
  boolean had(byte[] content) {
    return HexFormat.of().formatHex(Sha256.digest().digest(content)).equals(hash);
  }
}
