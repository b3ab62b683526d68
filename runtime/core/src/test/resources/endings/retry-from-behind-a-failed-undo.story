# The refund of an optional charge has arrived without an answer. The charge needs a new key.
workflow main
  task charge undo optional

charge after 1: answer_lost
undo_charge after 20: answer_lost
operator after 0: retry_from charge
