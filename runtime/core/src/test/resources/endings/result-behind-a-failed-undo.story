# The undo may have arrived, so no supplied result can pass it.
workflow main
  while while4
    task task1 undo
  if
    finish finish7

task1 after 126: worker_lost
undo_task1 after 5: answer_lost
operator after 0: complete
