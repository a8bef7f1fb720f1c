package network.mandala.cli.provider;

import java.util.ArrayList;
import network.mandala.cli.connection.FolderLinks;
import network.mandala.cli.remote.KnownProviders;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.terminal.file.ConfigFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Unpins a name, and takes the provider out of what folders remember. */
@Command(
    name = "forget",
    description =
        "Forgets which key a provider's name is pinned to, and your folders' copies there. Your projects there stay.")
final class ForgetCommand implements Runnable {
  @Mixin private OutputOption output;

  @Parameters(paramLabel = "NAME", description = "Name or URL of the provider.")
  private String name;

  private record Forgotten(String name, String peerId) {}

  @Override
  public void run() {
    var folder = ConfigFolder.ofThisPerson();
    var peerId = new KnownProviders(folder).forget(name);
    var lines = new ArrayList<String>();
    peerId.ifPresent(id -> lines.add("the name %s is no longer pinned to %s".formatted(name, id)));
    var folders =
        new FolderLinks(folder).forget(it -> it.provider().equals(name) || it.url().equals(name));
    if (!folders.isEmpty()) {
      lines.add(
          "these folders no longer update or show their copies at %s, which were not deleted:"
              .formatted(name));
      folders.forEach(path -> lines.add("  " + path));
      lines.add(
          "to get a copy back, push its folder with --provider, or as usual if its manifest lists the copy");
    }
    if (lines.isEmpty()) {
      throw new Failure(
          "the name " + name + " is not pinned to a key, and no folder has a copy there");
    }
    output
        .console()
        .answer(() -> String.join("\n", lines), new Forgotten(name, peerId.orElse(null)));
  }
}
