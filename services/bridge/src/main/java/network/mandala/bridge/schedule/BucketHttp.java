package network.mandala.bridge.schedule;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import network.mandala.bridge.outbound.GuardedClients;
import network.mandala.runtime.AddressRules;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.io.entity.InputStreamEntity;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.ssl.SSLContexts;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpResponse;

/**
 * The way to the bucket of one export, whose server a tenant has chosen. It reaches only allowed
 * addresses, and bounds the answers that the S3 client keeps in memory. Not thread-safe.
 */
final class BucketHttp implements SdkHttpClient {
  /** A page of 1,000 names has about a third of it. */
  private static final int MAX_ANSWER_BYTES = 1 << 20;

  private static final int MAX_TOTAL_BYTES = 16 << 20;
  private static final Set<String> SET_BY_CLIENT = Set.of("content-length", "expect");

  private final CloseableHttpClient http;
  private long totalBytes;

  BucketHttp(AddressRules rules) {
    http = GuardedClients.create(rules, SSLContexts.createDefault(), Duration.ofMinutes(1));
  }

  @Override
  public ExecutableHttpRequest prepareRequest(HttpExecuteRequest wanted) {
    var head = wanted.httpRequest();
    var request = new HttpUriRequestBase(head.method().name(), head.getUri());
    head.forEachHeader(
        (name, values) -> {
          if (!SET_BY_CLIENT.contains(name.toLowerCase(Locale.ROOT))) {
            values.forEach(value -> request.addHeader(name, value));
          }
        });
    long length = head.firstMatchingHeader("content-length").map(Long::parseLong).orElse(0L);
    wanted
        .contentStreamProvider()
        .ifPresent(
            body -> request.setEntity(new InputStreamEntity(body.newStream(), length, null)));
    boolean isDownload = head.method() == SdkHttpMethod.GET && head.numRawQueryParameters() == 0;
    return new ExecutableHttpRequest() {
      @Override
      public HttpExecuteResponse call() throws IOException {
        var answer = send(request);
        var body =
            answer.getEntity() == null
                ? InputStream.nullInputStream()
                : answer.getEntity().getContent();
        boolean isStreamed = isDownload && answer.getCode() == 200;
        var fields = SdkHttpResponse.builder().statusCode(answer.getCode());
        for (var header : answer.getHeaders()) {
          totalBytes += header.getValue().length();
          // The S3 client would unpack such a body without a limit.
          if (!header.getName().equalsIgnoreCase("content-encoding")) {
            fields.appendHeader(header.getName(), header.getValue());
          }
        }
        return HttpExecuteResponse.builder()
            .response(fields.build())
            .responseBody(
                AbortableInputStream.create(isStreamed ? body : whole(body, request), this))
            .build();
      }

      @Override
      public void abort() {
        request.cancel();
      }
    };
  }

  private ClassicHttpResponse send(HttpUriRequestBase request) throws IOException {
    try {
      return http.executeOpen(null, request, null);
    } catch (IOException _) {
      // All causes have one text, so that it tells nothing about the provider's network.
      throw new IOException(
          "the server does not answer. It needs a public address, and for https a trusted certificate");
    }
  }

  private InputStream whole(InputStream body, HttpUriRequestBase request) throws IOException {
    var bytes = body.readNBytes(MAX_ANSWER_BYTES + 1);
    totalBytes += bytes.length;
    if (bytes.length > MAX_ANSWER_BYTES || totalBytes > MAX_TOTAL_BYTES) {
      request.cancel();
      throw new IOException("the server's answers are too long");
    }
    return new ByteArrayInputStream(bytes);
  }

  @Override
  public void close() {
    http.close(CloseMode.IMMEDIATE);
  }
}
