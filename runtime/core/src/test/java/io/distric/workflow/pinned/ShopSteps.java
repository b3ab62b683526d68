package io.distric.workflow.pinned;

/** The {@link ShopWorkflows} of engine level 11: they have {@code steps}, and its other forms. */
final class ShopSteps {

  static final String TEXT =
      """
      const FEE = $FEE
      workflow order {
        input { id: string, n: int }
        key input.id with { on_running: "skip" }
        labels { customer: input.id }
        steps {
          task charge: bank.charge { n: input.n } with { timeout: 20s, fail_if: result.n == 2 }
            undo { task refund: bank.refund { id: input.id, fee: FEE } }
          $STEP
          if input.n == 0 {
            fail none: "empty"
          } else if input.n == 1 {
            task look: stock.look { id: input.id } with { read_only: true }
          } else {
            foreach lines: line in [1, input.n] with { parallel: 2 } {
              task pick: stock.pick { line: line } undo { task back: stock.back { line: line } }
            }
          }
          commit
          workflow parcel: ship { id: input.id }
          task mail: mail.send { to: escape_xml("<${input.id}>") } with { optional: true }
        }
        on failure { task alert: mail.send { why: error.code } }
        output { doubt: mail.effect_stands }
      }
      workflow ship {
        key input.id
        steps {
          task label: post.label { id: input.id } undo { task void: post.void { fee: FEE } }
          wait handed: signal("closed") with { timeout: 10s } on timeout { continue }
        }
      }
      workflow payout {
        key input.id with { once: 90s }
        allow { start: ["client"], signal: ["client"] }
        steps {
          task score: risk.score { n: input.n } with { read_only: true }
          wait ok: signal("approved") with { roles: [$ROLE], timeout: 15s } on timeout {
            if input.n == 1 { continue }
            task remind: mail.send { due: add_working_days(@2026-12-24T09:00:00Z, 2, "UTC", []) }
            finish expired: { by: "nobody" }
          }
          task pay: bank.pay { n: input.n, fee: FEE } with { at_most_once: true }
          workflow trail: audit { id: input.id } with { detached: true }
        }
      }
      workflow audit {
        key input.id with { once: 2m }
        steps { task note: log.note { id: input.id } }
      }
      workflow loan {
        key input.id
        labels { customer: input.id }
        steps {
          repeat rounds: until rounds.round == 4 with { max: 4 } {
            carry sum: input.n then rounds.sum + payment.result.n
            wait payment: signal("paid") with { payload: { n: "int" }, timeout: 1m }
            task book: bank.book { n: payment.result.n } undo { task unbook: bank.unbook { fee: FEE } }
            if payment.result.n == 2 { commit }
          }
        }
        state { sum: rounds.sum }
      }
      workflow trip {
        $COMPENSATE
        steps {
          parallel {
            task flight: air.book { fee: FEE } undo { task cancel: air.cancel { fee: FEE } }
            steps {
              wait plans: signal("abort") with { undo_on: ["abort"], ends_with_steps: true } while {
                task hotel: hotel.book { fee: FEE } undo { task free: hotel.free { fee: FEE } }
                workflow luggage: ship { id: input.id }
              }
              wait rest: 5s
            }
          }
          task done: mail.send { n: input.n }
        }
      }
      workflow digest {
        defaults { strict_effects: true }
        task send: mail.send { all: input } undo { task recall: mail.recall {} }
        on failure { compensate }
      }
      """;

  private ShopSteps() {}
}
