package network.mandala.builder;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import network.mandala.registry.artifact.Limits;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.TransportCommand;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.eclipse.jgit.api.errors.InvalidRemoteException;
import org.eclipse.jgit.api.errors.JGitInternalException;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.EmptyProgressMonitor;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.transport.RefSpec;
import org.eclipse.jgit.transport.TagOpt;
import org.eclipse.jgit.transport.UsernamePasswordCredentialsProvider;
import org.eclipse.jgit.treewalk.TreeWalk;

/**
 * One commit of a repository, without its history.
 *
 * @param revision empty: the default branch
 * @param token TOKEN or USER:TOKEN; empty for a public repository
 */
record GitCheckout(String url, String revision, String token, Limits limits) {
  private static final int QUIET_SECONDS = 30;

  /**
   * @param name what to ask the server for
   */
  record Revision(String name, String commit) {}

  Revision find() {
    if (ObjectId.isId(revision)) {
      return new Revision(revision, revision);
    }
    var refs = call(Git.lsRemoteRepository().setRemote(url));
    var names =
        revision.isEmpty()
            ? Stream.of(Constants.HEAD)
            : Stream.of(Constants.R_HEADS, Constants.R_TAGS, "").map(prefix -> prefix + revision);
    return names
        .flatMap(
            name ->
                refs.stream()
                    .filter(ref -> ref.getName().equals(name) && ref.getObjectId() != null))
        .findFirst()
        .map(
            ref ->
                new Revision(
                    ref.getName(),
                    Objects.requireNonNullElse(ref.getPeeledObjectId(), ref.getObjectId()).name()))
        .orElseThrow(
            () ->
                new BuildFailed(
                    Reason.SOURCE_NOT_FOUND,
                    "%s has no %s: set spec.source.git.revision to a full commit ID or to one of %s."
                        .formatted(
                            url,
                            revision.isEmpty() ? "default branch" : "branch or tag " + revision,
                            refs.stream()
                                .map(Ref::getName)
                                .filter(name -> name.startsWith(Constants.R_HEADS))
                                .map(Repository::shortenRefName)
                                .sorted()
                                .limit(5)
                                .toList())));
  }

  /** Returns the commit, which is a newer one if the branch has moved. */
  String write(Revision wanted, Path folder) throws IOException {
    try (var git = Git.init().setDirectory(folder.toFile()).call()) {
      var size = new DownloadLimit(folder.resolve(".git/objects"), limits.expandedBytes());
      try {
        call(
            git.fetch()
                .setRemote(url)
                .setRefSpecs(new RefSpec("+" + wanted.name() + ":refs/fetched"))
                .setDepth(1)
                .setTagOpt(TagOpt.NO_TAGS)
                .setProgressMonitor(size));
      } catch (BuildFailed e) {
        throw size.exceeded ? tooLarge() : e;
      }
      if (size.exceeded) {
        throw tooLarge();
      }
      var commit =
          git.getRepository()
              .parseCommit(
                  git.getRepository()
                      .resolve(ObjectId.isId(wanted.name()) ? wanted.name() : "refs/fetched"));
      requireWithinLimits(git.getRepository(), commit);
      git.checkout().setName(commit.name()).call();
      return commit.name();
    } catch (GitAPIException | JGitInternalException e) {
      throw new BuildFailed(
          Reason.SOURCE_INVALID,
          "The files of %s cannot be checked out: %s".formatted(url, e.getMessage()),
          e);
    }
  }

  private void requireWithinLimits(Repository repository, RevCommit commit) throws IOException {
    try (var tree = new TreeWalk(repository)) {
      tree.addTree(commit.getTree());
      long bytes = 0;
      for (int entries = 1; tree.next(); entries++) {
        if (tree.isSubtree()) {
          tree.enterSubtree();
        } else if (!FileMode.GITLINK.equals(tree.getRawMode(0))) {
          bytes += tree.getObjectReader().getObjectSize(tree.getObjectId(0), Constants.OBJ_BLOB);
        }
        if (bytes > limits.expandedBytes() || entries > limits.files()) {
          throw tooLarge();
        }
      }
    }
  }

  private BuildFailed tooLarge() {
    return new BuildFailed(
        Reason.SOURCE_TOO_LARGE,
        "%s has more than %s or %d files at this commit, which is the limit: remove large files, or push a folder."
            .formatted(url, Sizes.words(limits.expandedBytes()), limits.files()));
  }

  private <T> T call(TransportCommand<?, T> command) {
    command.setTimeout(QUIET_SECONDS);
    if (!token.isEmpty()) {
      var login = (token.contains(":") ? token : "oauth2:" + token).split(":", 2);
      command.setCredentialsProvider(new UsernamePasswordCredentialsProvider(login[0], login[1]));
    }
    try {
      return command.call();
    } catch (InvalidRemoteException e) {
      throw new BuildFailed(
          Reason.SOURCE_NOT_FOUND,
          "There is no repository at %s, or the token may not read it: correct spec.source.git."
              .formatted(url),
          e);
    } catch (GitAPIException | JGitInternalException e) {
      if (String.valueOf(e.getMessage())
          .matches(
              "(?s).*(not authorized|Authentication is required|authentication not supported|not permitted).*")) {
        throw new BuildFailed(
            Reason.SOURCE_NOT_FOUND,
            "%s %s: give one that may read it in spec.source.git.secret (--git-token)."
                .formatted(url, token.isEmpty() ? "needs a token" : "refuses the token"),
            e);
      }
      throw new BuildFailed(
          Reason.DOWNLOAD_FAILED,
          "%s cannot be fetched (%s): check that it is a Git address that the project's builds may reach."
              .formatted(url, String.valueOf(e.getMessage()).replace(url + ": ", "")),
          e);
    }
  }

  /** JGit asks after each object. The pack that arrives lies directly in this folder. */
  private static final class DownloadLimit extends EmptyProgressMonitor {
    private final Path objects;
    private final long mostBytes;
    private boolean exceeded;

    DownloadLimit(Path objects, long mostBytes) {
      this.objects = objects;
      this.mostBytes = mostBytes;
    }

    @Override
    public boolean isCancelled() {
      exceeded |=
          Stream.of(objects.toFile().listFiles(File::isFile)).mapToLong(File::length).sum()
              > mostBytes;
      return exceeded;
    }
  }
}
