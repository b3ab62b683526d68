# The bank books the charge, the worker is lost, and the repetition is refused.
workflow main
  task reserve undo
  task charge undo

charge after 10: worker_lost
charge after 10: refused
