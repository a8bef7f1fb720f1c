package network.mandala.cluster;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.Config;
import io.fabric8.kubernetes.api.model.ConfigBuilder;
import io.fabric8.kubernetes.api.model.NamedAuthInfo;
import io.fabric8.kubernetes.api.model.NamedCluster;
import io.fabric8.kubernetes.api.model.NamedContext;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Kubeconfig files, read together as kubectl reads them: what several define is taken from the
 * first, and files that are missing are passed over.
 */
public final class Kubeconfig {
  private final List<Path> files;
  private final Map<String, NamedContext> contexts = new LinkedHashMap<>();
  private final Map<String, NamedCluster> clusters = new LinkedHashMap<>();
  private final Map<String, NamedAuthInfo> users = new LinkedHashMap<>();
  private String current = "";

  private Kubeconfig(List<Path> files) {
    this.files = files;
  }

  /** The files of the variable KUBECONFIG, whether they exist or not; empty when it is not set. */
  public static List<Path> variable(Map<String, String> environment) {
    return Stream.of(environment.getOrDefault("KUBECONFIG", "").split(File.pathSeparator))
        .filter(name -> !name.isBlank())
        .map(Path::of)
        .toList();
  }

  /** Where kubectl looks without that variable. */
  public static Path standardFile(Map<String, String> environment) {
    var home = environment.getOrDefault("HOME", System.getProperty("user.home"));
    return Path.of(home, ".kube", "config");
  }

  /** The files of KUBECONFIG, else that of the local cluster. They need not exist. */
  public static List<Path> implied(Map<String, String> environment) {
    var variable = variable(environment);
    var state = environment.getOrDefault("MANDALA_STATE", "/var/lib/mandala-cluster");
    return variable.isEmpty() ? List.of(Path.of(state, "pki", "admin.kubeconfig")) : variable;
  }

  /**
   * Reads the files that exist.
   *
   * @throws ClusterException when there is none, or one is no kubeconfig
   */
  public static Kubeconfig read(List<Path> files) {
    var found = files.stream().filter(Files::exists).toList();
    if (found.isEmpty()) {
      throw new ClusterException("there is no kubeconfig " + names(files));
    }
    var kubeconfig = new Kubeconfig(found);
    found.forEach(kubeconfig::add);
    return kubeconfig;
  }

  /**
   * The context with this name.
   *
   * @throws ClusterException when there is none, with the names that there are
   */
  public KubeconfigContext context(String name) {
    var context = contexts.get(name);
    if (context == null) {
      throw new ClusterException(
          "there is no context %s in %s%s".formatted(name, names(files), known()));
    }
    var cluster = clusters.get(context.getContext().getCluster());
    if (cluster == null || cluster.getCluster().getServer() == null) {
      throw new ClusterException(
          "the context %s names the cluster %s, whose address is not in %s"
              .formatted(name, context.getContext().getCluster(), names(files)));
    }
    var user = users.get(context.getContext().getUser());
    var alone =
        new ConfigBuilder()
            .withApiVersion("v1")
            .withKind("Config")
            .withCurrentContext(name)
            .withContexts(context)
            .withClusters(cluster)
            .withUsers(user == null ? List.of() : List.of(user))
            .build();
    return new KubeconfigContext(name, cluster.getCluster().getServer(), alone);
  }

  /**
   * The context that kubectl takes when none is named.
   *
   * @throws ClusterException when the files do not say
   */
  public KubeconfigContext currentContext() {
    if (current.isEmpty()) {
      throw new ClusterException(
          "%s has no current context: name one with --context%s".formatted(names(files), known()));
    }
    return context(current);
  }

  boolean isCurrent(String name) {
    return current.equals(name);
  }

  private String known() {
    return contexts.isEmpty()
        ? ", which has none"
        : ". It has: " + contexts.keySet().stream().sorted().collect(Collectors.joining(", "));
  }

  private static String names(List<Path> files) {
    return files.stream().map(Path::toString).collect(Collectors.joining(" or "));
  }

  private void add(Path file) {
    var config = parse(file);
    for (var context : nullToEmpty(config.getContexts())) {
      if (context.getContext() != null) {
        contexts.putIfAbsent(context.getName(), context);
      }
    }
    for (var cluster : nullToEmpty(config.getClusters())) {
      if (cluster.getCluster() != null) {
        makeAbsolute(file, cluster.getCluster());
        clusters.putIfAbsent(cluster.getName(), cluster);
      }
    }
    for (var user : nullToEmpty(config.getUsers())) {
      if (user.getUser() != null) {
        makeAbsolute(file, user.getUser());
        users.putIfAbsent(user.getName(), user);
      }
    }
    if (current.isEmpty() && config.getCurrentContext() != null) {
      current = config.getCurrentContext();
    }
  }

  /** The parser's own words would show a piece of the file, which may be a password. */
  private static Config parse(Path file) {
    String text;
    try {
      text = Files.readString(file);
    } catch (IOException e) {
      throw new ClusterException(file + " cannot be read as a kubeconfig", e);
    }
    try {
      var config = text.isBlank() ? new Config() : KubeconfigYaml.read(text);
      if (config.getKind() == null || "Config".equals(config.getKind())) {
        return config;
      }
    } catch (RuntimeException e) {
      throw new ClusterException(file + " is not a kubeconfig", e);
    }
    throw new ClusterException(file + " is not a kubeconfig");
  }

  private static <T> List<T> nullToEmpty(List<T> list) {
    return list == null ? new ArrayList<>() : list;
  }

  private static void makeAbsolute(Path file, Cluster cluster) {
    cluster.setCertificateAuthority(absolute(file, cluster.getCertificateAuthority()));
  }

  private static void makeAbsolute(Path file, AuthInfo user) {
    user.setClientCertificate(absolute(file, user.getClientCertificate()));
    user.setClientKey(absolute(file, user.getClientKey()));
    user.setTokenFile(absolute(file, user.getTokenFile()));
    var program = user.getExec();
    // A bare name is looked for on the search path.
    if (program != null
        && program.getCommand() != null
        && program.getCommand().contains(File.separator)) {
      program.setCommand(absolute(file, program.getCommand()));
    }
  }

  /** Names of files are relative to the kubeconfig that has them. */
  private static String absolute(Path file, String named) {
    return named == null || named.isEmpty()
        ? named
        : file.toAbsolutePath().resolveSibling(named).normalize().toString();
  }
}
