package io.davit.builtin.pods;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Derives the default {@code imagePullPolicy} from an image's tag. */
final class PullPolicyDefault {

    private static final String PATH_COMPONENT_REGEX = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*";
    private static final String DOMAIN_COMPONENT_REGEX = "(?:[a-zA-Z0-9]|[a-zA-Z0-9][a-zA-Z0-9-]*[a-zA-Z0-9])";
    private static final Pattern REGISTRY_HOST_PATTERN = Pattern.compile(
            "(?:" + DOMAIN_COMPONENT_REGEX + "(?:\\." + DOMAIN_COMPONENT_REGEX + ")*|\\[[0-9a-fA-F:]+])(?::[0-9]+)?");
    private static final Pattern PATH_TAG_AND_DIGEST_PATTERN =
            Pattern.compile("(" + PATH_COMPONENT_REGEX + "(?:/" + PATH_COMPONENT_REGEX + ")*)(?::(\\w[\\w.-]{0,127}))?"
                    + "(@[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,})?");
    private static final Pattern IMAGE_ID_PATTERN = Pattern.compile("[a-f0-9]{64}");

    /** Longer strings are treated as invalid references, which bounds the cost of matching. */
    private static final int MAX_IMAGE_LENGTH = 1024;

    private static final int MAX_PATH_LENGTH = 255;

    private PullPolicyDefault() {}

    /**
     * Returns {@code Always} if the tag is {@code latest}, explicitly or by default, and {@code IfNotPresent} for other
     * tags and invalid references.
     */
    static String forImage(String image) {
        return hasLatestTag(image) ? "Always" : "IfNotPresent";
    }

    private static boolean hasLatestTag(String image) {
        if (image.length() > MAX_IMAGE_LENGTH) {
            return false;
        }
        int slash = image.indexOf('/');
        String first = slash < 0 ? "" : image.substring(0, slash);
        boolean hasHost = slash >= 0
                && (first.indexOf('.') >= 0
                        || first.indexOf(':') >= 0
                        || first.equals("localhost")
                        || !first.toLowerCase(Locale.ROOT).equals(first));
        Matcher rest = PATH_TAG_AND_DIGEST_PATTERN.matcher(hasHost ? image.substring(slash + 1) : image);
        boolean valid = rest.matches()
                && (!hasHost || REGISTRY_HOST_PATTERN.matcher(first).matches())
                && !IMAGE_ID_PATTERN.matcher(image).matches()
                && rest.group(1).length() + (slash < 0 ? "library/".length() : 0) <= MAX_PATH_LENGTH;
        if (!valid) {
            return false;
        }
        String tag = rest.group(2);
        return tag == null ? rest.group(3) == null : tag.equals("latest");
    }
}
