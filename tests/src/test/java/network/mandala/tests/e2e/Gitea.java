package network.mandala.tests.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import network.mandala.http.Json;

/** A real Git server as an agent of a test's project, with the user ada. */
record Gitea(TestProject project, String url) {
  static final String LOGIN = "ada:a-long-password";
  private static final String START =
      """
    export HOME=/tmp GITEA_WORK_DIR=/tmp
    mkdir -p /tmp/custom/conf
    printf '%s\\n' '[server]' HTTP_PORT=8080 DISABLE_SSH=true OFFLINE_MODE=true '[database]' DB_TYPE=sqlite3 '[security]' INSTALL_LOCK=true \\
      '[webhook]' ALLOWED_HOST_LIST=private '[cron.update_checker]' ENABLED=false >/tmp/custom/conf/app.ini
    gitea migrate >/dev/null
    gitea admin user create --admin --username ada --password a-long-password --email ada@example.test --must-change-password=false
    exec gitea web
    """;

  static Gitea start(TestProject project) {
    project.apply(
        "gitea",
        Json.text(
            Map.of(
                "source",
                Map.of("image", "10.43.0.20:5000/mandala/gitea:1"),
                "command",
                List.of("/bin/sh", "-ec", START),
                "resources",
                Map.of("memoryLimit", "1Gi"))));
    project.awaitReason("gitea", "Ready", "Running");
    var url = project.agent("gitea").get().getStatus().url();
    Web.awaitWords(url + "api/v1/version", "version");
    // As if it were on the internet: builds reach it, and it reaches the bridge.
    TestCluster.client()
        .resourceList(
            """
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: to-gitea}
    spec:
      podSelector: {matchLabels: {mandala.network/component: build}}
      policyTypes: [Egress]
      egress: [{to: [{podSelector: {matchLabels: {mandala.network/agent: gitea}}}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: from-gitea}
    spec:
      podSelector: {matchLabels: {mandala.network/agent: gitea}}
      policyTypes: [Ingress, Egress]
      ingress: [{from: [{podSelector: {matchLabels: {mandala.network/component: build}}}]}]
      egress: [{to: [{namespaceSelector: {}, podSelector: {matchLabels: {app.kubernetes.io/component: bridge}}}]}]
    """)
        .inNamespace(project.namespace())
        .create();
    return new Gitea(project, url);
  }

  /** The JSON may have single quotes. */
  void call(String method, String path, String json) throws IOException, InterruptedException {
    try (var http = HttpClient.newHttpClient()) {
      var answer =
          http.send(
              HttpRequest.newBuilder(URI.create(url + "api/v1/" + path))
                  .method(method, HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
                  .header("content-type", "application/json")
                  .header(
                      "authorization",
                      "Basic " + Base64.getEncoder().encodeToString(LOGIN.getBytes(UTF_8)))
                  .build(),
              HttpResponse.BodyHandlers.ofString());
      assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 299);
    }
  }

  /** Commits the folder, pushes it, and returns the commit. */
  String push(Path folder, String repository, String branch) {
    return CommandLine.run(
            "sh",
            "-ec",
            "cd \"$0\"; git init -q; git add .; git -c user.name=ada -c user.email=ada@example.test commit -qm change; git -c http.proxy= push -q \"$1\" \"HEAD:refs/heads/$2\"; git rev-parse HEAD",
            folder.toString(),
            url.replace("//", "//" + LOGIN + "@") + repository,
            branch)
        .ok();
  }
}
