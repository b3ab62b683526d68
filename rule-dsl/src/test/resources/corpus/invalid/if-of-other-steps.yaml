workflows: [{id: a, tasks: [{id: w, wait: {for: 5s}, if: input.slow}]}]
