package network.mandala.suite;

import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.StreamSupport;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.w3c.dom.Node;

/** The main code of one module depends on another module. Both are named by their folders. */
record ModuleEdge(String from, String to) {
  static final String ALLOWED = "module-dependencies.yaml";

  static Set<ModuleEdge> loadAllowed() throws IOException {
    var edges = new HashSet<ModuleEdge>();
    try (var file = ModuleEdge.class.getResourceAsStream("/" + ALLOWED)) {
      for (var module : new YAMLMapper().readTree(file).properties()) {
        module.getValue().forEach(to -> edges.add(new ModuleEdge(module.getKey(), to.asText())));
      }
    }
    return edges;
  }

  static Set<ModuleEdge> imported(List<SourceFile> sources) {
    var moduleOf =
        sources.stream()
            .collect(toMap(SourceFile::packageName, SourceFile::module, (first, _) -> first));
    var edges = new HashSet<ModuleEdge>();
    for (var file : sources) {
      file.usedPackages()
          .forEach(used -> edges.add(new ModuleEdge(file.module(), moduleOf.get(used))));
    }
    edges.removeIf(edge -> edge.from.equals(edge.to));
    return edges;
  }

  /** Leaves out test jars and the test scope, which the root POM can give to an artifact. */
  static Set<ModuleEdge> loadDeclared() throws Exception {
    var moduleOf = new HashMap<String, String>();
    for (var module : select(".", "/project/modules/module")) {
      moduleOf.put(select(module, "/project/artifactId").getFirst(), module);
    }
    var ours = "//dependency[groupId='network.mandala'][not(type='test-jar')]";
    var forTests = select(".", ours + "[scope='test']/artifactId");
    var edges = new HashSet<ModuleEdge>();
    for (var module : moduleOf.values()) {
      var artifacts = new HashSet<>(select(module, ours + "[not(scope)]/artifactId"));
      forTests.forEach(artifacts::remove);
      artifacts.addAll(select(module, ours + "[scope!='test']/artifactId"));
      artifacts.forEach(artifact -> edges.add(new ModuleEdge(module, moduleOf.get(artifact))));
    }
    return edges;
  }

  private static List<String> select(String module, String xpath) throws Exception {
    var file = Path.of("../..", module, "pom.xml").toFile();
    var pom = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(file);
    var nodes =
        XPathFactory.newDefaultInstance()
            .newXPath()
            .evaluateExpression(xpath, pom, XPathNodes.class);
    return StreamSupport.stream(nodes.spliterator(), false).map(Node::getTextContent).toList();
  }

  @Override
  public String toString() {
    return from + " -> " + to;
  }
}
