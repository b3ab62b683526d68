package io.distric.verticle.cli;

import io.distric.verticle.cli.author.CheckCommand;
import io.distric.verticle.cli.author.ConvertCommand;
import io.distric.verticle.cli.author.DiffCommand;
import io.distric.verticle.cli.author.FormatCommand;
import io.distric.verticle.cli.author.InitCommand;
import io.distric.verticle.cli.author.LintCommand;
import io.distric.verticle.cli.author.TestCommand;
import io.distric.verticle.cli.backup.BackupCommand;
import io.distric.verticle.cli.catalog.ApplyCommand;
import io.distric.verticle.cli.catalog.ApprovalCommand;
import io.distric.verticle.cli.catalog.CatalogCommand;
import io.distric.verticle.cli.catalog.EmergencyCommand;
import io.distric.verticle.cli.catalog.GetCommand;
import io.distric.verticle.cli.catalog.ProposalCommand;
import io.distric.verticle.cli.catalog.SchemaCommand;
import io.distric.verticle.cli.client.AuditCommand;
import io.distric.verticle.cli.client.BulkCommand;
import io.distric.verticle.cli.client.DeadLetterCommand;
import io.distric.verticle.cli.client.EraseCommand;
import io.distric.verticle.cli.client.EventCommand;
import io.distric.verticle.cli.client.LimitCommand;
import io.distric.verticle.cli.client.MessageCommand;
import io.distric.verticle.cli.client.NamespaceCommand;
import io.distric.verticle.cli.client.PauseCommand;
import io.distric.verticle.cli.client.ResumeCommand;
import io.distric.verticle.cli.client.ScheduleCommand;
import io.distric.verticle.cli.client.SourceCommand;
import io.distric.verticle.cli.client.TokenCommand;
import io.distric.verticle.cli.client.WebhookCommand;
import io.distric.verticle.cli.client.WorkCommand;
import io.distric.verticle.cli.client.WorkflowCommand;
import io.distric.verticle.cli.cluster.ClusterCommand;
import io.distric.verticle.cli.data.DataCommand;
import io.distric.verticle.cli.demo.DemoCommand;
import io.distric.verticle.cli.demo.TrainCommand;
import io.distric.verticle.cli.demo.TrainingNode;
import io.distric.verticle.cli.doctor.DoctorCommand;
import io.distric.verticle.cli.doctor.HealthCommand;
import io.distric.verticle.cli.evaluate.BenchCommand;
import io.distric.verticle.cli.evaluate.EvalCommand;
import io.distric.verticle.cli.evaluate.ExplainCommand;
import io.distric.verticle.cli.evaluate.ReplayCommand;
import io.distric.verticle.cli.evaluate.TableCommand;
import io.distric.verticle.cli.evaluate.WindowCommand;
import io.distric.verticle.cli.hosts.HostCommands;
import io.distric.verticle.cli.hosts.TaskRunCommand;
import io.distric.verticle.cli.load.EchoCommand;
import io.distric.verticle.cli.load.LoadCommand;
import io.distric.verticle.cli.local.LocalClusterCommand;
import io.distric.verticle.cli.lsp.LspCommand;
import io.distric.verticle.cli.node.AgentCommand;
import io.distric.verticle.cli.node.ConfigCommand;
import io.distric.verticle.cli.node.CoordinatorCommand;
import io.distric.verticle.cli.node.DevCommand;
import io.distric.verticle.cli.node.GossipCommand;
import io.distric.verticle.cli.node.RunCommand;
import io.distric.verticle.cli.node.SimulateCommand;
import io.distric.verticle.cli.node.WorkerCommand;
import io.distric.verticle.cli.session.HelpOption;
import io.distric.verticle.cli.session.VersionCommand;
import io.distric.verticle.cli.verbs.Verbs;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine;

/**
 * Commands of {@code distric}. Creates only the requested command, because creating all of them
 * would take 0.1 seconds.
 */
