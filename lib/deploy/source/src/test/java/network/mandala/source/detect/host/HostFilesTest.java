package network.mandala.source.detect.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.plan.Process;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class HostFilesTest {
  private static HostFacts read(String... namesAndTexts) {
    return HostFiles.read(FilesOf.of(namesAndTexts));
  }

  /** The facts in one line: processes, then build, site, port and health check. */
  private static String inShort(HostFacts facts) {
    var parts =
        Stream.concat(
            facts.processes().stream()
                .map(
                    process ->
                        process.name() + (process.listens() ? "! " : " ") + process.command()),
            Stream.of(
                    part("build", facts.buildCommand()),
                    part("site", facts.siteFolder()),
                    part("port", facts.port()),
                    part("health", facts.healthCheck()),
                    part("release", facts.release()))
                .flatMap(Optional::stream));
    return String.join(" | ", parts.toList());
  }

  private static Optional<String> part(String name, Optional<? extends Found<?>> found) {
    return found.map(one -> name + " " + one.value());
  }

  static List<Arguments> files() {
    return List.of(
        Arguments.of(
            "railway.json",
            """
            {"build": {"builder": "NIXPACKS", "buildCommand": "npm ci && npm run build:all"},
             "deploy": {"startCommand": "node out/main.js", "healthcheckPath": "/up",
                        "preDeployCommand": ["npm run migrate", "npm run seed"]}}
            """,
            "web! (npm run migrate && npm run seed) && exec node out/main.js"
                + " | build npm run build:all | health /up"),
        Arguments.of(
            "railway.json",
            "{\"deploy\": {\"preDeployCommand\": \"flask db upgrade\"}}",
            "release flask db upgrade"),
        Arguments.of(
            "railway.toml",
            """
            [build]
            buildCommand = "npm install"
            [deploy]
            startCommand = "cd api && npm start"
            restartPolicyType = "never"
            """,
            "web! cd api && npm start"),
        Arguments.of(
            "railway.toml",
            "[deploy]\nstartCommand = \"./report\"\ncronSchedule = \"0 3 * * *\"",
            "worker ./report"),
        Arguments.of(
            "railpack.json",
            """
            {"steps": {"install": {"commands": ["npm ci"]}, "build": {"commands": ["./make.sh"]}},
             "deploy": {"startCommand": "./serve"}}
            """,
            "web! ./serve | build ./make.sh"),
        Arguments.of(
            "nixpacks.toml",
            """
            [phases.setup]
            nixPkgs = ["...", "ffmpeg"]
            [phases.install]
            cmds = ["pip install -r requirements.txt", "cd ui && npm install"]
            [phases.build]
            cmds = ["cd ui && npm run build"]
            [start]
            cmd = "gunicorn shop:app -b 0.0.0.0:$PORT"
            """,
            "web! gunicorn shop:app -b 0.0.0.0:$PORT"
                + " | build (cd ui && npm install) && (cd ui && npm run build)"),
        Arguments.of(
            "render.yaml",
            """
            services:
              - type: web
                runtime: python
                name: tides
                buildCommand: pip install --upgrade pip && pip install -r requirements.txt && ./prepare.sh
                startCommand: uvicorn tides:app --host 0.0.0.0 --port 10000
                healthCheckPath: /healthz
              - type: redis
                name: cache
              - type: worker
                name: mailer
                startCommand: python mail.py
            databases: [{name: tides}]
            """,
            "web! uvicorn tides:app --host 0.0.0.0 --port 10000 | mailer python mail.py"
                + " | build ./prepare.sh | port 10000 | health /healthz"),
        Arguments.of(
            "render.yaml",
            """
            services:
              - {type: web, name: a, rootDir: backend, startCommand: node a.js}
              - {type: web, name: b, rootDir: ./, startCommand: node b.js,
                 envVars: [{key: PORT, value: 4000}]}
            """,
            "web! node b.js | port 4000"),
        Arguments.of(
            "render.yaml",
            """
            services:
              - {type: web, env: static, buildCommand: yarn; yarn build, staticPublishPath: ./dist}
            """,
            "build yarn build | site dist"),
        Arguments.of(
            "render.yaml",
            "services: [{type: static_site, buildCommand: make site, publishPath: site/out}]",
            "build make site | site site/out"),
        Arguments.of(
            "fly.toml",
            """
            app = 'harbor'
            [build]
            [env]
              PORT = '3000'
            [deploy]
              release_command = 'bin/rails db:prepare'
            [processes]
              jobs = 'bin/jobs'
              app = 'bin/rails server'
            [http_service]
              internal_port = 8080
              processes = ['app']
              [[http_service.checks]]
                path = '/up'
            [[vm]]
              memory = '1gb'
            """,
            "web! bin/rails db:prepare && exec bin/rails server | jobs bin/jobs"
                + " | port 8080 | health /up"),
        Arguments.of(
            "fly.toml",
            """
            processes = []
            [experimental]
            cmd = "start.sh"
            [[services]]
            internal_port = 8_080
              [[services.http_checks]]
              path = "/ready"
              [services.http_checks.headers]
            """,
            "web! start.sh | port 8080 | health /ready"),
        Arguments.of("fly.toml", "[processes]\napp = 'python bot.py'", "worker python bot.py"),
        Arguments.of(
            "heroku.yml",
            """
            build:
              docker: {web: Dockerfile}
            release:
              image: web
              command:
                - rake db:migrate
            run:
              worker: {command: [sidekiq], image: web}
              web: puma -C config/puma.rb
            """,
            "web! rake db:migrate && exec puma -C config/puma.rb | worker sidekiq"),
        Arguments.of(
            "app.json",
            """
            {"name": "harbor", "scripts": {"postdeploy": "rake db:seed"},
             "healthchecks": {"web": [{"type": "startup", "path": "/alive", "port": 5000}]}}
            """,
            "port 5000 | health /alive"),
        Arguments.of("app.json", "{\"expo\": {\"name\": \"tides\"}}", ""),
        Arguments.of(
            "docker-compose.yml",
            """
            version: "3.8"
            x-common: &common {restart: always}
            services:
              db: {image: "postgres:16", ports: ["5432:5432"]}
              shop:
                <<: *common
                build: .
                command: ["node", "shop.js", "--motto", "fresh fish"]
                ports: ["127.0.0.1:8080:3000/tcp"]
            """,
            "web! node shop.js --motto 'fresh fish' | port 3000"),
        Arguments.of(
            "compose.yaml",
            "services: {app: {build: {context: .}, command: npm run dev, ports: [{target: 5173}]}}",
            "port 5173"),
        Arguments.of(
            "compose.yaml",
            "services: {a: {build: ./a, ports: ['80']}, b: {build: ./b, ports: ['81']}}",
            ""),
        Arguments.of(
            "vercel.json",
            "{\"buildCommand\": \"npm run docs\", \"outputDirectory\": \"docs/out/\"}",
            "build npm run docs | site docs/out"),
        Arguments.of("vercel.json", "{\"buildCommand\": \"OUTPUT=vercel astro build\"}", ""),
        Arguments.of(
            "vercel.json",
            "{\"buildCommand\": \"npm run vercel-build\"}",
            "build npm run vercel-build"),
        Arguments.of(
            "netlify.toml",
            "[build]\ncommand = 'nuxt build --preset netlify_edge'\npublish = 'dist'",
            ""),
        Arguments.of(
            "netlify.toml",
            "[build]\ncommand = 'hugo --environment=netlify'",
            "build hugo --environment=netlify"),
        Arguments.of("vercel.json", "{\"buildCommand\": null, \"outputDirectory\": \".next\"}", ""),
        Arguments.of(
            "netlify.toml",
            """
            [build]
              publish = "/"
              command = "hugo --minify" # the theme is a module
            [[redirects]]
              from = "/*"
            """,
            "build hugo --minify | site "));
  }

  @ParameterizedTest
  @MethodSource("files")
  void eachHostsFileIsRead(String name, String text, String facts) {
    assertThat(inShort(read(name, text))).isEqualTo(facts);
  }

  @Test
  void theProcfileSaysHowItStartsAndOthersAddWhatItCannotSay() {
    var facts =
        read(
            "Procfile", "web: gunicorn tides:app",
            "railway.json", "{\"deploy\": {\"startCommand\": \"x\", \"healthcheckPath\": \"/up\"}}",
            "fly.toml", "[deploy]\nrelease_command = '/app/bin/migrate'",
            "netlify.toml", "[build]\ncommand = 'make site'\npublish = 'site'");

    assertThat(inShort(facts)).isEqualTo("web! gunicorn tides:app | health /up");
    assertThat(facts.healthCheck()).contains(new Found<>("/up", "railway.json"));
  }

  @Test
  void aReleaseCommandAloneRunsBeforeWhateverStartsTheProgram() {
    var facts = read("Procfile", "release: bin/rails db:migrate");

    assertThat(facts.processes()).isEmpty();
    assertThat(facts.afterRelease(List.of(Process.web(new Found<>("bin/rails server", "Gemfile")))))
        .containsExactly(
            new Process("web", "bin/rails db:migrate && exec bin/rails server", true, "Gemfile"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "railway.json | {\"deploy\": {",
        "fly.toml     | app = = 3",
        "render.yaml  | services: [",
      })
  void aFileThatCannotBeReadIsANote(String name, String text) {
    var facts = read(name, text, "app.json", "{\"healthchecks\":{\"web\":[{\"path\":\"/up\"}]}}");

    assertThat(inShort(facts)).isEqualTo("health /up");
    assertThat(facts.notes())
        .singleElement()
        .asString()
        .startsWith(name)
        .endsWith("The file is not used.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[]               | railway.json",
        "\"text\"         | vercel.json",
        "42               | app.json",
        "services: 3      | render.yaml",
        "services: [3, x] | compose.yaml",
        "run: [a]         | heroku.yml",
        "''               | fly.toml",
        "''               | render.yaml",
      })
  void otherShapesSayNothing(String text, String name) {
    assertThat(read(name, text)).isEqualTo(HostFacts.NONE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      nullValues = "-",
      value = {
        "uvicorn a:b --port 8000           | 8000",
        "gunicorn a:b -b 0.0.0.0:5000 -w 4 | 5000",
        "gunicorn --bind=:8080 a:b         | 8080",
        "gunicorn --bind [::]:8080 a:b     | 8080",
        "java -Dserver.port=9090 -jar a    | 9090",
        "PORT=3000 node a.js               | 3000",
        "python manage.py runserver 0:8000 | 8000",
        "php -S 0.0.0.0:8000               | 8000",
        "next start -p 3000                | 3000",
        "next start -p $PORT               | -",
        "gunicorn a:b --report 500         | -",
        "gunicorn a:b --bind unix:/tmp/9   | -",
        "gunicorn a:b -w 40                | -",
      })
  void aPortThatIsWrittenOutInTheCommandIsKnown(String command, Integer port) {
    assertThat(CommandLine.port(command)).isEqualTo(Optional.ofNullable(port));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "npm install                                       | ''",
        "npm ci --include=dev && npm run build             | npm run build",
        "npm i -g pnpm@9 && pnpm i --frozen-lockfile; make | make",
        "yarn && yarn build                                | yarn build",
        "npm install --prefix ui && npm run build          | npm install --prefix ui && npm run build",
        "npm install --prefix=ui                           | npm install --prefix=ui",
        "npm install && cd ui && npm install               | cd ui && npm install",
        "npm install left-pad                              | npm install left-pad",
        "python -m pip install -U pip setuptools && x      | x",
        "pip install -r requirements/live.txt              | pip install -r requirements/live.txt",
        "bundle install; bundle exec rake assets           | bundle exec rake assets",
        "go build -o app .                                 | go build -o app .",
      })
  void aBuildCommandLosesTheInstallationAtItsBeginning(String command, String rest) {
    assertThat(UsualInstallation.without(command)).isEqualTo(rest);
  }
}
