package network.mandala.tenant.service.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import network.mandala.crds.agent.Agent;
import network.mandala.http.Json;
import network.mandala.tenant.api.error.TenantError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingChangeTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {} | scaling.sessionAffinity=visitor ports=80,81 | {ports: [80, 81], scaling: {sessionAffinity: Visitor}}
          {} | command=["a,b",1] resources.cpu=2 | {command: ["a,b", "1"], resources: {cpu: "2"}}
          {} | databases={"redis":{"memory":"1Gi"}} | {databases: {redis: {memory: 1Gi}}}
          {} | databases.redis={} databases.redis.size=900Ti | {databases: {redis: {size: 900Ti}}}
          {databases: {redis: {memory: 1Gi}}} | databases.redis={} | {}
          {scaling: {replicas: 2}} | scaling.sleep={} | {scaling: {replicas: null, sleep: {}}}
          {scaling: {replicas: 0}} | scaling.sleep={} | {scaling: {sleep: {}}}
          {scaling: {sleep: {}}} | scaling.replicas=2 | {scaling: {replicas: 2}}
          {scaling: {sleep: {}}, healthCheck: {path: /up}} | ports=[] | {ports: [], healthCheck: null, scaling: {sleep: null}}
          {} | healthCheck.path=/up healthCheck.startupSeconds=600 | {healthCheck: {path: /up, startupSeconds: 600}}
          {} | scaling.min=3 | {scaling: {min: 3, max: 3}}
          {resources: {memoryLimit: 512Mi}} | resources.memory=1Gi | {resources: {memory: 1Gi, memoryLimit: 1Gi}}
          {resources: {memoryLimit: 2Gi}} | resources.memory=1Gi | {resources: {memory: 1Gi}}
          {resources: {cpu: "2"}} | resources.cpuLimit=500m | {resources: {cpu: 500m, cpuLimit: 500m}}
          {healthCheck: {path: /up}} | healthCheck.command=["true"] | {healthCheck: {path: null, command: ["true"]}}
          {healthCheck: {}, scaling: {max: 4}} | schedule.cron=@daily | {healthCheck: null, schedule: {cron: "@daily"}, scaling: {max: 1}}
          {storage: {size: 2Gi}} | -storage.size | {}
          {release: r1, databases: {redis: {}}} | databases.redis.size=9Gi | {databases: {redis: {size: 9Gi}}}
          """)
  void writesWhatIsAskedAndWhatMustFollow(String spec, String request, String patch) {
    assertThat((JsonNode) change(spec, request).patch())
        .isEqualTo(Json.PLAIN.valueToTree(Serialization.unmarshal("---\n" + patch, Map.class)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {} | scaling.targetCPU=6.5 | is a whole number
          {} | scaling.targetCPU=99999999999 | is a whole number
          {} | resources.memory=512 | is a size such as
          {} | resources.memory=1GB | is a size such as
          {} | resources.cpu=1Gi | is a number of cores
          {} | resources.cpu= | --unset resources.cpu
          {} | scaling.sleep=true | is a section
          {} | scaling.sessionAffinity=yes | is one of
          {} | command=node | is a list in JSON
          {} | args=[] | --unset args
          {} | scaling={"min":1} scaling.min=2 | is given twice
          {} | scaling.min=2 -scaling | both set and unset
          {} | scaling.replicas=2 scaling.sleep={} | would have no effect
          {} | databases.mysql.memory=1Gi | also set databases.mysql={}
          {} | storage.size=1Gi | also set storage={}
          {} | healthCheck.startupSeconds=600 | also set healthCheck.path
          {} | build={"npmrc":{"name":"other"}} | --from-file build.npmrc
          {} | build.npmrc.name=other | --from-file build.npmrc
          {} | frontend={"domains":["a.org"]} | mandala domain add
          {} | secretEnv.A.name=other | mandala agent env set --secret
          {} | -price | mandala agent access
          {} | hostAliases.a,access=b | has no field
          {ports: []} | scaling.sleep={} | without a port
          {type: openclaw} | scaling.sleep={} | cannot sleep
          {source: {image: a}} | build.command=make | is not built
          {release: r1} | resources.cpu=1 | --to newest
          """)
  void refusesWhatCannotWork(String spec, String request, String why) {
    assertThatThrownBy(() -> change(spec, request))
        .isInstanceOf(TenantError.class)
        .hasMessageContaining(why);
  }

  @Test
  void recordsTheSectionsThatItAddsAndTheValuesThatFollow() {
    var change =
        change("{scaling: {replicas: 2}}", "scaling.min=2 scaling.sleep.afterIdleSeconds=60");

    assertThat(change.after().paths())
        .containsExactly(
            "scaling.max", "scaling.min", "scaling.sleep", "scaling.sleep.afterIdleSeconds");
    assertThat(String.join("\n", change.notes()))
        .contains("scaling.max follows", "pods (2) is removed");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          resources.cpu | hunter2 | takes no file
          envFrom | hunter2 | cannot be set here
          build.npmrc | ' ' | not empty
          databases.redis.backup.s3Secret | hunter2 | line 1
          databases.redis.backup.s3Secret | S3_URL=hunter2 | lack S3_ACCESS_KEY_ID
          databases.redis.backup.s3Secret | S3_URL=hunter2;S3_ACCESS_KEY_ID=a;S3_SECRET_ACCESS_KEY=b;ENCRYPTION_KEY=c | S3_URL must
          databases.redis.backup.s3Secret | S3_URL=https://s3.example.com/b?hunter2;S3_ACCESS_KEY_ID=a;S3_SECRET_ACCESS_KEY=b;ENCRYPTION_KEY=c | S3_URL must
          databases.redis.backup.s3Secret | S3_URL=https://a/b;S3_ACCESS_KEY_ID=a;S3_SECRET_ACCESS_KEY=b;ENCRYPTION_KEY=hunter2 | 64 hexadecimal
          """)
  void aWrongFileIsRefusedWithoutItsContent(String path, String lines, String why) {
    assertThatThrownBy(() -> SettingFile.parse("shop", path, lines.replace(';', '\n')))
        .hasMessageContaining(why)
        .hasMessageNotContaining("hunter2");
  }

  @ParameterizedTest
  @CsvSource({
    "-databases.redis.backup, 8, newest 7 backups of redis",
    "-databases.redis.backup.keep, 8, newest 7 backups of redis",
    "-databases.redis.backup, 7, ''",
    "databases.redis.backup.keep=1, 2, newest 1 backups",
    "databases.redis.backup.keep=70, 60, newest 70 backups",
    "databases.redis.backup.keep=70, 59, ''"
  })
  void keepingFewerBackupsThanExistIsALoss(String request, int listed, String loss) {
    var change = change("{databases: {redis: {backup: {keep: 100}}}}", request);
    var agent =
        Serialization.unmarshal(
            "---\nstatus: {databases: [{name: redis, backups: %s}]}"
                .formatted(Collections.nCopies(listed, "{name: a}")),
            Agent.class);

    assertThat(change.backups().getFirst().losses(agent))
        .hasSize(loss.isEmpty() ? 0 : 1)
        .allMatch(text -> text.contains(loss));
    assertThat(change.notes()).anyMatch(note -> note.contains("deletes all but the newest"));
  }

  /** A word with a dash in front is unset. */
  private static SettingChange change(String spec, String request) {
    var values = new HashMap<String, String>();
    var unset = new HashSet<String>();
    for (var word : request.split(" ", -1)) {
      if (word.startsWith("-")) {
        unset.add(word.substring(1));
      } else {
        values.put(word.split("=", 2)[0], word.split("=", 2)[1]);
      }
    }
    var agent = Serialization.unmarshal("metadata: {name: shop}\nspec: " + spec, Agent.class);
    return SettingChange.of(agent, values, Map.of(), unset);
  }
}
