# The retry repeats the undo, although the cancellation asks for none.
workflow main no_auto_undo
  task task1 undo optional

world after 105: cancel main
task1 after 23: answer_lost
undo_task1 after 10: request_lost
