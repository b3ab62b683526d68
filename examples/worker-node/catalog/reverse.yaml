# Uses the task type text.reverse, which the worker in this folder runs.
rules:
  - id: reverse-texts
    conditions:
      - {field: event_type, operator: equals, value: text_received}
    actions:
      - workflow: reverse
        params: {text: {ref: text}}
workflows:
  - id: reverse
    defaults: {strict_values: all}
    tasks:
      - {id: reverse, task: text.reverse, params: {text: {ref: input.text}}}
    output: {text: {ref: reverse.result.text}}
