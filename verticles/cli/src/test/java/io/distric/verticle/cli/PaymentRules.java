package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Rules that use event time, {@code uncount}, searched tables and a model together. */
public final class PaymentRules {

  private static final String RULES =
"""
schema Payment match type == "payment" { type: string, card: string, ip: string, amount: decimal, at: timestamp }
window daily { on Payment  key card  over day  time at  late 1h  sum spent: amount }
window usual { on Payment  key card  over 90d  time at  late 1h  avg mean: amount  stddev spread: amount }
table issuers key prefix by prefix live
table hosting key network by network live
model fraud from "fraud.json" { amount: amount, spent: daily.spent, unusual: (amount - usual.mean) / usual.spread, abroad: issuers[card].country != "DE" }

rule limit { on Payment  priority 2  when daily.spent > 1000  reply { decision: "deny" }  uncount daily  stop }
rule risky { on Payment  priority 1  when fraud.probability > 0.8 or hosting[ip] is present  reply { decision: "review" }  stop }
rule allow { on Payment  reply { decision: "allow" } }
""";

  /** The probability is 0.88 for an unusual amount with a foreign card, and else 0.12. */
  private static final String MODEL =
      """
      {"learner": {"attributes": {},
        "feature_names": ["amount", "spent", "unusual", "abroad"],
        "feature_types": ["float", "float", "float", "float"],
        "learner_model_param": {"base_score": "5E-1", "num_class": "0", "num_feature": "4"},
        "objective": {"name": "binary:logistic"},
        "gradient_booster": {"name": "gbtree", "model": {"gbtree_model_param": {}, "trees": [
          {"left_children": [1, -1, 3, -1, -1], "right_children": [2, -1, 4, -1, -1],
           "split_indices": [3, 0, 2, 0, 0], "split_conditions": [0.5, -2, 1.1, -2, 2],
           "default_left": [1, 0, 1, 0, 0]}]}}}}
      """;

  private PaymentRules() {}

  /**
   * Writes the rules and their model into a folder, and returns the rule file.
   *
   * @param form {@code distric}, {@code yaml} or {@code json}
   */
  public static Path write(Path folder, String form) throws IOException {
    Files.writeString(folder.resolve("fraud.json"), MODEL);
    Path written = Files.writeString(folder.resolve("payments.distric"), RULES);
    if (form.equals("distric")) {
      return written;
    }
    Console console = new Console();
    assertEquals(0, console.run("convert --to " + form + " " + written), console::err);
    Files.delete(written);
    return Files.writeString(folder.resolve("payments." + form), console.out());
  }
}
