package network.mandala.tenant.service.exec;

import io.fabric8.kubernetes.api.model.Pod;
import java.net.URI;
import java.net.URL;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What is to run, and where.
 *
 * @param words the program and its arguments
 * @param tty whether it has a terminal; then its errors come with its output
 */
public record PodCommand(Pod pod, List<String> words, boolean tty) {
  /** Opens bash where there is one. */
  private static final List<String> SHELL =
      List.of("/bin/sh", "-c", "if command -v bash >/dev/null; then exec bash; else exec sh; fi");

  public PodCommand {
    words = words.isEmpty() ? SHELL : List.copyOf(words);
  }

  /** Another command in the same container. */
  PodCommand with(List<String> other) {
    return new PodCommand(pod, other, tty);
  }

  /** The program's name, without the folder that it lies in. */
  public String program() {
    return words.equals(SHELL) ? "sh" : words.getFirst().replaceFirst("^.*/(?=.)", "");
  }

  URI at(URL server) {
    var base = server.toString().replaceFirst("/$", "");
    var arguments =
        words.stream()
            .map(word -> "&command=" + URLEncoder.encode(word, StandardCharsets.UTF_8))
            .collect(Collectors.joining());
    return URI.create(
        "%s/api/v1/namespaces/%s/pods/%s/exec?container=%s&stdin=true&stdout=true&stderr=%s&tty=%s%s"
            .formatted(
                base,
                pod.getMetadata().getNamespace(),
                pod.getMetadata().getName(),
                pod.getSpec().getContainers().getFirst().getName(),
                !tty,
                tty,
                arguments));
  }
}
