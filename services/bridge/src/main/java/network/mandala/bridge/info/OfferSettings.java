package network.mandala.bridge.info;

import java.net.URI;
import java.nio.file.Path;
import network.mandala.runtime.config.ConfigReader;

/** What the public offer says besides prices. Empty or null: not set. */
public record OfferSettings(
    String name,
    String topUpUrl,
    String contact,
    String termsUrl,
    String privacyUrl,
    String abuseContact,
    boolean gpusByDefault,
    boolean confidential,
    String inferenceUrl,
    Path cliFolder,
    URI marketUrl) {
  public static OfferSettings read(ConfigReader in) {
    return new OfferSettings(
        in.text("public.name", "", "the provider's name; shown publicly; empty: the domain"),
        in.text("public.topUpUrl", "", "where tenants top up; shown publicly"),
        in.text("public.contact", "", "an email address or https URL for tenants; shown publicly"),
        in.text("public.termsUrl", "", "the https URL of the terms of service; shown publicly"),
        in.text("public.privacyUrl", "", "the https URL of the privacy policy; shown publicly"),
        in.text(
            "public.abuseContact",
            "",
            "an email address or https URL for complaints; shown publicly"),
        in.flag("public.gpusByDefault", false, "whether new projects may use GPUs"),
        in.flag("public.confidential", false, "whether confidential VMs are on offer"),
        in.text("public.inferenceUrl", "", "the gateway's public URL, with /v1; shown publicly"),
        Path.of(
            in.text(
                "public.cliFolder",
                "/opt/mandala/cli",
                "directory with the command line that tenants download")),
        in.uriOrNull(
            "marketUrl",
            "the market's health port in the cluster; unset: no other providers are listed"));
  }
}
