package io.davit.app.project;

import java.util.List;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;
import org.jspecify.annotations.Nullable;

/**
 * The names used in a new project.
 *
 * @param project the artifact ID and application name, such as {@code web-pages}
 * @param group the API group of its custom resources, such as {@code example.com}
 * @param packageName the Java package, such as {@code com.example.webpages}
 */
public record ProjectNames(String project, String group, String packageName) {

    private static final Pattern PROJECT_NAME_PATTERN = Pattern.compile("[a-z]([a-z0-9-]{0,61}[a-z0-9])?");
    private static final Pattern GROUP_PATTERN =
            Pattern.compile("[a-z0-9]([a-z0-9-]*[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)+");
    private static final Pattern RESERVED_GROUP_PATTERN = Pattern.compile("(.*\\.)?(k8s|kubernetes)\\.io");

    /**
     * @throws IllegalArgumentException if a name is invalid; the message gives a valid example
     */
    public ProjectNames {
        require(
                PROJECT_NAME_PATTERN.matcher(project).matches(),
                "the directory name is the project name and must consist of lowercase letters, digits and dashes, such as web-pages, not "
                        + project);
        require(
                GROUP_PATTERN.matcher(group).matches() && group.length() <= 253,
                "--group must be a lowercase domain, such as example.com, not " + group);
        require(
                !RESERVED_GROUP_PATTERN.matcher(group).matches(),
                "--group " + group + " is reserved for Kubernetes: use your own domain");
        require(
                SourceVersion.isName(packageName) && packageName.indexOf('.') > 0,
                "--package must be a Java package such as com.example.webpages, not " + packageName);
    }

    /**
     * Creates the names, applying defaults.
     *
     * @param packageName defaults to the reversed group followed by the project name
     */
    public static ProjectNames of(String project, String group, @Nullable String packageName) {
        return new ProjectNames(project, group, packageName == null ? defaultPackage(project, group) : packageName);
    }

    /** Returns the Maven group ID: the package without its last segment. */
    String groupId() {
        return packageName.substring(0, packageName.lastIndexOf('.'));
    }

    static String defaultPackage(String project, String group) {
        String domain = String.join(".", List.of(group.split("\\.")).reversed());
        return (domain + "." + project).replace("-", "");
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
