package network.mandala.suite;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * Copies a jar, and gives its classes for Java 5 the stack maps and the version of Java 8. The
 * class cache leaves older ones out, and picocli's would be read and verified at every start. The
 * same jar gives the same bytes. Its classes must be on the class path.
 */
public final class StackMaps {
  private StackMaps() {}

  /** The arguments are the jar and its copy. */
  public static void main(String[] arguments) throws IOException {
    copy(Path.of(arguments[0]), Path.of(arguments[1]));
  }

  static void copy(Path jar, Path copy) throws IOException {
    try (var in = new ZipInputStream(Files.newInputStream(jar));
        var out = new ZipOutputStream(Files.newOutputStream(copy))) {
      for (var entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        var same = new ZipEntry(entry.getName());
        same.setTimeLocal(entry.getTimeLocal());
        out.putNextEntry(same);
        var content = in.readAllBytes();
        out.write(entry.getName().endsWith(".class") ? withStackMaps(content) : content);
      }
    }
  }

  private static byte[] withStackMaps(byte[] content) {
    var files = ClassFile.of(ClassFile.StackMapsOption.GENERATE_STACK_MAPS);
    var model = files.parse(content);
    if (model.majorVersion() >= ClassFile.JAVA_6_VERSION) {
      return content;
    }
    ClassTransform version =
        (type, part) ->
            type.with(
                part instanceof ClassFileVersion
                    ? ClassFileVersion.of(ClassFile.JAVA_8_VERSION, 0)
                    : part);
    return files.transformClass(
        model, version.andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)));
  }
}
