package network.mandala.admin.install;

import java.util.LinkedHashMap;
import java.util.stream.Collectors;
import network.mandala.cli.connection.ClusterOption;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.terminal.file.Checkout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Prints what a shell needs to work with the cluster: {@code eval "$(./mandala env)"}. */
@Command(
    name = "env",
    description =
        "Prints the variables for working with the cluster; use it as: eval \"$(./mandala env)\"")
public final class EnvCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private ClusterOption cluster;

  @Override
  public void run() {
    var checkout = Checkout.find();
    var running =
        cluster
            .select(checkout)
            .running()
            .orElseThrow(() -> new Failure("no cluster runs here: start one with ./mandala up"));
    var variables = new LinkedHashMap<String, String>();
    variables.put("KUBECONFIG", running.kubeconfig().toString());
    variables.put("PATH", checkout.root() + ":" + checkout.programs() + ":$PATH");
    output.console().answer(() -> exports(variables), variables);
  }

  /** Quoted so that {@code $PATH} alone is expanded. */
  private static String exports(LinkedHashMap<String, String> variables) {
    return variables.entrySet().stream()
        .map(entry -> "export " + entry.getKey() + "=\"" + entry.getValue() + "\"")
        .collect(Collectors.joining("\n"));
  }
}
