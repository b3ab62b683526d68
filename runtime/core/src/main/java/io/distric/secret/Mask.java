package io.distric.secret;

import io.distric.dsl.expand.SecretCalls;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/** Replaces the values of some secrets by {@code ***}, also if they are encoded. Immutable. */
public final class Mask {

  /** Hides nothing. */
  public static final Mask NONE = new Mask(List.of());

  private final List<SecretForms> secrets;

  Mask(List<SecretForms> secrets) {
    this.secrets = List.copyOf(secrets);
  }

  /** Returns a mask that also hides a value, and tells {@link UsedSecrets} about it. */
  public Mask with(String value) {
    if (value.isEmpty()) {
      return this;
    }
    SecretForms forms = UsedSecrets.add(value);
    return new Mask(Stream.concat(secrets.stream(), Stream.of(forms)).distinct().toList());
  }

  /** Whether the mask hides nothing. */
  public boolean isEmpty() {
    return secrets.isEmpty();
  }

  /** Hides whole values. For data, which can share a part with a secret, such as a host name. */
  public String inData(String text) {
    BitSet found = new BitSet();
    secrets.forEach(secret -> secret.findWhole(text, found));
    return replace(text, found);
  }

  /** Also hides long parts of values. For messages, which often quote only a part of a text. */
  public String inMessage(String text) {
    return replace(text, wholesAndParts(text));
  }

  /** Also hides each line of a value. For the output of a task, which is divided into lines. */
  public String inLines(String text) {
    BitSet found = wholesAndParts(text);
    secrets.forEach(secret -> secret.findShortLines(text, found));
    return replace(text, found);
  }

  private BitSet wholesAndParts(String text) {
    BitSet found = new BitSet();
    for (SecretForms secret : secrets) {
      secret.findWhole(text, found);
      secret.findParts(text, found);
    }
    return found;
  }

  private static String replace(String text, BitSet found) {
    if (found.isEmpty()) {
      return text;
    }
    StringBuilder hidden = new StringBuilder();
    int end = 0;
    for (int start = found.nextSetBit(0); start >= 0; start = found.nextSetBit(end)) {
      hidden.append(text, end, start).append(SecretCalls.HIDDEN);
      end = found.nextClearBit(start);
    }
    return hidden.append(text, end, text.length()).toString();
  }
}
