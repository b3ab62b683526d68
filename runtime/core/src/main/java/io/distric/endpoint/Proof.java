package io.distric.endpoint;

/** The part of a request which shows that its sender knows a secret. */
public interface Proof {

  /** Returns whether it was made with a key, for a body in the first bytes of an array. */
  boolean matches(byte[] key, byte[] body, int length);

  /** Returns the refusal of a request that matches no key. */
  EndpointRefusal mismatch(int bodyBytes);
}
