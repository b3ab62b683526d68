# The deadline of the instance must not undo the element that has escalated.
workflow main 7
  foreach each 2 parallel keep_going
    task book undo
    if
      escalate check

book[1] after 5: ok
