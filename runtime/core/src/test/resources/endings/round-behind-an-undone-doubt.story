# The undo of an earlier round must not give the standing charge of a later round a new key.
workflow main
  repeat rounds 2
    task charge undo optional
  if
    escalate check

charge[0] after 6: refused
charge[0] after 10: answer_lost
operator after 0: retry_from rounds
