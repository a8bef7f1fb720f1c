package network.mandala.tenant.service.archive;

import network.mandala.tenant.api.Archives;
import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.archive.ImportState;

/** How an import gets the stopped agents that it loads. */
interface Creation {
  ImportState check(String agent, String archive, ArchivedAgent content);

  void create(String agent, String archive, ArchivedAgent content);

  /** Returns when no program of the agent can write any more. */
  void awaitStop(String agent);

  /** It refuses a name that is taken. */
  record New(Archives archives) implements Creation {
    @Override
    public ImportState check(String agent, String archive, ArchivedAgent content) {
      return archives.check(agent, archive, content);
    }

    @Override
    public void create(String agent, String archive, ArchivedAgent content) {
      archives.create(agent, archive, content);
    }

    @Override
    public void awaitStop(String agent) {
      // It has never run.
    }
  }
}
