package network.mandala.mesh.sandbox;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.mandala.mesh.files.AppFiles;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.FileModes;

/** Runs programs as plain processes of the mesh's user. */
final class NoSandbox implements Sandbox {
  @Override
  public boolean isolates() {
    return false;
  }

  @Override
  public void check(AppFiles files) {
    for (var path : files.paths()) {
      if (Sandbox.isNeededFor(path)) {
        throw new Failure(
            ("the file %s needs isolation, which this mesh lacks: install bubblewrap, or use"
                    + " /app/NAME, which the program finds as NAME in its working folder")
                .formatted(path));
      }
    }
  }

  @Override
  public Prepared prepare(Spec spec) throws IOException {
    check(spec.files());
    var app = spec.program().getParent();
    for (var path : spec.files().paths()) {
      var file = app.resolve(Path.of(APP).relativize(Path.of(path)));
      FileModes.createPrivateFolders(file.getParent());
      FileModes.createPrivate(file, spec.files().content(path));
      FileModes.set(file, "r--------");
    }
    return new Prepared(List.of(), app.toString());
  }

  @Override
  public Optional<ProcessHandle> findProgram(ProcessHandle wrapper) {
    return Optional.of(wrapper);
  }
}
