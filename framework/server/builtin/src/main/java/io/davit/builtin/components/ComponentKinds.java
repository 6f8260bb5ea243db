package io.davit.builtin.components;

import io.davit.builtin.kind.BuiltInKind;
import java.util.List;

/** Declares ComponentStatus. */
public final class ComponentKinds {

    private ComponentKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(BuiltInKind.of("v1", "ComponentStatus", "componentstatuses")
                .shortNames("cs")
                .verbs("get", "list")
                .columns(ComponentColumns::forComponentStatuses)
                .deprecated("v1 ComponentStatus is deprecated in v1.19+")
                .withGenericStrategy());
    }
}
