package network.mandala.source.detect.python;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.plan.BuildPlan;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Step;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;

class SpaceTest {
  private static final String DRAWS = "import streamlit as st\nst.title('Boats')\n";

  private static BuildPlan plan(String... files) {
    return new PythonRules().plan(FilesOf.of(files), PlanRequest.NONE);
  }

  @Test
  void getsTheFrameworkThatItsHostWouldBring() {
    var plan =
        plan(
            "README.md",
            "---\ntitle: Boats 🚤\nsdk: streamlit\nsdk_version: \"1.50.0\"\napp_file: boats.py\npython_version: 3.11\n---\n# Boats\n",
            "requirements.txt",
            "pandas\n",
            "boats.py",
            DRAWS,
            "app.py",
            DRAWS);

    assertThat(plan.steps().stream().map(Step::command))
        .containsExactly("pip install -r requirements.txt", "pip install streamlit==1.50.0");
    assertThat(plan.processes().getFirst().command()).startsWith("streamlit run boats.py ");
    assertThat(plan.version().orElseThrow().value()).isEqualTo("3.11");
  }

  @Test
  void keepsTheVersionThatItsOwnListNames() {
    var plan =
        plan(
            "README.md",
            "---\nsdk: streamlit\nsdk_version: 1.50.0\n---\n",
            "requirements.txt",
            "streamlit==1.49.0\n",
            "app.py",
            DRAWS);

    assertThat(plan.steps().stream().map(Step::command))
        .containsExactly("pip install -r requirements.txt");
  }

  @Test
  void anOrdinaryReadmeSaysNothing() {
    assertThat(plan("README.md", "---\n\nsdk: gradio\n", "app.py", DRAWS).steps()).isEmpty();
    assertThat(plan("README.md", "# sdk: gradio\n---\n", "app.py", DRAWS).steps()).isEmpty();
  }
}
