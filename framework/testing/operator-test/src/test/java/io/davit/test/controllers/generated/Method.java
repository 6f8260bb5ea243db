package io.davit.test.controllers.generated;

import io.davit.operator.plan.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A method of a generated operator.
 *
 * @param attributes those of its annotation, such as {@code recreate = true}
 * @param target the method that its annotation names, as a guard's does; otherwise empty
 * @param parameters those after the resource and, for a guard or a {@code @Join} method, the member
 */
record Method(String name, Form form, List<String> attributes, String target, List<Parameter> parameters) {

    /**
     * @param declaration such as {@code @Ready List<Pod>}
     * @param name that of the method whose result it receives, unless it is resolved by type
     */
    record Parameter(String declaration, String name) {

        boolean requiresReady() {
            return declaration.contains("@Ready");
        }

        @Override
        public String toString() {
            return declaration + " " + name;
        }
    }

    Method withParameters(List<Parameter> others) {
        return new Method(name, form, attributes, target, others);
    }

    Method without(String attribute) {
        return new Method(
                name,
                form,
                attributes.stream().filter(it -> !it.equals(attribute)).toList(),
                target,
                parameters);
    }

    /** Returns a copy whose objects are in the target that another method selects. */
    Method in(String targetMethod) {
        List<String> all = new ArrayList<>(attributes);
        all.add("in = \"" + targetMethod + '"');
        return new Method(name, form, List.copyOf(all), target, parameters);
    }

    String toJava() {
        List<String> values = new ArrayList<>(attributes);
        if (form.role == Role.DESIRED || form.role == Role.PARTIAL || !target.isEmpty()) {
            values.addFirst((attributes.isEmpty() ? "" : "value = ") + '"' + (target.isEmpty() ? name : target) + '"');
        }
        String arguments = parameters.stream().map(it -> ", " + it.name()).collect(Collectors.joining());
        return "    @%s%s public %s %s(Sample sample%s) { %sbodies.%s(new Call(sample, \"%s\"%s)); }\n"
                .formatted(
                        form.annotation(),
                        values.isEmpty() ? "" : "(" + String.join(", ", values) + ")",
                        form.returnType(),
                        name,
                        parameters.stream().map(it -> ", " + it).collect(Collectors.joining()),
                        form.type.equals("void") ? "" : "return ",
                        form.body,
                        name,
                        arguments);
    }
}
