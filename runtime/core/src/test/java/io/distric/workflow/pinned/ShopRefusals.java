package io.distric.workflow.pinned;

/** The {@link ShopWorkflows} of engine level 12, with {@code on refusal} and its other forms. */
final class ShopRefusals {

  static final String TEXT =
      """
      const FEE = $FEE
      workflow order {
        input { id: string, n: int }
        key input.id with { on_running: "replace" }
        labels { customer: input.id }
        steps {
          task charge: bank.charge { n: input.n } with { retry: { attempts: 2, backoff: fixed(1s) } }
            undo { task refund: bank.refund { id: input.id, fee: FEE } }
            on refusal {
              if input.n == 0 { finish unpaid: { why: charge.error.code } }
              task debit: bank.debit { n: input.n } undo { task credit: bank.credit { fee: FEE } }
                on refusal { fail none: "declined" }
              continue
            }
          $STEP
          workflow parcel: ship { id: input.id } with { optional: true }
          task invoice: http.post { url: "https://${input.id}.test/" }
            with { idempotency_key: "Zoë ${input.n}%", timeout: 20s }
          task close: shop.close { day: date("2027-03-0${input.n + 1}", "America/New_York") }
        }
        on failure { task alert: mail.send { why: error.code } }
      }
      workflow ship {
        key input.id
        steps {
          task label: post.label { id: input.id } undo { task void: post.void { fee: FEE } }
          task load: post.load { id: input.id }
          wait handed: signal("closed") with { timeout: 10s }
        }
      }
      workflow payout {
        key input.id with { once: 90s, other_input: "fail" }
        allow { start: ["client"], signal: ["client"] }
        steps {
          foreach people: person in [1, 2, 3, input.n] with { parallel: 2, keep_going: 2 } {
            task reserve: bank.reserve { n: person } undo { task unreserve: bank.free { fee: FEE } }
            if person == 0 { wait ok: signal("approved") with { roles: [$ROLE], timeout: 15s } }
            task pay: http.post { url: "https://bank.test/", body: { n: person, fee: FEE } }
              with { timeout: 20s } undo { task recall: bank.recall { n: person } }
          }
          workflow trail: audit { id: input.id, n: input.n } with { detached: true }
        }
      }
      workflow audit {
        key input.id with { once: 2m, other_input: "fail" }
        steps { task note: log.note { id: input.id } }
      }
      workflow loan {
        key input.id with { once: 20s, other_input: "skip" }
        labels { customer: input.id }
        steps {
          repeat rounds: until rounds.round == 3 with { every: 1s, max: 3 } {
            carry sum: input.n then rounds.sum + 1
            wait payment: signal("paid") with { timeout: 5s } on timeout { continue }
            task book: bank.book { n: rounds.sum } undo { task unbook: bank.unbook { fee: FEE } }
              on refusal {
                task remind: mail.send { round: rounds.round } with { optional: true }
                continue
              }
          }
          task settle: bank.settle { sum: rounds.sum }
        }
        state { sum: rounds.sum }
      }
      workflow trip {
        $COMPENSATE
        steps {
          parallel {
            task flight: air.book { fee: FEE } with { retry: { attempts: 2, backoff: fixed(1s) } }
              undo { task cancel: air.cancel { fee: FEE } }
              on refusal { finish grounded: { n: input.n } }
            wait plans: signal("abort") with { undo_on: ["abort"], ends_with_steps: true } while {
              foreach nights: night in [1, 2, 3] with { keep_going: 1 } {
                task hotel: hotel.book { night: night } undo { task free: hotel.free { fee: FEE } }
              }
            }
          }
          task done: mail.send { n: input.n }
        }
      }
      workflow digest {
        task send: http.post { url: "https://news.test/", body: input } with { timeout: 20s }
      }
      """;

  private ShopRefusals() {}
}
