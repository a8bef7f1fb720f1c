package network.mandala.source.detect.python;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Step;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DjangoTest {
  private static final String GUNICORN = "exec gunicorn --bind 0.0.0.0:$PORT --threads 8 ";

  private static String manage(String settings) {
    return "import os\nos.environ.setdefault(\"DJANGO_SETTINGS_MODULE\", \""
        + settings
        + "\")\nfrom django.core.management import execute_from_command_line\n";
  }

  private static String wsgi(String settings) {
    return "import os\nfrom django.core.wsgi import get_wsgi_application\n"
        + "os.environ.setdefault('DJANGO_SETTINGS_MODULE', '"
        + settings
        + "')\napplication = get_wsgi_application()\n";
  }

  private static Map<String, String> project() {
    var files = new LinkedHashMap<String, String>();
    files.put("requirements.txt", "Django\ngunicorn\n");
    files.put("manage.py", manage("club.settings"));
    files.put("club/wsgi.py", wsgi("club.settings"));
    files.put(
        "club/settings.py",
        "WSGI_APPLICATION = 'club.wsgi.application'\nDATABASES = {'default': {'NAME': 'db'}}\n");
    return files;
  }

  private static BuildPlan plan(Map<String, String> files) {
    return new PythonRules().plan(FilesOf.map(files), PlanRequest.NONE);
  }

  private static String command(Map<String, String> files) {
    return plan(files).processes().getFirst().command();
  }

  @Test
  void anApplicationThatNamesNoSettingsGetsAWarning() {
    var files = project();
    assertThat(plan(files).notes()).isEmpty();

    files.put("club/wsgi.py", "application = get_wsgi_application()\n");

    assertThat(plan(files).notes())
        .singleElement()
        .asString()
        .startsWith("Warning: club/wsgi.py names no settings");
  }

  @Test
  void migrationsRunBeforeEachStart() {
    assertThat(command(project()))
        .isEqualTo("python manage.py migrate --noinput && " + GUNICORN + "club.wsgi:application");
  }

  @Test
  void aProjectWithoutADatabaseOnlyStarts() {
    var files = project();
    files.put("club/settings.py", "WSGI_APPLICATION = \"club.wsgi.application\"\n");

    assertThat(command(files)).isEqualTo(GUNICORN.substring(5) + "club.wsgi:application");
  }

  @Test
  void aProjectMayLieOneFolderDown() {
    var files = new LinkedHashMap<String, String>();
    project()
        .forEach(
            (path, text) ->
                files.put(path.equals("requirements.txt") ? path : "web/" + path, text));

    assertThat(command(files))
        .isEqualTo(
            "cd web && python manage.py migrate --noinput && "
                + GUNICORN
                + "club.wsgi:application");
  }

  @Test
  void settingsMayBeAFolderAndTheOnesOfTheServerCountForAllCommands() {
    var files = project();
    files.remove("club/settings.py");
    files.put("manage.py", manage("config.settings.local"));
    files.put("config/wsgi.py", wsgi("config.settings.production"));
    files.put(
        "config/settings/base.py",
        "WSGI_APPLICATION = \"config.wsgi.application\"\nDATABASES = {'default': x}\n");
    files.put("config/settings/production.py", "from .base import *\n");

    var plan = plan(files);

    assertThat(plan.processes().getFirst().command()).endsWith("config.wsgi:application");
    assertThat(plan.environment())
        .containsEntry("DJANGO_SETTINGS_MODULE", "config.settings.production");
  }

  @Test
  void webSocketsAreServedByUvicorn() {
    var files = project();
    files.put("club/asgi.py", "application = ProtocolTypeRouter({})\n");
    files.put(
        "club/settings.py",
        "WSGI_APPLICATION = 'club.wsgi.application'\nASGI_APPLICATION = 'club.asgi.application'\n");

    assertThat(command(files))
        .isEqualTo("uvicorn club.asgi:application --host 0.0.0.0 --port $PORT");
  }

  @Test
  void staticFilesAreCollectedWhenThereIsAFolderForThem() {
    assertThat(plan(project()).steps()).extracting(Step::kind).doesNotContain(Step.Kind.BUILD);
    var files = project();
    files.merge(
        "club/settings.py",
        "SECRET_KEY = os.environ['CLUB_SECRET']\nSTATIC_ROOT = BASE_DIR / 'static'\n",
        String::concat);

    assertThat(plan(files).steps())
        .filteredOn(step -> step.kind() == Step.Kind.BUILD)
        .singleElement()
        .extracting(Step::command)
        .asString()
        .startsWith(
            "SECRET_KEY=only-for-the-build CLUB_SECRET=only-for-the-build python manage.py collectstatic --noinput || ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ALLOWED_HOSTS = [] | true",
        "ALLOWED_HOSTS: list[str] = [ ] | true",
        "ALLOWED_HOSTS = ['*'] | false",
        "ALLOWED_HOSTS = []; ALLOWED_HOSTS.append(host) | false",
        "ALLOWED_HOSTS = []; django_heroku.settings(locals()) | false",
      })
  void whoLetsNobodyInIsTold(String settings, boolean told) {
    var files = project();
    files.merge("club/settings.py", settings.replace("; ", "\n") + "\n", String::concat);

    assertThat(String.join("", plan(files).notes()).contains("club/settings.py")).isEqualTo(told);
  }

  @Test
  void settingsForRenderAreBuiltAsThere() {
    var files = project();
    files.merge("club/settings.py", "DEBUG = 'RENDER' not in os.environ\n", String::concat);
    var request = PlanRequest.NONE.withBuildCommand("./build.sh", "render.yaml");

    assertThat(new PythonRules().plan(FilesOf.map(files), request).steps())
        .last()
        .extracting(Step::command)
        .isEqualTo("export RENDER=true && ./build.sh");
  }

  @Test
  void aSingleFileThatServesItselfIsRun() {
    var files = new LinkedHashMap<String, String>();
    files.put("requirements.txt", "Django\nwaitress\n");
    files.put(
        "main.py",
        """
        import os
        from django.core.wsgi import get_wsgi_application
        application = get_wsgi_application()
        if __name__ == "__main__":
            from waitress import serve
            serve(application, port=int(os.environ.get("PORT", "8000")))
        """);

    assertThat(command(files)).isEqualTo("python main.py");
  }
}
