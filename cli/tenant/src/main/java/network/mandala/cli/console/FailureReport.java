package network.mandala.cli.console;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintWriter;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.nio.channels.ClosedChannelException;
import network.mandala.kubernetes.admission.Rejection;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.terminal.Failure;
import network.mandala.text.PlainText;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/**
 * The one place where an exception becomes words and an exit code. A stack trace is shown for our
 * own mistakes only.
 */
public final class FailureReport implements IExecutionExceptionHandler {
  @Override
  public int handleExecutionException(
      Exception exception, CommandLine command, ParseResult parsed) {
    PrintWriter err = command.getErr();
    switch (exception) {
      case Failure failure -> err.println("mandala: " + failure.getMessage());
      case TenantError refused ->
          err.println(
              "mandala: "
                  + PlainText.lines(
                      RefusedFields.withOptions(
                          refused.getMessage(),
                          option ->
                              refused.code() == ErrorCode.INVALID
                                  && command.getParseResult().hasMatchedOption(option))));
      case KubernetesClientException refused ->
          err.println(
              "mandala: "
                  + RefusedFields.withOptions(
                      explain(refused), command.getParseResult()::hasMatchedOption));
      default -> {
        err.println("mandala: this is a bug in mandala, please report it with these lines:");
        exception.printStackTrace(err);
      }
    }
    err.flush();
    return CommandLine.ExitCode.SOFTWARE;
  }

  public static String explain(KubernetesClientException refused) {
    return switch (refused.getCode()) {
      case 401 ->
          "the cluster does not accept the credentials of this kubeconfig: get a new one (locally:"
              + " eval \"$(./mandala env)\")";
      case 403 -> "the user of this kubeconfig lacks permission: " + statusMessage(refused);
      case 404 ->
          "the resource was not found ("
              + statusMessage(refused)
              + "). Is Mandala installed (./mandala status), and does the project exist?";
      case -1, 0 ->
          "the cluster does not answer: "
              + innermost(refused)
              + ". Is it running (./mandala status), and is it the right kubeconfig (KUBECONFIG,"
              + " --kubeconfig)?";
      default ->
          Rejection.messageOf(refused)
              .orElseGet(() -> "the cluster refused: " + statusMessage(refused));
    };
  }

  private static String statusMessage(KubernetesClientException refused) {
    return refused.getStatus() != null && refused.getStatus().getMessage() != null
        ? refused.getStatus().getMessage()
        : refused.getMessage();
  }

  /** The deepest cause says what happened; a refused connection has no words of its own. */
  private static String innermost(Throwable thrown) {
    Throwable deepest = thrown;
    while (deepest.getCause() != null && !(deepest instanceof HttpConnectTimeoutException)) {
      deepest = deepest.getCause();
    }
    if (deepest instanceof ClosedChannelException || deepest instanceof ConnectException) {
      return "connection refused";
    }
    return Failure.words(deepest);
  }
}
