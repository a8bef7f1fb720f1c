import com.sun.tools.javac.api.JavacTaskImpl;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.ToolProvider;

/**
 * Analyzes the listed files with javac, and fails on their warnings. The javac command would also
 * analyze every source that they use. The arguments are the list's path, then javac's options.
 */
@SuppressWarnings("DefaultPackage") // It runs as a single source file.
final class Lint {
  private Lint() {}

  public static void main(String[] arguments) throws IOException {
    var compiler = ToolProvider.getSystemJavaCompiler();
    var diagnostics = new DiagnosticCollector<JavaFileObject>();
    var files = compiler.getStandardFileManager(diagnostics, null, StandardCharsets.UTF_8);
    var listed = new LinkedHashSet<JavaFileObject>();
    var paths = Files.readAllLines(Path.of(arguments[0]));
    files.getJavaFileObjectsFromStrings(paths).forEach(listed::add);
    var options = List.of(arguments).subList(1, arguments.length);

    var task = (JavacTaskImpl) compiler.getTask(null, files, diagnostics, options, null, listed);
    task.analyze(task.enter());

    var findings =
        diagnostics.getDiagnostics().stream()
            .filter(one -> one.getKind() != Diagnostic.Kind.NOTE)
            // The warning for sun.misc.Signal cannot be suppressed.
            .filter(one -> !"compiler.warn.sun.proprietary".equals(one.getCode()))
            .filter(
                one -> one.getKind() == Diagnostic.Kind.ERROR || listed.contains(one.getSource()))
            .toList();
    findings.forEach(System.out::println);
    System.out.printf("%d files, %d findings%n", listed.size(), findings.size());
    System.exit(findings.isEmpty() ? 0 : 1);
  }
}
