package io.distric.catalog.change.running;

import static io.distric.catalog.change.running.FakeWork.files;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.ReviewStep;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.log.Author;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StrandedInstancesTest {

  private static final String SHOP =
      """
      connection pay { url "https://pay.example.com" }
      endpoint carrier { verify bearer(secret("t"))  roles ["post"] }
      table stock key sku live { left: int }
      decision fee { when { weight: int }  then { cost: int }  hit first  row any => 1 }
      message Placed match type == "placed" { id: string  who: string }
      message Shipped match type == "shipped" { ref: string  code: string  kilos: int }
      message Gone match type == "gone" { person: string }
      message Done match type == "done" { total: int }
      rule place { on Placed  run order { number: id, buyer: who } }
      rule ship {
        on Shipped
        when from_endpoint("carrier")
        signal order.sent { tracking: code, note: "n", box: { size: kilos } } with { key: ref }
      }
      rule leave { on Gone  cancel order with { labels: { customer: person } } }
      rule count { on Done  emit "finished" }
      workflow order {
        input { number: string  buyer: string }
        key input.number with { on_running: "skip" }
        labels { customer: input.buyer }
        allow { signal: ["post"] }
        steps {
          task charge: http.post { connection: "pay", path: "/charge" } undo {}
          task item: table.get { table: "stock", key: "a" }
          task keep: table.put { table: "stock", key: "a", row: { left: 1 } } undo {}
          task price: decision.evaluate { decision: "fee", inputs: { weight: 1 } }
          workflow delivery: deliver { url: "https://hub.internal/a" }
          task tell: message.send { message: { type: "done", total: 1 } } undo {}
        }
        output { a: item.result.row.left ?? 0, b: price.result.value.cost ?? 0 }
      }
      workflow deliver {
        input { url: string }
        steps {
          wait parcel: signal("sent") with { timeout: 3d }
          task call: http.get { url: raw(input.url) }
        }
        output { id: parcel.result.tracking, big: parcel.result.box.size }
      }
      """;

  private final FakeWork work = new FakeWork();

  @BeforeEach
  void openOrders() {
    assertEquals(List.of(), work.refusals(files(SHOP)));
    work.open("order");
  }

  @AfterEach
  void close() {
    work.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          sent>dispatched | no rule sends the signal 'sent'
          rule ship {>rule copy { enabled false | no rule sends the signal 'sent'
          tracking>label | rule 'ship' sends the signal 'sent' without the field 'tracking'
          size>volume | rule 'ship' sends the signal 'sent' without the field 'box.size'
          kilos: int>kilos: string | rule 'ship' sends the signal 'sent' with a text in place of a number as 'box.size'
          key: ref>key: "o-${ref}";key input.number>key "o-${input.number}" | 'signal order.sent' of rule 'ship' selects by a key that they do not have
          customer>client | 'cancel order' of rule 'leave' selects by labels that they do not have
          cancel order with { labels: { customer: person } }>emit "left" | no rule cancels them
          "post">"mail" | no endpoint has the role 'post', which the signal 'sent' needs
          connection pay>connection bank;"pay">"bank" | their tasks need the connection 'pay', which is removed
          left: int>left: int  site: string | task 'keep' needs the live table 'stock', which requires the column 'site'
          fee>tariff | task 'price' needs the decision 'fee', which is removed
          weight>mass | task 'price' needs the decision 'fee', which reads the further input 'mass'
          cost>charged | task 'price' needs the decision 'fee', which loses the column 'cost'
          "done">"closed" | task 'tell' needs the schema 'Done', which is removed, or matches other messages
          total>sum | task 'tell' needs the schema 'Done', which requires the field 'sum'
          task call>task notify | the catalog does not pass https://hub.internal to task 'call', so this host gets no secrets and cannot be private
          """)
  void shouldRefuseAnEditThatStrandsInstances(String edits, String loss) {
    assertEquals(
        List.of(
            "the change strands 2 open instances or dead letters of workflow 'order' (version 1): "
                + loss),
        work.refusals(edited(edits)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rule ship>rule shipment
          note: "n">remark: "n"
          code>parcel_code
          ref>order_id
          number>order_number;key: ref>key: trim(ref)
          buyer>purchaser;person>user
          pay.example.com>bank.example.com
          timeout: 3d>timeout: 5d
          left: int>left: int  site?: string
          on Shipped>enabled false  on Shipped
          """)
  void shouldApplyAnOrdinaryEdit(String edits) {
    assertEquals(List.of(), work.refusals(edited(edits)));
  }

  @Test
  void shouldIgnoreThePayloadOfARuleThatStaysOff() {
    // given
    String off =
        "rule off { enabled false  on Shipped  signal order.sent { tracking: code } with { key: ref"
            + " } }";
    work.catalog.accepted(files(SHOP + off));

    // when, then
    assertEquals(List.of(), work.refusals(files(SHOP.replace("note", "remark") + off)));
  }

  @Test
  void shouldNameEachTaskOfARenamedTable() {
    assertEquals(2, work.refusals(edited("stock>store")).size());
  }

  @Test
  void shouldCompareWithAnOldVersionWhenItsRuleIsRemovedLater() {
    // given
    String old =
        """
        // intended: R341
        rule old {
          on Shipped
          signal order.sent { tracking: code, box: { size: kilos } } with { key: ref }
        }
        """;
    String renamed = SHOP.replace("sent", "dispatched");
    work.catalog.done(files(renamed + old));

    // when
    List<String> refusals = work.refusals(files(renamed));

    // then
    assertEquals(1, refusals.size());
    assertTrue(refusals.getFirst().endsWith("(version 1): no rule sends the signal 'sent'"));
  }

  @Test
  void shouldReportAnAcceptedLossOnlyOnce() {
    // when
    var done = work.catalog.accepted(edited("sent>dispatched"));

    // then
    assertTrue(done.warnings().stream().anyMatch(it -> it.code().equals("R550")));
    assertEquals(List.of(), work.refusals(edited("sent>dispatched;note>remark")));
  }

  @Test
  void shouldRefuseARollbackButNotAnEmergencyStop() {
    // given
    work.catalog.accepted(edited("sent>dispatched"));
    work.open("order");

    // when
    var stop = new CatalogChange.Emergency(new CatalogChange.Disable(List.of("ship")), "wrong");

    // then
    assertEquals(1, work.refusals(new CatalogChange.Rollback(1)).size());
    assertEquals(List.of(), work.refusals(stop));
  }

  @Test
  void shouldAskTheAuthorAndTheApproverOfAProposal() throws Exception {
    // given
    var service = work.catalog.service;
    service.access().review(new Author("admin", ""), new ReviewStep.Require());
    assertEquals(1, work.refusals(edited("sent>dispatched")).size());

    // when
    service.apply(edited("sent>dispatched"), new Author("anna", "", "", true), false).join();

    // then
    assertEquals(1, work.refusals(new CatalogChange.Approve(1, "")).size());
    assertEquals(2, work.catalog.accepted(new CatalogChange.Approve(1, "")).catalogVersion());
  }

  @Test
  void shouldWaitForUnknownInstancesOnlyIfAChangeCanStrandThem() {
    // when
    work.isLoading = true;

    // then
    work.catalog.done(edited("3d>5d"));
    assertEquals(1, work.catalog.refused(edited("note>remark")).retryAfterSeconds());
    work.catalog.accepted(edited("note>remark"));
  }

  /** Takes edits such as {@code old>new;other>next}. */
  private static CatalogChange edited(String edits) {
    String text = SHOP;
    for (String edit : edits.split(";", -1)) {
      String[] parts = edit.split(">", -1);
      assertTrue(text.contains(parts[0]), edit);
      text = text.replace(parts[0], parts[1]);
    }
    return files(text);
  }
}
