package network.mandala.bridge.info;

import network.mandala.runtime.config.ConfigReader;

/** What the public offer says besides prices. Empty: not set. */
public record OfferSettings(String name, String topUpUrl) {
  public static OfferSettings read(ConfigReader in) {
    return new OfferSettings(
        in.text("public.name", "", "the provider's name; shown publicly; empty: the domain"),
        in.text("public.topUpUrl", "", "where tenants top up; shown publicly"));
  }
}
