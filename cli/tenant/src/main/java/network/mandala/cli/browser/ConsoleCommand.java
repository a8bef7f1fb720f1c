package network.mandala.cli.browser;

import java.util.Map;
import network.mandala.cli.connection.NamespaceOption;
import network.mandala.cli.connection.Target;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.remote.OwnIdentity;
import network.mandala.crds.project.Admin;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.Role;
import network.mandala.tenant.client.BridgeClient;
import network.mandala.tenant.client.SignedClient;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Signs a browser in to the web console, by a link that the bridge makes for a key. */
@Command(
    name = "console",
    description =
        "Opens the web console in your browser, signed in with your key. The link works once, for"
            + " a minute. With the provider's kubeconfig, your key also becomes the owner of the"
            + " sample project demo while that has no members.")
public final class ConsoleCommand implements Runnable {
  private static final String SAMPLE_PROJECT = "demo";

  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private NamespaceOption namespace;

  @Option(names = "--print", description = "Only print the link, for a browser elsewhere.")
  private boolean printsOnly;

  private record Link(String url, String identityKey, boolean provider) {}

  @Override
  public void run() {
    var console = output.console();
    Link link;
    try (var at = target.open()) {
      link =
          switch (at) {
            case Target.Remote remote -> link(remote.bridge());
            case Target.Cluster cluster -> linkOfProvider(cluster, console);
          };
    }
    console.answer(link::url, link);
    if (!printsOnly) {
      Browser.open(link.url(), console);
    }
  }

  private Link linkOfProvider(Target.Cluster cluster, Console console) {
    var url = InstalledBridge.url(cluster.client(), namespace.name());
    var key = OwnIdentity.key(console);
    try (var bridge = new BridgeClient(url, new SignedClient(url, key, null))) {
      var link = link(bridge);
      joinSampleProject(cluster, link.identityKey(), console);
      if (!link.provider()) {
        console.progress(
            "for the provider's pages, add %s to the chart value bridge.providerKeys"
                .formatted(link.identityKey()));
      }
      return link;
    }
  }

  private static void joinSampleProject(Target.Cluster cluster, String key, Console console) {
    var project = cluster.client().resources(Project.class).withName(SAMPLE_PROJECT).get();
    if (project != null && project.getSpec().admins().isEmpty()) {
      cluster.project(SAMPLE_PROJECT).projects().putMember(new Admin(key, Role.OWNER));
      console.progress("your key is now the owner of project " + SAMPLE_PROJECT);
    }
  }

  private static Link link(BridgeClient bridge) {
    var reply = bridge.post(BridgeClient.path("sign-in", "links"), Map.of());
    var url = reply.path("url").asText();
    if (!Browser.isWebUrl(url)) {
      throw new Failure(bridge.url() + " answered with no web address: tell the provider");
    }
    return new Link(url, bridge.identityKey(), reply.path("provider").asBoolean());
  }
}
