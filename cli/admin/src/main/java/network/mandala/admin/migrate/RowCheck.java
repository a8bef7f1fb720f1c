package network.mandala.admin.migrate;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.crds.project.Admin;
import network.mandala.crds.project.Network;
import network.mandala.crds.project.Role;
import network.mandala.domain.HostName;
import network.mandala.http.Json;
import network.mandala.identity.HexId;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.PrivateKey;
import network.mandala.identity.PublicKey;

/**
 * Checks a row of the older database. A wrong part is left out with a note that names its column
 * and never its value. Pure.
 */
final class RowCheck {
  private static final BigDecimal ALL_SATOSHIS = BigDecimal.valueOf(2_100_000_000_000_000L);
  private static final int LONGEST_NAME = 100;
  private static final int MOST_ADMINS = 100;
  private static final int MOST_VARIABLES = 200;

  private final SourceRow row;
  private final List<String> notes = new ArrayList<>();

  /** The row cannot become a project. */
  static final class InvalidRow extends RuntimeException {
    InvalidRow(String reason) {
      super(reason);
    }
  }

  private RowCheck(SourceRow row) {
    this.row = row;
  }

  /**
   * @throws InvalidRow if its ID, network or balance is wrong, or nobody could use it
   */
  static SourceProject of(SourceRow row) {
    return new RowCheck(row).project();
  }

  private SourceProject project() {
    if (!HexId.isValid(row.uuid())) {
      throw new InvalidRow("project_uuid must be 32 lowercase hex digits");
    }
    var key = privateKey();
    return new SourceProject(
        row.uuid(),
        name(),
        network(),
        balanceSatoshis(),
        admins(),
        domains(),
        key,
        row.requiresFunding() && !key.isEmpty(),
        variables(),
        List.copyOf(notes));
  }

  private String name() {
    var name = row.name();
    if (name.codePointCount(0, name.length()) > LONGEST_NAME) {
      notes.add("name is cut to %d characters".formatted(LONGEST_NAME));
      return name.substring(0, name.offsetByCodePoints(0, LONGEST_NAME));
    }
    return name.isEmpty() ? null : name;
  }

  private Network network() {
    return switch (row.network()) {
      case "mainnet" -> Network.MAIN;
      case "testnet" -> Network.TEST;
      default -> throw new InvalidRow("network must be mainnet or testnet");
    };
  }

  /** Rounds in the tenant's favor. */
  private long balanceSatoshis() {
    var exact = row.balanceSatoshis();
    if (exact.abs().compareTo(ALL_SATOSHIS) > 0) {
      throw new InvalidRow("balance is more than all satoshis that exist");
    }
    var whole = exact.setScale(0, RoundingMode.CEILING);
    if (whole.compareTo(exact) != 0) {
      notes.add("balance %s is rounded up".formatted(exact.stripTrailingZeros().toPlainString()));
    }
    return whole.longValueExact();
  }

  /** The older node does not record the creator, who is the first admin. A tie makes two owners. */
  private List<Admin> admins() {
    var admins = new LinkedHashMap<String, Admin>();
    String firstAddedAt = null;
    for (var member : row.admins()) {
      try {
        var key = PublicKey.parse(member.identityKey()).hex();
        firstAddedAt = firstAddedAt == null ? member.addedAt() : firstAddedAt;
        var role = member.addedAt().equals(firstAddedAt) ? Role.OWNER : Role.ADMIN;
        admins.putIfAbsent(key, new Admin(key, role));
      } catch (InvalidKey e) {
        notes.add("an admin is left out: identity_key is no public key");
      }
    }
    if (admins.isEmpty()) {
      throw new InvalidRow("project_admins has no valid identity_key for it");
    }
    if (admins.size() > MOST_ADMINS) {
      notes.add("only the first %d of %d admins are kept".formatted(MOST_ADMINS, admins.size()));
    }
    return admins.values().stream().limit(MOST_ADMINS).toList();
  }

  private Map<String, String> domains() {
    var domains = new TreeMap<String, String>();
    domain(domains, "backend_custom_domain", row.agentDomain(), "AGENT");
    domain(domains, "frontend_custom_domain", row.frontendDomain(), "FRONTEND");
    return domains;
  }

  private void domain(Map<String, String> domains, String column, String text, String target) {
    if (text.isEmpty()) {
      return;
    }
    var host = HostName.normalise(text);
    if (host.isEmpty()) {
      notes.add(column + " is left out: it is no host name");
    } else if (domains.putIfAbsent(host.get(), target) != null) {
      notes.add(column + " is left out: the agent has the same");
    }
  }

  private String privateKey() {
    if (row.privateKey().isEmpty() && !row.requiresFunding()) {
      return "";
    }
    try {
      PrivateKey.parse(row.privateKey());
      return row.privateKey().toLowerCase(Locale.ROOT);
    } catch (InvalidKey e) {
      notes.add("private_key is left out: it is no secp256k1 key of 64 hex digits");
      return "";
    }
  }

  private Map<String, String> variables() {
    var variables = new TreeMap<String, String>();
    var all = agentConfig().properties();
    for (var variable : all) {
      var value = variable.getValue();
      if (variable.getKey().matches("[A-Za-z_]\\w{0,252}")
          && !value.isNull()
          && variables.size() < MOST_VARIABLES) {
        variables.put(variable.getKey(), value.isTextual() ? value.textValue() : value.toString());
      }
    }
    if (variables.size() < all.size()) {
      notes.add(
          "%d of agent_config's variables are left out: null, wrongly named, or beyond %d"
              .formatted(all.size() - variables.size(), MOST_VARIABLES));
    }
    return variables;
  }

  private JsonNode agentConfig() {
    JsonNode config;
    try {
      config = Json.PLAIN.readTree(row.agentConfig());
    } catch (JsonProcessingException mayHoldSecrets) {
      config = Json.object().arrayNode();
    }
    if (!config.isObject() && !config.isMissingNode() && !config.isNull()) {
      notes.add("agent_config is left out: it is no JSON object");
    }
    return config;
  }
}
