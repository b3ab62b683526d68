# The parcel is shipped, and its child still reads the tracking state when the invoice is refused.
workflow main
  parallel
    workflow billing
      task charge undo
      task invoice
    workflow delivery
      task ship
      task track read_only

invoice after 600: refused
track after 660: ok
