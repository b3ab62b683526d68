# Uses the task type text.reverse, which the worker in this folder runs.
schemas:
  - {name: Text, message: true, match: event_type == "text_received", fields: {text: string}}
rules:
  - id: reverse-texts
    on: Text
    actions:
      - workflow: reverse
        params: {text: {ref: text}}
workflows:
  - id: reverse
    steps:
      - {id: reverse, task: text.reverse, params: {text: {ref: input.text}}}
    output: {text: {ref: reverse.result.text}}
