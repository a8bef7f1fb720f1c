package network.mandala.activator.caller;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * An informer's store that keeps a small value in place of each object, and finds it by address.
 * The informer gets back objects that have only a name. Thread-safe.
 */
final class AddressStore<R extends HasMetadata, V> implements ItemStore<R> {
  private final Supplier<R> empty;
  private final Function<R, List<String>> addresses;
  private final Function<R, V> value;
  private final Map<String, Entry<V>> byKey = new ConcurrentHashMap<>();
  private final Map<InetAddress, List<Entry<V>>> byAddress = new ConcurrentHashMap<>();

  private record Entry<V>(String key, List<InetAddress> addresses, V value) {}

  AddressStore(Supplier<R> empty, Function<R, List<String>> addresses, Function<R, V> value) {
    this.empty = empty;
    this.addresses = addresses;
    this.value = value;
  }

  List<V> at(InetAddress address) {
    return byAddress.getOrDefault(address, List.of()).stream().map(Entry::value).toList();
  }

  @Override
  public synchronized R put(String key, R object) {
    var parsed = addresses.apply(object).stream().map(InetAddress::ofLiteral).toList();
    var entry = new Entry<>(key, parsed, value.apply(object));
    var before = byKey.put(key, entry);
    for (var address : parsed) {
      byAddress.put(address, Stream.concat(others(address, key), Stream.of(entry)).toList());
    }
    if (before == null) {
      return null;
    }
    before.addresses().stream().filter(it -> !parsed.contains(it)).forEach(it -> release(it, key));
    return named(key);
  }

  @Override
  public synchronized R remove(String key) {
    var before = byKey.remove(key);
    if (before == null) {
      return null;
    }
    before.addresses().forEach(address -> release(address, key));
    return named(key);
  }

  private void release(InetAddress address, String key) {
    var rest = others(address, key).toList();
    byAddress.compute(address, (_, _) -> rest.isEmpty() ? null : rest);
  }

  private Stream<Entry<V>> others(InetAddress address, String key) {
    return byAddress.getOrDefault(address, List.of()).stream().filter(it -> !it.key().equals(key));
  }

  private R named(String key) {
    var metadata = new ObjectMeta();
    metadata.setNamespace(key.substring(0, key.indexOf('/')));
    metadata.setName(key.substring(key.indexOf('/') + 1));
    var object = empty.get();
    object.setMetadata(metadata);
    return object;
  }

  @Override
  public String getKey(R object) {
    return Cache.metaNamespaceKeyFunc(object);
  }

  @Override
  public R get(String key) {
    return byKey.containsKey(key) ? named(key) : null;
  }

  @Override
  public Stream<String> keySet() {
    return byKey.keySet().stream();
  }

  @Override
  public Stream<R> values() {
    return keySet().map(this::named);
  }

  @Override
  public int size() {
    return byKey.size();
  }

  @Override
  public boolean isFullState() {
    return false;
  }
}
