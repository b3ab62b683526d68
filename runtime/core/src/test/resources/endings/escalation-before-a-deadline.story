# The deadline of an optional child must not hide the escalation of an element.
workflow main
  workflow child2 7 optional
    foreach foreach5 2 parallel keep_going
      task task3 undo
      if
        escalate escalate4

task3[1] after 5: ok
