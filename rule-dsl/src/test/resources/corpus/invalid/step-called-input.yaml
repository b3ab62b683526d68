workflows:
  - id: w
    tasks:
      - {id: input, task: core.echo, params: {n: {ref: message.result.n}}}
      - {id: error, switch: {ref: message.x}, cases: [{is: 1, tasks: [{id: message, task: core.noop}]}]}
