package network.mandala.crds.agent;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/**
 * Database servers of its own for the agent; it finds their URLs and passwords in its environment.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Databases(
    @JsonPropertyDescription("MySQL, at MYSQL_URL.") Database mysql,
    @JsonPropertyDescription("MongoDB, at MONGO_URL.") Database mongo,
    @JsonPropertyDescription("Redis, at REDIS_URL.") Database redis) {

  /** No database. */
  public static Databases none() {
    return new Databases(null, null, null);
  }
}
