workflows:
  - id: a
    tasks:
      - id: r
        repeat: {until: {expr: r.total > 1}, every: 1s, max: 3}
        carry:
          total: {first: 0, next: 1}
          count: 0
        tasks: [{id: t, task: core.noop}]
