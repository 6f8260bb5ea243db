package io.davit.storage.encryption;

import io.davit.model.GroupResource;
import io.davit.model.configuration.Section;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Parses the resource names of an EncryptionConfiguration: {@code secrets}, {@code deployments.apps}, {@code *.apps}
 * for a group, {@code *.} for the core group, and {@code *.*} for all resources.
 */
final class ResourceNames {

    private ResourceNames() {}

    /** Parses the {@code resources} field of a rule. */
    static List<GroupResource> read(Section rule) {
        FieldPath field = rule.at("resources");
        List<String> names = rule.texts("resources");
        if (names.isEmpty()) {
            rule.errors().required(field, "at least one is required");
        }
        List<GroupResource> resources = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            String problem = validateName(name);
            if (problem.isEmpty()) {
                resources.add(parse(name));
            } else {
                rule.errors().invalid(field.index(i), name, problem);
            }
        }
        checkOverlaps(field, resources, rule.errors());
        return resources;
    }

    /** Returns the wildcards that match a resource, most specific first. */
    static List<GroupResource> matchingWildcards(GroupResource resource) {
        return Stream.of(
                        new GroupResource(resource.group(), EncryptionConfiguration.WILDCARD),
                        EncryptionConfiguration.ALL_RESOURCES)
                .filter(wider -> !wider.equals(resource))
                .toList();
    }

    /** Formats a resource as it is written in the configuration. */
    static String format(GroupResource resource) {
        return resource.resource().equals(EncryptionConfiguration.WILDCARD)
                ? "*." + resource.group()
                : resource.toString();
    }

    private static GroupResource parse(String name) {
        int dot = name.indexOf('.');
        return dot < 0
                ? new GroupResource("", name)
                : new GroupResource(name.substring(dot + 1), name.substring(0, dot));
    }

    private static String validateName(String name) {
        if (name.isEmpty()) {
            return "must not be empty";
        }
        if (name.equals("*")) {
            return "use '*.' to encrypt all the resources from core API group or *.* to encrypt all resources";
        }
        if (!name.equals(name.toLowerCase(Locale.ROOT))) {
            return "must be in lower case";
        }
        if (name.contains("/")) {
            return "subresources are stored with their resource; specify the resource, such as secrets or deployments.apps";
        }
        if (name.endsWith(".extensions")) {
            return "'extensions' group has been removed and cannot be used for encryption";
        }
        return "";
    }

    private static void checkOverlaps(FieldPath field, List<GroupResource> resources, FieldErrors errors) {
        Set<GroupResource> seen = new HashSet<>();
        for (GroupResource resource : resources) {
            if (!seen.add(resource)) {
                errors.duplicate(field, format(resource));
            } else if (matchingWildcards(resource).stream().anyMatch(resources::contains)) {
                errors.invalid(
                        field,
                        format(resource),
                        "using overlapping resources such as 'secrets' and '*.' in the same resource list is not allowed as they will be masked");
                return;
            }
        }
    }
}
