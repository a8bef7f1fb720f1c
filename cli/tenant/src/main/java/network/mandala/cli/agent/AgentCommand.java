package network.mandala.cli.agent;

import picocli.CommandLine.Command;

/** The group of commands about Agents. */
@Command(
    name = "agent",
    description = "Builds, runs and manages agents.",
    subcommands = {
      PushCommand.class,
      NewCommand.class,
      PlanCommand.class,
      LogsCommand.class,
      ExecCommand.class,
      RunCommand.class,
      CopyCommand.class,
      ExportCommand.class,
      ScheduleExportCommand.class,
      ImportCommand.class,
      MoveCommand.class,
      MetricsCommand.class,
      StatusCommand.class,
      ReleasesCommand.class,
      RollbackCommand.class,
      RestartCommand.class,
      EnvCommand.class,
      AccessCommand.class,
      EarningsCommand.class,
      SetCommand.class,
      SettingsCommand.class,
      ScaleCommand.class,
      ResizeCommand.class,
      SuspendCommand.class,
      ResumeCommand.class,
      OpenCommand.class,
      WebhookCommand.class,
      BuildLogCommand.class,
      ListCommand.class,
      DeleteCommand.class
    })
public final class AgentCommand {}
