package io.distric.dsl.editor;

/**
 * Determines the meaning of an opening brace from the words before it, for example whether it
 * begins a rule or a map. No path continues after a brace, so {@link OpenBlock#before} is always
 * null. Belongs to one {@link DocumentScanner}.
 */
record BlockOpener(DocumentScanner scan) {

  /** Returns the block that begins at the current brace. */
  OpenBlock opened() {
    OpenBlock block = scan.block();
    SymbolBuilder node = block.node;
    return switch (block.kind) {
      case FILE -> declarationBody(block);
      case RULE, TEST ->
          switch (block.clause) {
            case "run" -> new OpenBlock(OpenBlock.Kind.PARAMS, workflowId(block), node, null);
            case "with" -> new OpenBlock(OpenBlock.Kind.OPTIONS, "", node, null);
            default -> new OpenBlock(OpenBlock.Kind.MAP, "", node, null);
          };
      case STEPS -> stepBody(block);
      case SWITCH -> new OpenBlock(OpenBlock.Kind.STEPS, "", node, null);
      case FIELDS, ANGLES -> {
        block.fieldOrNode().appendToType("{…}");
        yield new OpenBlock(OpenBlock.Kind.FIELDS, "", block.fieldOrNode(), null);
      }
      case OPTIONS -> new OpenBlock(OpenBlock.Kind.OPTIONS, "", node, null);
      case MAP ->
          new OpenBlock(
              OpenBlock.Kind.MAP,
              block.subject.isEmpty() ? "" : block.subject + "." + block.clause,
              block.fieldOrNode(),
              null);
      case SETTINGS ->
          block.subject.equals("decision") && !block.clause.equals("inputs")
              ? columns(block)
              : new OpenBlock(OpenBlock.Kind.MAP, "", node, null);
      case CHAIN, PARAMS, PARENTHESES, MACRO_PARAMETERS, ENUMERATION, BRACKETS, PART ->
          new OpenBlock(OpenBlock.Kind.MAP, "", node, null);
    };
  }

  private OpenBlock declarationBody(OpenBlock block) {
    SymbolBuilder node = scan.declaration();
    if (node == null) {
      return new OpenBlock(OpenBlock.Kind.MAP, "", block.node, null);
    }
    return switch (node.kind()) {
      case SCHEMA -> new OpenBlock(OpenBlock.Kind.FIELDS, "schema", node, null);
      case RULE -> new OpenBlock(OpenBlock.Kind.RULE, "", node, null);
      case CHAIN -> new OpenBlock(OpenBlock.Kind.CHAIN, "", node, null);
      case WORKFLOW -> new OpenBlock(OpenBlock.Kind.STEPS, "workflow", node, null);
      case TEST -> new OpenBlock(OpenBlock.Kind.TEST, "", node, null);
      case ENDPOINT, CONNECTION, WINDOW, DECISION ->
          new OpenBlock(OpenBlock.Kind.SETTINGS, node.kind().word(), node, null);
      case SCHEDULE ->
          block.clause.equals("with")
              ? new OpenBlock(OpenBlock.Kind.OPTIONS, "", node, null)
              : new OpenBlock(OpenBlock.Kind.PARAMS, workflowId(block), node, null);
      case TABLE -> columns(block);
      case CONSTANT, LIST, MACRO, MODEL, FIELD, PARAMETER, LET, INPUT, STEP, ELEMENT ->
          new OpenBlock(OpenBlock.Kind.MAP, "", node, null);
    };
  }

  /** Only the results are parts of a decision, because rules cannot read its other columns. */
  private static OpenBlock columns(OpenBlock block) {
    SymbolBuilder owner =
        block.clause.equals("then") ? block.node : new SymbolBuilder(Symbol.Kind.DECISION, 0);
    return new OpenBlock(OpenBlock.Kind.FIELDS, block.clause, owner, null);
  }

  private OpenBlock stepBody(OpenBlock block) {
    SymbolBuilder node = block.node;
    return switch (block.clause) {
      case "input" -> new OpenBlock(OpenBlock.Kind.FIELDS, "input", node, null);
      case "defaults", "with", "allow" -> new OpenBlock(OpenBlock.Kind.OPTIONS, "", node, null);
      case "undo", "on" -> new OpenBlock(OpenBlock.Kind.STEPS, "", node, null);
      case "params" ->
          block.step.equals("workflow")
              ? new OpenBlock(OpenBlock.Kind.PARAMS, workflowId(block), node, null)
              : new OpenBlock(OpenBlock.Kind.MAP, OpenBlock.TASK_PARAMS + taskType(), node, null);
      case "configuration" -> new OpenBlock(OpenBlock.Kind.MAP, "configuration", node, null);
      case "labels", "output", "state", "reply" ->
          new OpenBlock(OpenBlock.Kind.MAP, "", node, null);
      default -> ofStep(block);
    };
  }

  private static OpenBlock ofStep(OpenBlock block) {
    return switch (block.step) {
      case "switch" -> new OpenBlock(OpenBlock.Kind.SWITCH, "", block.node, null);
      case "carry" -> new OpenBlock(OpenBlock.Kind.MAP, "", block.node, null);
      case "repeat" -> {
        OpenBlock body = new OpenBlock(OpenBlock.Kind.STEPS, "repeat", block.node, null);
        body.loop = block.stepSymbol;
        yield body;
      }
      default -> new OpenBlock(OpenBlock.Kind.STEPS, "", block.node, null);
    };
  }

  private String taskType() {
    return scan.lastOf(Reference.Kind.TASK, "");
  }

  /** The id of the workflow before the brace. It may contain dots. */
  private String workflowId(OpenBlock block) {
    return scan.lastOf(Reference.Kind.WORKFLOW, block.target);
  }
}
