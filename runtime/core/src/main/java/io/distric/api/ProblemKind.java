package io.distric.api;

import java.util.List;

/** A kind of problem, see {@link ProblemCode}. Creates the problems of this kind. */
interface ProblemKind {

  /** Returns the code, such as {@code DC-1001}. */
  String code();

  /** Returns the HTTP status. */
  int status();

  /** Returns a short description. */
  String title();

  /** Creates a problem. */
  default Problem problem(String detail) {
    return Problem.of(status(), code(), title(), detail);
  }

  /** Creates a problem with a position in the input. */
  default Problem at(String detail, String pointer) {
    return new Problem(status(), code(), title(), detail, pointer, 0, false, List.of());
  }

  /** Creates a problem that can be solved by repeating the request after some seconds. */
  default Problem retry(String detail, int seconds) {
    return new Problem(status(), code(), title(), detail, "", seconds, false, List.of());
  }

  /** Creates a problem for a request that may have been accepted. */
  default Problem unknown(String detail, int seconds) {
    return new Problem(status(), code(), title(), detail, "", seconds, true, List.of());
  }
}
