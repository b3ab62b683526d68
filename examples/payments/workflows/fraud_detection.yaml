workflows:
  - id: fraud_detection
    title: Calculate the risk, and block or release the payment
    defaults:
      timeout: 5s
      retry: {attempts: 4, backoff: "exponential(50ms, 1s)", jitter: 20%}
    tasks:
      # These two tasks run in parallel.
      - id: score
        task: http.post
        params:
          url: "${raw(message.bank.url)}/score"
          body: {user: {ref: message.user_id}, amount: {ref: message.amount_eur}, threshold: {ref: input.threshold}}
      - id: history
        task: http.get
        params: {url: "${raw(message.bank.url)}/accounts/${message.user_id}"}

      # Freeze the account, then create a case. If that fails, the account is unfrozen.
      - id: freeze
        task: http.post
        after: [score, history]
        if: {expr: "score.result.body.verdict == 'block'"}
        params:
          url: "${raw(message.bank.url)}/accounts/${message.user_id}/freeze"
          body: {score: {ref: score.result.body.score}}
        undo:
          id: thaw
          task: http.post
          params: {url: "${raw(message.bank.url)}/accounts/${message.user_id}/thaw", body: {}}
      - id: book
        task: http.post
        after: [freeze]
        if: {expr: "score.result.body.verdict == 'block'"}
        params:
          url: "${raw(message.bank.url)}/cases"
          body: {user: {ref: message.user_id}, payments: {ref: history.result.body.payments}}

      # Release the payment.
      - id: pass
        task: core.noop
        after: [score, history]
        if: {expr: "score.result.body.verdict != 'block'"}

      - id: tell
        task: notify.webhook
        after: [book, pass]
        params:
          url: "${raw(message.bank.url)}/hooks/fraud"
          user: {ref: message.user_id}
          verdict: {ref: score.result.body.verdict}
    on_failure:
      compensate: true
      tasks:
        - id: alert
          task: notify.webhook
          params: {url: "${raw(message.bank.url)}/hooks/alert", user: {ref: message.user_id}}
    output:
      verdict: {ref: score.result.body.verdict}
      score: {ref: score.result.body.score}
