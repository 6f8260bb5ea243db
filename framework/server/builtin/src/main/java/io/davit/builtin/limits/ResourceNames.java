package io.davit.builtin.limits;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldPath;
import io.davit.model.name.Labels;
import java.util.List;
import java.util.Set;

/**
 * Validates and classifies resource names such as {@code cpu} and {@code example.com/gpu}.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/">Resource management</a>
 */
public final class ResourceNames {

    private static final String NATIVE_RESOURCE_PREFIX = "kubernetes.io/";
    private static final Set<String> CONTAINER_RESOURCES = Set.of("cpu", "memory", "ephemeral-storage");
    private static final Set<String> OBJECT_COUNT_RESOURCES = Set.of(
            "pods",
            "resourcequotas",
            "services",
            "replicationcontrollers",
            "secrets",
            "configmaps",
            "persistentvolumeclaims",
            "services.nodeports",
            "services.loadbalancers");
    private static final Set<String> REQUEST_AND_LIMIT_RESOURCES = Set.of(
            "requests.cpu",
            "requests.memory",
            "requests.ephemeral-storage",
            "requests.storage",
            "limits.cpu",
            "limits.memory",
            "limits.ephemeral-storage");

    private ResourceNames() {}

    /** Returns whether the name has no domain or is in {@code kubernetes.io}. */
    public static boolean isNative(String name) {
        return !name.contains("/") || name.contains(NATIVE_RESOURCE_PREFIX);
    }

    /** Returns whether the name is an extended resource, such as a device in a vendor's domain. */
    public static boolean isExtended(String name) {
        return !isNative(name)
                && !name.startsWith("requests.")
                && Labels.key("requests." + name).isEmpty();
    }

    public static boolean isHugePages(String name) {
        return name.startsWith("hugepages-");
    }

    /** Returns whether quantities of the resource must be integers. */
    public static boolean isIntegerResource(String name) {
        return OBJECT_COUNT_RESOURCES.contains(name) || isExtended(name);
    }

    /** Returns whether the resource can be overcommitted, so that its limit may exceed its request. */
    public static boolean isOvercommitAllowed(String name) {
        return isNative(name) && !isHugePages(name);
    }

    static boolean isQuotaResource(String name) {
        return CONTAINER_RESOURCES.contains(name)
                || OBJECT_COUNT_RESOURCES.contains(name)
                || REQUEST_AND_LIMIT_RESOURCES.contains(name)
                || isHugePages(name)
                || name.startsWith("requests.hugepages-");
    }

    /** Validates the name of a container resource. */
    public static void validateContainerResourceName(FieldPath path, String name, FieldValidator fieldValidator) {
        validateResourceName(path, name, fieldValidator);
        if (!name.contains("/")) {
            if (!CONTAINER_RESOURCES.contains(name) && !isHugePages(name)) {
                fieldValidator.errors().invalid(path, name, "must be a standard resource for containers");
            }
        } else if (!isNative(name) && !isExtended(name)) {
            fieldValidator.errors().invalid(path, name, "doesn't follow extended resource name standard");
        }
    }

    static void validateQuotaResourceName(FieldPath path, String name, FieldValidator fieldValidator) {
        validateResourceName(path, name, fieldValidator);
        if (!name.contains("/") && !isQuotaResource(name)) {
            fieldValidator.errors().invalid(path, name, "must be a standard resource for quota");
        }
    }

    /** Validates a resource name, and returns whether it is valid. */
    public static boolean validateResourceName(FieldPath path, String name, FieldValidator fieldValidator) {
        List<String> problems = Labels.key(name);
        problems.forEach(each -> fieldValidator.errors().invalid(path, name, each));
        if (!problems.isEmpty()) {
            return false;
        }
        if (!name.contains("/") && !isQuotaResource(name) && !name.equals("storage")) {
            fieldValidator.errors().invalid(path, name, "must be a standard resource type or fully qualified");
            return false;
        }
        return true;
    }

    /** Checks that a quantity is not negative, and is an integer if the resource is indivisible. */
    public static void validateQuantity(String name, Field amount, FieldValidator fieldValidator) {
        fieldValidator.validateNonNegativeQuantity(amount);
        if (isIntegerResource(name) && !amount.quantity().isWhole()) {
            fieldValidator.errors().invalid(amount.path(), amount.quantity().toString(), "must be an integer");
        }
    }
}
