package io.davit.builtin.batch;

import io.davit.builtin.rules.Field;
import io.davit.model.meta.Meta;
import io.davit.model.name.Names;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/** Warnings about Jobs that are valid but probably not intended. */
final class JobWarnings {

    private JobWarnings() {}

    static void addNameWarnings(ObjectNode object, Consumer<String> warn) {
        List<String> problems = Names.dns1123Label(Meta.of(object).name());
        if (!problems.isEmpty()) {
            warn.accept(
                    "metadata.name: this is used in Pod names and hostnames, which can result in surprising behavior; a DNS"
                            + " label is recommended: [" + String.join(" ", problems) + "]");
        }
    }

    static void addSpecWarnings(Field spec, Consumer<String> warn) {
        boolean hasHighCompletions = spec.get("completionMode").textEquals("Indexed")
                && spec.get("completions").longValue() > 100_000
                && spec.get("parallelism").longValue() > 10_000;
        if (hasHighCompletions) {
            warn.accept(
                    "In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, a"
                            + " Kubernetes controller might not be able to track completedIndexes when a big number of indexes fail");
        }
    }
}
