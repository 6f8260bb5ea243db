package io.davit.model.image;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A container image reference with its defaults: {@code nginx} is {@code docker.io/library/nginx:latest}.
 *
 * @param registry a host with an optional port
 * @param tag empty if there is only a digest
 * @param digest empty if there is none
 * @see <a href="https://kubernetes.io/docs/concepts/containers/images/#image-names">Image names</a>
 */
public record ImageReference(String registry, String repository, String tag, String digest) {

    public static final String DOCKER_HUB = "docker.io";

    private static final int MAX_LENGTH = 512;
    private static final String HOST_REGEX = "[A-Za-z0-9-]+(?:\\.[A-Za-z0-9-]+)*(?::[1-9][0-9]{0,4})?";
    private static final String SEGMENT_REGEX = "[a-z0-9]+(?:[._-]+[a-z0-9]+)*";
    private static final Pattern QUALIFIED_REFERENCE_PATTERN = Pattern.compile(
            "%s(?:/%s)+(?::\\w[\\w.-]*)?(?:@sha256:[0-9a-f]{64})?".formatted(HOST_REGEX, SEGMENT_REGEX));

    public ImageReference {
        if (registry.equals(DOCKER_HUB) && !repository.contains("/")) {
            repository = "library/" + repository;
        }
        if (tag.isEmpty() && digest.isEmpty()) {
            tag = "latest";
        }
    }

    /** Splits any string without validating it, because the API server accepts any string as an image. */
    public static ImageReference of(String image) {
        String[] byRegistry = withDefaultRegistry(image).split("/", 2);
        String[] byDigest = byRegistry[1].split("@", 2);
        String[] byTag = byDigest[0].split(":", 2);
        return new ImageReference(
                byRegistry[0], byTag[0], byTag.length == 2 ? byTag[1] : "", byDigest.length == 2 ? byDigest[1] : "");
    }

    /** Returns the {@link #normalized} reference, or empty if it is invalid or its digest is not SHA-256. */
    public static Optional<ImageReference> parse(String image) {
        return image.length() <= MAX_LENGTH
                        && QUALIFIED_REFERENCE_PATTERN
                                .matcher(withDefaultRegistry(image))
                                .matches()
                ? Optional.of(of(image).normalized())
                : Optional.empty();
    }

    private static String withDefaultRegistry(String image) {
        String first = image.substring(0, Math.max(0, image.indexOf('/')));
        return first.contains(".") || first.contains(":") || first.equals("localhost")
                ? image
                : DOCKER_HUB + "/" + image;
    }

    /** Returns a host in lowercase and without the port 443, and {@code docker.io} for its aliases. */
    public static String normalizedRegistry(String host) {
        String name = host.toLowerCase(Locale.ROOT);
        name = name.endsWith(":443") ? name.substring(0, name.lastIndexOf(':')) : name;
        return name.equals("index.docker.io") || name.equals("registry-1.docker.io") ? DOCKER_HUB : name;
    }

    /** Returns the form that all spellings of a reference share. A runtime ignores a tag next to a digest. */
    public ImageReference normalized() {
        return new ImageReference(normalizedRegistry(registry), repository, hasDigest() ? "" : tag, digest);
    }

    /** Returns the registry and repository, such as {@code docker.io/library/nginx}. */
    public String name() {
        return registry + "/" + repository;
    }

    /** Returns the last segment of the repository, which registry mirrors preserve. */
    public String baseName() {
        return repository.substring(repository.lastIndexOf('/') + 1);
    }

    /** Returns what a runtime pulls: the digest if there is one, and otherwise the tag. */
    public String version() {
        return hasDigest() ? digest : tag;
    }

    public boolean hasDigest() {
        return !digest.isEmpty();
    }

    /** Returns a reference to a digest in the same repository, without a tag. */
    public ImageReference withDigest(String other) {
        return new ImageReference(registry, repository, "", other);
    }

    /** Returns the fully qualified reference. */
    @Override
    public String toString() {
        return name() + (tag.isEmpty() ? "" : ":" + tag) + (hasDigest() ? "@" + digest : "");
    }
}
