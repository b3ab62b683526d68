package io.distric.client;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An argument or setting cannot be used. The client has sent nothing. */
public final class InvalidRequestException extends DistricException {

  private static final long serialVersionUID = 1L;

  InvalidRequestException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  @Override
  public Optional<String> code() {
    return Optional.of("DC-7001");
  }
}
