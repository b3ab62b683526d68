workflows:
  - id: settle_chargeback
    title: Reserve the money and refund it
    defaults: {timeout: 5s}
    tasks:
      - id: reserve
        task: http.post
        params: {url: "${raw(message.bank.url)}/reserve", body: {payment: {ref: input.payment}, amount: {ref: input.amount}}}
        undo:
          id: release
          task: http.post
          params: {url: "${raw(message.bank.url)}/release", body: {payment: {ref: input.payment}}}
      # The bank refuses refunds above 900.
      - id: give_back
        task: http.post
        after: [reserve]
        params: {url: "${raw(message.bank.url)}/refund", body: {payment: {ref: input.payment}, amount: {ref: input.amount}}}
    on_failure: {compensate: true}
    output: {payment: {ref: input.payment}}
