workflows:
  - id: pay_out
    title: Send money to a merchant
    defaults: {timeout: 5s, retry: 1}
    tasks:
      # The bank refuses unknown accounts. Then the workflow fails, and nothing has to be undone.
      - id: transfer
        task: http.post
        params: {url: "${raw(message.bank.url)}/transfer", body: {iban: {ref: input.iban}, amount: {ref: input.amount}}}
    output: {transfer: {ref: transfer.result.body.transfer}}
