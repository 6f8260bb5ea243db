package io.davit.builtin.pods;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Derives the default {@code imagePullPolicy} from an image's tag. */
final class PullPolicyDefault {

    private static final String PATH_COMPONENT = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*";
    private static final String DOMAIN_COMPONENT = "(?:[a-zA-Z0-9]|[a-zA-Z0-9][a-zA-Z0-9-]*[a-zA-Z0-9])";
    private static final Pattern HOST = Pattern.compile(
            "(?:" + DOMAIN_COMPONENT + "(?:\\." + DOMAIN_COMPONENT + ")*|\\[[0-9a-fA-F:]+])(?::[0-9]+)?");
    private static final Pattern PATH_TAG_AND_DIGEST =
            Pattern.compile("(" + PATH_COMPONENT + "(?:/" + PATH_COMPONENT + ")*)(?::(\\w[\\w.-]{0,127}))?"
                    + "(@[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,})?");
    private static final Pattern IDENTIFIER = Pattern.compile("[a-f0-9]{64}");

    /** Longer strings are treated as invalid references, which bounds the cost of matching. */
    private static final int MAX_IMAGE_LENGTH = 1024;

    private static final int MAX_PATH_LENGTH = 255;

    private PullPolicyDefault() {}

    /**
     * Returns {@code Always} if the tag is {@code latest}, explicitly or by default, and {@code IfNotPresent} for other
     * tags and invalid references.
     */
    static String pullPolicy(String image) {
        return isLatest(image) ? "Always" : "IfNotPresent";
    }

    private static boolean isLatest(String image) {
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
        Matcher rest = PATH_TAG_AND_DIGEST.matcher(hasHost ? image.substring(slash + 1) : image);
        boolean valid = rest.matches()
                && (!hasHost || HOST.matcher(first).matches())
                && !IDENTIFIER.matcher(image).matches()
                && rest.group(1).length() + (slash < 0 ? "library/".length() : 0) <= MAX_PATH_LENGTH;
        if (!valid) {
            return false;
        }
        String tag = rest.group(2);
        return tag == null ? rest.group(3) == null : tag.equals("latest");
    }
}
