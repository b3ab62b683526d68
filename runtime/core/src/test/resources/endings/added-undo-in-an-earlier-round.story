# An undo that a move adds to a round that is being undone must not read a later round.
workflow main
  task task1
  repeat repeat5 2
    repeat repeat4 2
      task task2 undo
      task task3 later_undo optional

world after 31: cancel main
undo_task2[0][0] after 120: silent
world after 82: move
