# Uses the task plugin ScoreTask of this module. Copy its jar to the folder in execute.pluginsDir.
rules:
  - id: score-payments
    conditions:
      - {field: event_type, operator: equals, value: payment_received}
    actions:
      - workflow: score_payment
        params: {amount: {ref: amount}, age_days: {ref: user.age_days}}
workflows:
  - id: score_payment
    defaults: {strict_values: all}
    tasks:
      - {id: score, task: ml.score, params: {amount: {ref: input.amount}, age_days: {expr: "input.age_days ?? 365"}, limit: 70}}
    output: {verdict: {ref: score.result.verdict}, score: {ref: score.result.score}}
