package network.mandala.gateway.manifest;

import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * The configured parts of the manifest.
 *
 * @param router receives the manifest; empty for none
 * @param bands capacity classes of cpu, ram, disk, net and gpu
 * @param maxBytes per request
 */
public record ManifestSettings(
    URI router,
    List<String> roles,
    Map<String, String> bands,
    List<String> formats,
    String version,
    int maxBytes) {}
