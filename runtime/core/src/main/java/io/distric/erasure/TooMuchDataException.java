package io.distric.erasure;

import java.io.IOException;

/** A selector finds more data than one erasure can hide. Another search would fail too. */
public final class TooMuchDataException extends IOException {

  private static final long serialVersionUID = 1L;

  /** Creates the exception for a maximum number of instances and messages. */
  public TooMuchDataException(int max) {
    super(
        "the selector finds more than %d instances and messages, the maximum of one erasure;"
                .formatted(max)
            + " use a narrower selector, or a shorter retention");
  }
}
