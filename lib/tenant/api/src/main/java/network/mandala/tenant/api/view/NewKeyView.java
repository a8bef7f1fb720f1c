package network.mandala.tenant.api.view;

/**
 * A key that was just made, as it is shown.
 *
 * @param key what programs send
 * @param expiresAt null: never
 * @param parent as in {@link KeyView}
 */
public record NewKeyView(
    long id, String key, String project, String name, String expiresAt, String parent) {}
