package network.mandala.tenant.api.request;

import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mandala.tenant.api.error.TenantError;

/**
 * What an InferenceJob is asked to do; what is null stays as the resource has it by itself.
 *
 * @param model that does it; null: a program
 * @param program null: a model
 * @param secret whether the prompt is for those alone who may read Secrets
 */
public record RequestedJob(
    String model,
    Program program,
    String prompt,
    boolean secret,
    Integer maxTokens,
    Long budgetSatoshis,
    Integer priority,
    Instant deadline) {
  /** The key of the Secret that has the prompt. */
  public static final String KEY = "prompt";

  private static final int RANDOM_BYTES = 5;

  public RequestedJob {
    TenantError.require(
        prompt != null && (model == null) != (program == null),
        "a job needs a prompt, and either a model or a program");
  }

  /** An image that does the job. */
  public record Program(String image, List<String> args, String cpu, String memory, Integer gpu) {
    Map<String, Object> fields() {
      var resources = new LinkedHashMap<String, Object>();
      put(resources, "cpu", cpu);
      put(resources, "memory", memory);
      put(resources, "gpu", gpu);
      var fields = new LinkedHashMap<String, Object>();
      put(fields, "image", image);
      put(fields, "args", args == null || args.isEmpty() ? null : args);
      put(fields, "resources", resources.isEmpty() ? null : resources);
      return fields;
    }
  }

  /** One that nobody else has. */
  public static String newName() {
    var random = new byte[RANDOM_BYTES];
    new SecureRandom().nextBytes(random);
    return "job-" + HexFormat.of().formatHex(random);
  }

  /** The Secret that has the prompt of a job. */
  public static String secretOf(String job) {
    return job + "-input";
  }

  /** The fields of the InferenceJob that the command line writes. */
  public Map<String, Object> spec(String name) {
    var spec = new LinkedHashMap<String, Object>();
    put(spec, "model", model);
    put(spec, "program", program == null ? null : program.fields());
    spec.put(
        "input",
        secret
            ? Map.of("secretRef", Map.of("name", secretOf(name), "key", KEY))
            : Map.of("text", prompt));
    put(spec, "maxTokens", maxTokens);
    put(spec, "budgetSatoshis", budgetSatoshis);
    put(spec, "priority", priority);
    put(
        spec,
        "deadline",
        deadline == null ? null : deadline.truncatedTo(ChronoUnit.SECONDS).toString());
    return spec;
  }

  private static void put(Map<String, Object> fields, String name, Object value) {
    if (value != null) {
      fields.put(name, value);
    }
  }
}
