package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.Resources;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.apply.FieldManagers;
import io.fabric8.kubernetes.api.model.HasMetadata;

/** Builds the commands that conditions and Events recommend. */
public final class Commands {

    private Commands() {}

    /** Returns the arguments that select a resource on a command line. */
    public static String target(HasMetadata resource) {
        String namespace = resource.getMetadata().getNamespace();
        return resource.getFullResourceName() + "/" + Resources.name(resource)
                + (namespace == null ? "" : " -n " + namespace);
    }

    /** Returns a command that lacks only the annotation. */
    public static String annotate(HasMetadata resource) {
        return annotate(resource.getFullResourceName(), Key.of(resource));
    }

    public static String annotate(String type, Key resource) {
        return "kubectl annotate --overwrite " + FieldManagers.ADMINISTRATOR_OPTION + " "
                + (resource.namespace() == null ? "" : "-n " + resource.namespace() + " ") + type + " "
                + resource.name();
    }
}
