# The optional doubt is undone, whether it comes before or after the accident.
workflow main
  parallel
    task task1 undo optional
    steps
      task task4 read_only
      task task5

task1 after 63: request_lost
task5 after 7: request_lost
