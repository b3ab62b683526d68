# The operator has booked by hand, so the task must not run again.
workflow main
  workflow child
    task ship
    task charge undo

charge after 20: answer_lost
operator after 0: complete
