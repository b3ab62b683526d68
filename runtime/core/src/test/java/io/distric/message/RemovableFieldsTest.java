package io.distric.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Model;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.workflow.TestWorld;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class RemovableFieldsTest {

  private static final String RULES =
      """
      schema Payment match type == "payment" { amount: any }
      schema Parcel match type == "parcel" { amount: any }
      window spent { on Payment  key user  over 1h  sum total: amount }
      rule strip { on Payment  when user == "c-7"  remove cvv }
      rule watch { on Payment  when now() > due  remove iban }
      rule round { on Parcel  set amount = 0 }
      """;
  private static final String PAYMENT = "{'amount':1,'cvv':'123','iban':'DE1'}";

  @Test
  void shouldRecognizeARepetitionThatOtherRulesMatch() {
    for (boolean lost : new boolean[] {true, false}) {
      // given
      FirstCopy first = new FirstCopy(hash(RULES, PAYMENT, lost, null), 1);

      // when, then
      assertEquals(first.bodyHash(), hash(RULES, PAYMENT, !lost, first));
      assertNotEquals(first.bodyHash(), hash(RULES, PAYMENT.replace(":1", ":2"), !lost, first));
    }
  }

  @Test
  void shouldNoticeAnotherMessageUntilTheRemovableFieldsChange() {
    // given
    FirstCopy first = new FirstCopy(hash(RULES, PAYMENT, true, null), 1);

    // when
    long refund = hash(RULES + "rule other { emit \"seen\" }", "{'amount':-1}", false, first);
    long repeated = hash(RULES.replace("remove cvv", "remove pin"), PAYMENT, true, first);

    // then
    assertNotEquals(first.bodyHash(), refund);
    assertFalse(first.isFromOtherRules(refund, 2));
    assertTrue(first.isFromOtherRules(repeated, 2));
  }

  @Test
  void shouldLetWindowsCompareTheValuesThatTheyStore() {
    // given
    Model model = model(RULES);

    // when
    OmittedFields omitted = new RemovableFields(model).notStoredByWindows(model);

    // then
    assertEquals(hash(PAYMENT, omitted), hash(PAYMENT.replace("123", "124"), omitted));
    assertNotEquals(hash(PAYMENT, omitted), hash(PAYMENT.replace(":1", ":9000"), omitted));
  }

  @Test
  void shouldLetWindowsCompareOnlyWhatTheyReadOfARemovedObject() {
    // given
    String rules =
        """
        schema Payment match type == "payment" { user: any }
        window spent { on Payment  key pay.card.number  over 1h  sum total: pay.amount }
        rule strip { on Payment  remove pay }
        """;
    String body = "{'pay': { 'amount' : 1, 'card':{'number':'N4','cvv':'C9'},'to':{}},'user':'u'}";
    Model other = model(rules.replace("pay.amount", "pay.fee"));

    // when
    OmittedFields omitted = new RemovableFields(model(rules)).notStoredByWindows(model(rules));

    // then
    assertEquals(hash(body, omitted), hash(body.replace("C9", "C8"), omitted));
    assertEquals(hash(body, omitted), hash(body.replace(",'to':{}", ""), omitted));
    for (String read : new String[] {"1", "N4", "'u'"}) {
      assertNotEquals(
          hash(body, omitted), hash(body.replace(read, read.replaceAll("\\w", "2")), omitted));
    }
    assertNotEquals(
        omitted.fingerprint(), new RemovableFields(other).notStoredByWindows(other).fingerprint());
  }

  @Test
  void shouldGiveAComparableHashOnlyIfTheFirstCopyIsKnown() {
    for (boolean lost : new boolean[] {true, false}) {
      // given
      FirstCopy first = new FirstCopy(hash(RULES, PAYMENT, lost, null), 1);

      // when, then
      assertTrue(first.wasUnknownFor(hash(RULES, PAYMENT, !lost, null), 1));
      assertFalse(first.wasUnknownFor(hash(RULES, PAYMENT.replace(":1", ":2"), !lost, first), 1));
    }
    assertTrue(PartialHash.isPartial(hash(RULES, PAYMENT, true, new FirstCopy(0, 1))));
  }

  private static long hash(String rules, String body, boolean lost, @Nullable FirstCopy first) {
    return new RemovableFields(model(rules)).hash(it -> hash(body, it), "Payment", lost, first);
  }

  private static long hash(String body, @Nullable OmittedFields omitted) {
    byte[] json = TestWorld.json(body);
    return new JsonHash().of(json, 0, json.length, omitted);
  }

  private static Model model(String rules) {
    return new SourceReader().read(new SourceText("test.distric", rules)).model();
  }
}
