package io.distric.dsl.text;

/** The position of a value in a text. */
public enum Place {
  /** The beginning of a URL. */
  START,
  /** In a URL, before the end of its host. */
  HOST,
  PATH,
  /** The name of a parameter in the query or the fragment of a URL. */
  NAME,
  /** The value of a parameter in a URL or a header. */
  PARAMETER,
  /** Between quotes, in JSON or in a header. */
  QUOTED,
  /** In a tag, a script or a style, where escaping is not enough. */
  CODE,
  CDATA,
  /** Any other position. */
  TEXT;

  public boolean isInUrl() {
    return this == START || this == HOST || this == PATH || this == NAME || this == PARAMETER;
  }
}
