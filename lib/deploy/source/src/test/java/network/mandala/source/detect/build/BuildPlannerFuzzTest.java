package network.mandala.source.detect.build;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import java.util.HashMap;
import java.util.List;
import network.mandala.fuzz.Mutations;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.source.PlanText;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

class BuildPlannerFuzzTest {

  static List<String> inputs() {
    return List.of(
"""
package.json
{"main":"a.js","engines":{"node":">=22.1 <25"},"packageManager":"pnpm@9.1.0","scripts":{"build":"tsc","start":"A=1 node a.js --port 80"},"dependencies":{"express":"^4"}}
--- a.js
require('express')().listen(3000, '0.0.0.0')
--- fly.toml
[http_service]
internal_port = 8080
""",
"""
pyproject.toml
[project]
requires-python = ">=3.11,<3.14"
dependencies = ["flask==3.0"]
--- app.py
from flask import Flask
app = Flask(__name__)
app.run(port=5000)
--- Procfile
web: gunicorn app:app -b :8000
""",
"""
Dockerfile
FROM a
ARG P=80
EXPOSE $P 81/tcp
""",
"""
go.mod
module a
go 1.26
--- main.go
package main
func main() { http.ListenAndServe(":80", nil) }
--- render.yaml
services: [{type: web, startCommand: ./a}]
""",
"""
Cargo.toml
[package]
name = "a"
rust-version = "1.90"
--- src/main.rs
fn main() {}
""",
"""
Gemfile
ruby '3.4.1'
gem 'puma'
--- config.ru
run App
""",
"""
pom.xml
<project><artifactId>spring-boot-maven-plugin</artifactId><java.version>21</java.version></project>
""");
  }

  @MethodSource("inputs")
  @FuzzTest
  void aFolderIsPlannedOrRefused(@NotNull String text) {
    var files = new HashMap<String, String>();
    for (var file : text.split("\n--- ", -1)) {
      var parts = file.split("\n", 2);
      if (parts.length == 2 && parts[0].matches("(\\w+/)?\\.?\\w[\\w.-]*")) {
        files.put(parts[0], parts[1]);
      }
    }
    try {
      assertThat(PlanText.of(BuildPlanner.plan(FilesOf.map(files), "", PlanRequest.NONE)))
          .isNotBlank();
    } catch (PlanRefused refused) {
      assertThat(refused.getMessage()).isNotBlank();
    }
  }

  @Test
  void holdsForSeededMutations() {
    Mutations.check(inputs(), this::aFolderIsPlannedOrRefused);
  }
}
