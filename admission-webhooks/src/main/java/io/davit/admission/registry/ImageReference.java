package io.davit.admission.registry;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * A normalized container image reference.
 *
 * @param registry a host in lowercase, with its port unless that is 443
 * @param version the digest if there is one, because a runtime then ignores the tag, and otherwise the tag
 * @see <a href="https://kubernetes.io/docs/concepts/containers/images/#image-names">Image names</a>
 */
public record ImageReference(String registry, String repository, String version) {

    static final String DOCKER_HUB = "docker.io";

    private static final int MAX_LENGTH = 512;
    private static final String HOST = "[A-Za-z0-9-]+(?:\\.[A-Za-z0-9-]+)*(?::[1-9][0-9]{0,4})?";
    private static final String SEGMENT = "[a-z0-9]+(?:[._-]+[a-z0-9]+)*";
    private static final Pattern QUALIFIED = Pattern.compile(
            "(%s)/(%s(?:/%s)*)(?::(\\w[\\w.-]*))?(?:@(sha256:[0-9a-f]{64}))?".formatted(HOST, SEGMENT, SEGMENT));

    /** Returns empty if the reference is invalid. */
    public static Optional<ImageReference> parse(String image) {
        String first = image.substring(0, Math.max(0, image.indexOf('/')));
        Matcher parts = QUALIFIED.matcher(isRegistry(first) ? image : DOCKER_HUB + "/" + image);
        if (image.length() > MAX_LENGTH || !parts.matches()) {
            return Optional.empty();
        }
        String registry = normalizedRegistry(Objects.requireNonNull(parts.group(1)));
        String repository = Objects.requireNonNull(parts.group(2));
        boolean official = registry.equals(DOCKER_HUB) && !repository.contains("/");
        return Optional.of(new ImageReference(
                registry,
                (official ? "library/" : "") + repository,
                Objects.requireNonNullElse(parts.group(4), Objects.requireNonNullElse(parts.group(3), "latest"))));
    }

    /** Returns whether the first segment of a name is a host, rather than part of a repository on Docker Hub. */
    public static boolean isRegistry(String segment) {
        return segment.contains(".") || segment.contains(":") || segment.equals("localhost");
    }

    public static String normalizedRegistry(String host) {
        String name = host.toLowerCase(Locale.ROOT);
        name = name.endsWith(":443") ? name.substring(0, name.lastIndexOf(':')) : name;
        return name.equals("index.docker.io") || name.equals("registry-1.docker.io") ? DOCKER_HUB : name;
    }

    /** Returns the registry and repository, such as {@code docker.io/library/nginx}. */
    public String name() {
        return registry + "/" + repository;
    }

    public boolean hasDigest() {
        return version.startsWith("sha256:");
    }

    public ImageReference withDigest(String digest) {
        return new ImageReference(registry, repository, digest);
    }
}
