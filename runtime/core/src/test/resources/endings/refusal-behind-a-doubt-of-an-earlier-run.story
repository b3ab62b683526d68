# A refusal with a new key settles no doubt of an earlier run, so an operator gets the case.
workflow main
  task task2
  task task7 undo
  task task9 empty_undo
    on_refusal

task9 after 47: silent
task9 after 11: refused
operator after 0: retry_from task7
