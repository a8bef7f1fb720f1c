package network.mandala.gateway.standalone;

import java.util.List;
import java.util.Optional;
import network.mandala.gateway.pool.Pools;
import network.mandala.gateway.pool.ServedModel;
import network.mandala.gateway.pool.Slot;
import network.mandala.inference.RunnerLoad;

/** The node's own model, which is neither announced nor sold while its llama-server is down. */
record SupervisedPools(Pools pool, SupervisedBackend backend) implements Pools {
  @Override
  public List<ServedModel> models(Optional<String> project) {
    return isReady() ? pool.models(project) : List.of();
  }

  /** llama-server answers to any name, and the node would sign that another model had run. */
  @Override
  public Optional<ServedModel> find(String modelId, Optional<String> project) {
    return pool.findDeclared(modelId, project);
  }

  @Override
  public void requireAvailable() {
    backend.awaitAddress();
  }

  @Override
  public Slot take(String modelId, Optional<String> project) {
    return pool.take(modelId, project);
  }

  @Override
  public RunnerLoad load() {
    return pool.load();
  }

  @Override
  public boolean isReady() {
    return pool.isReady();
  }

  @Override
  public void close() {
    pool.close();
  }
}
