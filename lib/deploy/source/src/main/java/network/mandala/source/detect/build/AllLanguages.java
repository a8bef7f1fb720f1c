package network.mandala.source.detect.build;

import java.util.List;
import network.mandala.plan.Language;
import network.mandala.source.LanguageRules;
import network.mandala.source.detect.compiled.DotnetRules;
import network.mandala.source.detect.compiled.GoRules;
import network.mandala.source.detect.compiled.HugoRules;
import network.mandala.source.detect.compiled.JavaRules;
import network.mandala.source.detect.compiled.PhpRules;
import network.mandala.source.detect.compiled.RubyRules;
import network.mandala.source.detect.compiled.RustRules;
import network.mandala.source.detect.compiled.StaticRules;
import network.mandala.source.detect.node.NodeRules;
import network.mandala.source.detect.python.PythonRules;

/** The rules of all languages. */
final class AllLanguages {

  /** Of one language there may be several, the more special ones first. */
  record Rules(Language language, LanguageRules rules) {}

  static final NodeRules NODE = new NodeRules();

  /** In the order in which they are tried where several fit. */
  static final List<Rules> RULES =
      List.of(
          new Rules(Language.JAVA, new JavaRules()),
          new Rules(Language.GO, new GoRules()),
          new Rules(Language.RUST, new RustRules()),
          new Rules(Language.RUBY, new RubyRules()),
          new Rules(Language.PYTHON, new HugoRules()),
          new Rules(Language.PYTHON, new PythonRules()),
          new Rules(Language.NODE, NODE),
          new Rules(Language.PHP, new PhpRules()),
          new Rules(Language.DOTNET, new DotnetRules()),
          new Rules(Language.STATIC, new StaticRules()));

  private AllLanguages() {}
}
