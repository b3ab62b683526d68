package io.distric.dsl.trees;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.dsl.trees.ModelSettings.Source;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The names of the categories of one input in a file of XGBoost, which has them since version 3.1.
 * Texts are one list of bytes, with the offsets at which each begins.
 */
record XgBoostCategories(ModelInputs inputs, int input, JsonPart encoding, JsonPart version) {

  /**
   * Earlier versions count the offsets of texts from pandas in characters, and cut the bytes at the
   * last offset. For other data frames they count bytes, and the file does not say which it was.
   */
  private static final int[] COUNTS_BYTES = {3, 4, 1};

  /** The number of bits of each unsigned type. Binary files store such numbers with a sign. */
  private static final Map<String, Integer> UNSIGNED_BITS = Map.of("10", 8, "12", 16, "14", 32);

  /** Gives the input its names, or notes why they are not certain. */
  void read() {
    List<String> stored = encoding.has("offsets") ? texts() : numbers();
    Source source = inputs.source(input).orElse(null);
    if (source == Source.LIST) {
      if (!stored.isEmpty() && !stored.equals(inputs.listed(input)) && !isCutFromListed()) {
        throw inputs.misfit(input, "lists other names than the file, or in another order");
      }
      inputs.useListed(input);
    } else if (source == Source.FILE && stored.isEmpty()) {
      throw inputs.misfit(input, "says \"file\", but the file has no names; list them");
    } else if (source != Source.CODES && !stored.isEmpty()) {
      doubtTexts();
      inputs.useStored(input, stored);
    } else if (source == null && inputs.categorical.contains(input) && !inputs.names.isEmpty()) {
      // Without names of inputs, the model was trained on an array, whose values are the codes.
      inputs.add(
          new Doubt(
              input,
              true,
              "has categories, but the file lacks their names, so each value is taken as a code",
              ModelInputs.LIST_THEM + "; if the value is the code, write NAME: \"codes\" there"));
    }
  }

  private List<String> numbers() {
    int bits = UNSIGNED_BITS.getOrDefault(encoding.orEmpty("type").text(), Long.SIZE);
    return encoding.orEmpty("values").items().stream()
        .map(it -> Long.toString(Long.parseLong(it.text()) & (-1L >>> (Long.SIZE - bits))))
        .toList();
  }

  private List<String> texts() {
    byte[] bytes = bytes();
    JsonPart offsets = encoding.get("offsets");
    List<String> names = new ArrayList<>();
    for (int i = 1; i < offsets.items().size(); i++) {
      int from = offsets.integerAt(i - 1);
      names.add(new String(bytes, from, offsets.integerAt(i) - from, UTF_8));
    }
    return names;
  }

  private byte[] bytes() {
    JsonPart values = encoding.get("values");
    byte[] bytes = new byte[values.items().size()];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) values.integerAt(i);
    }
    return bytes;
  }

  private void doubtTexts() {
    if (!encoding.has("offsets")) {
      return;
    }
    byte[] bytes = bytes();
    boolean ascii = IntStream.range(0, bytes.length).allMatch(i -> bytes[i] >= 0);
    int[] parts = version.items().stream().mapToInt(JsonPart::integer).toArray();
    boolean early = parts.length > 0 && Arrays.compare(parts, COUNTS_BYTES) < 0;
    // A later version keeps the damage if it loads such a file and saves it again.
    if (!ascii && (early || splitsCharacter(bytes))) {
      inputs.doubt(
          input,
          "has categories with other characters than ASCII, whose names XGBoost before 3.4.1"
              + " does not save correctly",
          ModelInputs.LIST_THEM + "; or train again with a newer XGBoost");
    }
  }

  private boolean splitsCharacter(byte[] bytes) {
    return !Arrays.equals(String.join("", texts()).getBytes(UTF_8), bytes);
  }

  /** Whether the file has the listed names with offsets in characters. */
  private boolean isCutFromListed() {
    List<String> listed = inputs.listed(input);
    JsonPart offsets = encoding.orEmpty("offsets");
    if (offsets.items().size() != listed.size() + 1) {
      return false;
    }
    int end = 0;
    for (int i = 0; i < listed.size(); i++) {
      end += (int) listed.get(i).codePoints().count();
      if (offsets.integerAt(i + 1) != end) {
        return false;
      }
    }
    return Arrays.equals(Arrays.copyOf(String.join("", listed).getBytes(UTF_8), end), bytes());
  }
}
