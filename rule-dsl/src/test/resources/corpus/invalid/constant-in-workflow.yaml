tables: [{name: fx, key: currency, rows: [{currency: EUR, rate: 1}]}]
constants: {EURO: {expr: 'fx["EUR"].rate'}, LIMIT: 5000}
workflows:
  - id: w
    tasks:
      - {id: t, task: core.noop, params: {rate: {ref: EURO}, limit: {ref: LIMT}}}
      - {id: f, fail: too_much, if: LIMIT == "high"}
