package io.distric.worker;

import org.jspecify.annotations.Nullable;

/** A worker cannot go on, for example because the coordinators refuse its key. */
public final class WorkerException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  WorkerException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
