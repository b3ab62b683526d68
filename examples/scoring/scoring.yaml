# Uses the task plugin ScoreTask of this module. Copy its jar to the folder in execute.pluginsDir.
schemas:
  - name: Payment
    message: true
    match: event_type == "payment_received"
    fields: {amount: decimal, "user?": {fields: {"age_days?": int}}}
rules:
  - id: score-payments
    on: Payment
    actions:
      - workflow: score_payment
        params: {amount: {ref: amount}, age_days: {ref: user.age_days}}
workflows:
  - id: score_payment
    steps:
      - {id: score, task: ml.score, params: {amount: {ref: input.amount}, age_days: {expr: "input.age_days ?? 365"}, limit: 70}}
    output: {verdict: {ref: score.result.verdict}, score: {ref: score.result.score}}
