workflows:
  - id: review
    tasks: [{id: note, task: core.noop}]
schedules:
  - {id: nightly, cron: "0 2 * * *", zone: EST, workflow: review}
