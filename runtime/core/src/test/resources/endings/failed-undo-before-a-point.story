# The retry repeats the undo, although a point keeps its step.
workflow main
  workflow child1 optional
    parallel
      workflow child2
        task task3
        task task4 undo
        task task5 undo optional
      signal signal6

task5 after 4: answer_lost
undo_task5 after 134: answer_lost
signal6 after 33: never
