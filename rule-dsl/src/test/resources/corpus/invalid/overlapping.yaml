rules:
  - {id: a, priority: 5, when: {expr: amount > 100}, set: {level: high}}
  - {id: b, priority: 5, when: {expr: 'country == "DE"'}, set: {level: low}}
  - {id: c, priority: 5, when: {expr: amount < 100}, set: {tier: low}}
  - {id: d, priority: 5, when: {expr: amount > 100}, set: {tier: high}}
workflows:
  - id: review
    tasks: [{id: note, task: core.noop}]
