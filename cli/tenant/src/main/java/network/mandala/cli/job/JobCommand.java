package network.mandala.cli.job;

import picocli.CommandLine.Command;

/** The group of commands about InferenceJobs. */
@Command(
    name = "job",
    description = "Queues prompts and programs as jobs, each with a signed receipt.",
    subcommands = {
      SubmitCommand.class,
      ListCommand.class,
      GetCommand.class,
      OutputCommand.class,
      ReceiptCommand.class,
      CancelCommand.class
    })
public final class JobCommand {}
