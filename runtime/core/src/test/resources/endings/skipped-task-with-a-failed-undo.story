# To skip a task does not skip its failed undo.
workflow main
  while while4
    task task2 later_undo
  if
    finish finish6

task2 after 12: silent
undo_task2 after 51: silent
world after 12: move
operator after 0: skip
