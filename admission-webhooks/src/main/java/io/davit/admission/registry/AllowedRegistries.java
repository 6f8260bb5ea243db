package io.davit.admission.registry;

import io.davit.model.image.ImageReference;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The hosts that the service may contact. Clients choose image names, so this restricts every request, including those
 * for tokens and those that follow a redirect.
 *
 * @param entries hosts with an optional port; {@code *.} matches subdomains, and {@code http://} turns TLS off
 */
public record AllowedRegistries(List<String> entries) {

    private static final String HTTP_PREFIX = "http://";
    private static final Pattern ENTRY_PATTERN = Pattern.compile("(http://)?(\\*\\.)?[a-z0-9][a-z0-9.-]*(:[0-9]+)?");

    /** @throws IllegalArgumentException if an entry is invalid */
    public AllowedRegistries {
        entries = entries.stream().map(ImageReference::normalizedRegistry).toList();
        for (String each : entries) {
            if (!ENTRY_PATTERN.matcher(each).matches()) {
                throw new IllegalArgumentException("the registry '" + each
                        + "' must be a host, such as ghcr.io, *.example.com or http://registry.example.com:5000");
            }
        }
    }

    /** Returns the first entry that allows a normalized host. */
    public Optional<String> findEntry(String host) {
        return entries.stream()
                .filter(entry -> {
                    String allowed = entry.replace(HTTP_PREFIX, "");
                    return allowed.equals(host)
                            || (allowed.startsWith("*.") && host.endsWith(allowed.substring(1)))
                            || (allowed.equals(ImageReference.DOCKER_HUB) && host.equals("auth.docker.io"));
                })
                .findFirst();
    }

    /** Returns the message for a host that is not allowed. */
    public static String rejectionMessage(String host) {
        return host + " is not in the chart value imageVerification.registries";
    }

    String baseUrl(String registry) {
        return (usesPlainHttp(registry) ? HTTP_PREFIX : "https://")
                + (registry.equals(ImageReference.DOCKER_HUB) ? "registry-1.docker.io" : registry);
    }

    void requireAllowed(URI url) throws RegistryException {
        String host = ImageReference.normalizedRegistry(url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort()));
        if (findEntry(host).isEmpty()) {
            throw new RegistryException(rejectionMessage(host));
        }
        if (!"https".equals(url.getScheme()) && !usesPlainHttp(host)) {
            throw new RegistryException(rejectionMessage(HTTP_PREFIX + host));
        }
    }

    private boolean usesPlainHttp(String host) {
        return findEntry(host).orElse("").startsWith(HTTP_PREFIX);
    }
}
