# The loop puts the escalation off, and the optional child must not catch it then.
workflow main
  workflow child optional
    foreach each 2 keep_going
      task look read_only
      if
        escalate unclear
  task last undo