enum CommandName {
  DEMO("Run", "run the payments example end to end and check every message", DemoCommand::new),
  DEV("Run", "run a node with all roles on this machine", DevCommand::new),
  COORDINATOR("Run", "run a coordinator of a cluster", CoordinatorCommand::new),
  WORKER("Run", "run tasks for the coordinators of a cluster", WorkerCommand::line),
  AGENT("Run", "run the commands of this host for a cluster", AgentCommand::new),
  GOSSIP("Run", "join as a gossip-only member and print membership events", GossipCommand::line),
  RUN("Run", "run your own Vert.x verticle", RunCommand::line),
  LOAD("Run", "send messages at a fixed rate and print response times", LoadCommand::new),
  LOCAL_CLUSTER("Run", "run a cluster on this machine", LocalClusterCommand::verbs),
  INIT("Author", "create a folder with example rules and tests", InitCommand::new),
  CHECK("Author", "check rules and workflows without a node", CheckCommand::new),
  FMT("Author", "format files of rules and workflows", FormatCommand::new),
  CONVERT("Author", "convert rules between rule language, YAML and JSON", ConvertCommand::new),
  LINT("Author", "find probable mistakes in rules", LintCommand::new),
  EXPLAIN("Author", "explain why rules match a message or not", ExplainCommand::new),
  EVAL("Author", "evaluate rules on messages without a node", EvalCommand::new),
  REPLAY("Author", "show which past results new rules would change", ReplayCommand::new),
  TEST("Author", "run the tests in rule files", TestCommand::new),
  DIFF("Author", "show the differences between two sets of rules", DiffCommand::new),
  SCHEMA("Author", "print the JSON Schema of rules, or store Protobuf types", SchemaCommand::verbs),
  BENCH("Author", "measure the speed of rules without a node", BenchCommand::new),
  LSP("Author", "run a language server for an editor", LspCommand::new),
  APPLY("Catalog", "apply a folder of rules and workflows to a node", ApplyCommand::new),
  GET("Catalog", "list rules or workflows", GetCommand::verbs),
  CATALOG("Catalog", "show catalog versions, roll back", CatalogCommand::verbs),
  PROPOSAL("Catalog", "approve changes of other authors", ProposalCommand::verbs),
  APPROVAL("Catalog", "let a second person approve each change", ApprovalCommand::verbs),
  EMERGENCY("Catalog", "disable rules or roll back without approval", EmergencyCommand::verbs),
  MESSAGE("Messages", "send messages and print events", MessageCommand::verbs),
  TABLE("Messages", "read and change the rows of live tables", TableCommand::verbs),
  WINDOW("Messages", "read, fill and reset time windows", WindowCommand::verbs),
  SOURCE("Messages", "show sources such as Kafka, and refused records", SourceCommand::verbs),
  WORKFLOW("Work", "run, show and watch workflows", WorkflowCommand::verbs),
  INSTANCE("Work", "list, cancel, retry and signal workflow instances", WorkCommand::instances),
  BULK("Work", "act on all instances that match a filter", BulkCommand::verbs),
  ERASE("Work", "erase the instances and messages of a person", EraseCommand::new),
  TASK(
      "Work",
      "list and show tasks, and run a command on hosts",
      () -> TaskRunCommand.addTo(WorkCommand.tasks())),
  LIMIT("Work", "limit how often tasks start, and how many run at once", LimitCommand::verbs),
  PAUSE("Work", "pause tasks, connections, schedules or workflows", PauseCommand::verbs),
  RESUME("Work", "end a pause", ResumeCommand::verbs),
  SCHEDULE("Work", "list schedules, or run one now", ScheduleCommand::verbs),
  DEAD_LETTER(
      "Work", "repair failed instances, unused signals and input", DeadLetterCommand::verbs),
  DOCTOR("Cluster", "find problems of a node or cluster", DoctorCommand::new),
  HEALTH("Cluster", "check the node in this container", HealthCommand::new),
  CLUSTER("Cluster", "set up a cluster, show and change its nodes", CommandName::cluster),
  NAMESPACE("Cluster", "create, place and delete namespaces", NamespaceCommand::verbs),
  EVENT("Cluster", "print events of the cluster as they happen", EventCommand::verbs),
  WEBHOOK("Cluster", "create, list and delete webhooks for events", WebhookCommand::verbs),
  BACKUP("Cluster", "write, list, check and restore backups", BackupCommand::verbs),
  DATA("Cluster", "check a data folder, and accept a loss", DataCommand::verbs),
  TOKEN("Cluster", "create, list and revoke access keys", TokenCommand::verbs),
  AUDIT("Cluster", "show and verify the audit log", AuditCommand::verbs),
  SIMULATE("Cluster", "simulate gossip between many members", SimulateCommand::new),
  CONFIG("Cluster", "show or validate the configuration", ConfigCommand::verbs),
  HELP("Other", "explain a command or a code such as DC-1011 or R204", HelpCommand::new),
  VERSION("Other", "print the version", VersionCommand::new),
  ECHO_SERVER("", "answer each request with its body", EchoCommand::new),
  TRAIN("", "run typical work for the start-up cache of nodes", TrainCommand::new),
  TRAIN_COMMANDS("", "run typical commands for their start-up cache", CommandTraining::new),
  TRAIN_NODE("", "run the node that train-commands calls", TrainingNode.Serve::new);

  private final String group;
  private final String description;

  @SuppressWarnings("ImmutableEnumChecker") // a reference to a constructor or static method
  private final Supplier<Object> command;

  CommandName(String group, String description, Supplier<Object> command) {
    this.group = group;
    this.description = description;
    this.command = command;
  }

  String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns whether the command runs until it is stopped, and its output is no result. */
  boolean isServer() {
    return this == LSP || (group.equals("Run") && this != LOAD);
  }

  /** Heading in the list of commands; empty: not listed. */
  String group() {
    return group;
  }

  String description() {
    return description;
  }

  CommandLine line() {
    Object made = command.get();
    CommandLine line =
        switch (made) {
          case Verbs verbs -> verbs.line();
          case CommandLine built -> built;
          default -> new CommandLine(made);
        };
    if (this != RUN) {
      // The launcher of Vert.x has its own help.
      line.addMixin("help", new HelpOption());
      line.getSubcommands().values().forEach(sub -> sub.addMixin("help", new HelpOption()));
    }
    line.setCommandName("distric " + word());
    return line;
  }

  private static Verbs cluster() {
    return HostCommands.addTo(ClusterCommand.verbs());
  }

  static Optional<CommandName> find(String word) {
    return Arrays.stream(values()).filter(command -> command.word().equals(word)).findFirst();
  }
}
