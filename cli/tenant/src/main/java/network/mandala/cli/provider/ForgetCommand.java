package network.mandala.cli.provider;

import network.mandala.cli.remote.KnownProviders;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.terminal.file.ConfigFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Unpins a name. */
@Command(
    name = "forget",
    description = "Forgets which key a provider's name is pinned to. Your projects there stay.")
final class ForgetCommand implements Runnable {
  @Mixin private OutputOption output;

  @Parameters(paramLabel = "NAME", description = "Name of the provider.")
  private String name;

  private record Forgotten(String name, String peerId) {}

  @Override
  public void run() {
    var peerId =
        new KnownProviders(ConfigFolder.ofThisPerson())
            .forget(name)
            .orElseThrow(() -> new Failure("the name " + name + " is not pinned to a key"));
    output
        .console()
        .answer(
            () -> "the name %s is no longer pinned to %s".formatted(name, peerId),
            new Forgotten(name, peerId));
  }
}
