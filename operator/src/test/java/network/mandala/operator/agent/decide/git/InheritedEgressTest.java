package network.mandala.operator.agent.decide.git;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import network.mandala.crds.agent.AgentEgress;
import network.mandala.crds.agent.EgressSecret;
import network.mandala.http.Json;
import org.junit.jupiter.api.Test;

class InheritedEgressTest {
  @Test
  void eachSecretGoesOnlyToTheHostThatItsOwnerNamed() {
    for (int seed = 0; seed < 200; seed++) {
      var random = new Random(seed);
      var application = new Application();
      var steps = new ArrayList<String>();
      while (steps.size() < 15) {
        steps.add(application.step(random));

        var expected = new TreeMap<>(application.inherited);
        expected.putAll(application.ofService);
        assertThat(application.rules()).as("seed %d: %s", seed, steps).isEqualTo(expected);
      }
    }
  }

  /** A parent and its service. They have few names and hosts, so that these often coincide. */
  private static final class Application {
    final Map<String, EgressSecret> ofParent = new TreeMap<>();
    final Map<String, EgressSecret> ofService = new TreeMap<>();
    Map<String, EgressSecret> inherited = Map.of();
    ObjectNode service = Json.object();

    Application() {
      commit(false);
    }

    String step(Random random) {
      var rule =
          new EgressSecret("S" + random.nextInt(2), List.of(random.nextInt(2) + ".test"), null);
      return switch (random.nextInt(6)) {
        case 0, 1 -> {
          ofParent.put(rule.name(), rule);
          commit(true);
          yield "the parent hides " + rule;
        }
        case 2 -> {
          ofParent.remove(rule.name());
          boolean isLimited = !ofParent.isEmpty() || random.nextBoolean();
          commit(isLimited);
          yield "the parent removes %s, limited: %b".formatted(rule.name(), isLimited);
        }
        case 3 -> {
          hideOwn(rule);
          yield "the service hides " + rule;
        }
        case 4 -> {
          var access = new PlannedAccess(Json.object().put("access", "members"), false);
          service = access.closeService(service).orElse(service);
          yield "the parent is closed";
        }
        default -> {
          var spec = service.withObject("/spec").deepCopy();
          service = PlannedAccess.apply(service, spec.put("suspend", true));
          yield "the service leaves the repository";
        }
      };
    }

    Map<String, EgressSecret> rules() {
      var rules = new TreeMap<String, EgressSecret>();
      var egress = InheritedEgress.in(service.path("spec"));
      if (egress != null) {
        egress.secrets().forEach(rule -> rules.put(rule.name(), rule));
      }
      return rules;
    }

    private void hideOwn(EgressSecret rule) {
      ofService.put(rule.name(), rule);
      var rules = rules();
      rules.put(rule.name(), rule);
      addSecret(service.withObject("/spec"), rule.name(), "of-service");
      limit(service.withObject("/spec"), rules);
    }

    private void commit(boolean isLimited) {
      var plan = Json.object();
      plan.putObject("source").put("image", "a");
      ofParent.keySet().forEach(name -> addSecret(plan, name, "of-parent"));
      if (isLimited) {
        limit(plan, ofParent);
      }
      // A service with a secret of its own keeps all its limits when its parent's end.
      if (isLimited || ofService.isEmpty()) {
        inherited = Map.copyOf(ofParent);
      }
      service = PlannedAccess.inherit(service, plan);
    }

    private static void addSecret(ObjectNode spec, String name, String secret) {
      spec.withObjectProperty("secretEnv").putObject(name).put("name", secret).put("key", name);
    }

    private static void limit(ObjectNode spec, Map<String, EgressSecret> rules) {
      var egress = new AgentEgress(List.of(), List.copyOf(rules.values()));
      spec.set("egress", Json.PLAIN.valueToTree(egress));
    }
  }
}
