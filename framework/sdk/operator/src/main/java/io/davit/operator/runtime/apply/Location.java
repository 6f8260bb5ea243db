package io.davit.operator.runtime.apply;

import io.davit.operator.HomeCluster;
import io.davit.operator.Stalled;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A cluster that holds objects of an operator, and the namespaces that the operator may use in it. */
public sealed interface Location {

    /** The cluster of the operator's resources. */
    Location HOME = new Home();

    /** Returns whether the objects of a method can be here. */
    boolean holdsObjectsOf(Step step);

    List<Class<? extends HasMetadata>> retiredKinds(OperatorPlan plan);

    /** Returns the namespaces to watch for objects that can be in any of them, or an empty set for all. */
    Set<String> namespaces();

    /** Returns the namespace that holds the objects of a resource by default; null if the resource is cluster-scoped. */
    @Nullable
    String namespaceOf(Key resource);

    /** Returns the namespace of an object for which a method has named this one, or none. */
    default @Nullable String resolveNamespace(Key resource, @Nullable String named, boolean anyNamespace) {
        return named == null || (!anyNamespace && named.equals(resource.namespace())) ? namespaceOf(resource) : named;
    }

    /** Returns the key of a returned object, given the one that it would have in the cluster of its resource. */
    Key locate(Key atHome, HasMetadata returned, Key resource, boolean anyNamespace);

    /** @throws Stalled if the operator must neither read nor write this object */
    void requireAllowed(Key object);

    /** See {@link #HOME}. */
    record Home() implements Location {

        @Override
        public boolean holdsObjectsOf(Step step) {
            return !step.isInTarget();
        }

        @Override
        public List<Class<? extends HasMetadata>> retiredKinds(OperatorPlan plan) {
            return plan.retired();
        }

        @Override
        public Set<String> namespaces() {
            return Set.of();
        }

        @Override
        public @Nullable String namespaceOf(Key resource) {
            return resource.namespace();
        }

        @Override
        public Key locate(Key atHome, HasMetadata returned, Key resource, boolean anyNamespace) {
            return atHome;
        }

        @Override
        public void requireAllowed(Key object) {}
    }

    /**
     * A cluster that the administrator has configured. Its only cluster-scoped objects are namespaces.
     *
     * @param installation tells this installation of the operator from others that use the cluster
     * @param namespaces the namespaces that the operator may use; empty for all that have the prefix
     * @param namespacePrefix precedes the name of a resource's namespace
     */
    record InTarget(String name, String installation, Set<String> namespaces, String namespacePrefix)
            implements Location {

        /** Returns the name that an installation has had before other home clusters were added to its first. */
        public static String canonical(String installation) {
            String suffix = "/" + HomeCluster.DEFAULT.name();
            return installation.endsWith(suffix)
                    ? installation.substring(0, installation.length() - suffix.length())
                    : installation;
        }

        @Override
        public boolean holdsObjectsOf(Step step) {
            return step.isInTarget();
        }

        @Override
        public List<Class<? extends HasMetadata>> retiredKinds(OperatorPlan plan) {
            return plan.retiredInTargets();
        }

        @Override
        public @Nullable String namespaceOf(Key resource) {
            return resource.namespace() == null ? null : namespacePrefix + resource.namespace();
        }

        @Override
        public Key locate(Key atHome, HasMetadata returned, Key resource, boolean anyNamespace) {
            boolean hasMetadata = returned.getMetadata() != null;
            if (OperatorPlan.isNamespaced(returned.getClass())) {
                String named = hasMetadata ? returned.getMetadata().getNamespace() : null;
                return new Key(resolveNamespace(resource, named, anyNamespace), atHome.name());
            }
            return hasMetadata && returned.getMetadata().getName() != null
                    ? atHome
                    : new Key(null, namespacePrefix + atHome.name());
        }

        public boolean contains(Key object) {
            String namespace = enclosingNamespace(object);
            return namespace.startsWith(namespacePrefix) && (namespaces.isEmpty() || namespaces.contains(namespace));
        }

        @Override
        public void requireAllowed(Key object) {
            if (!contains(object)) {
                throw new Stalled(
                        "NamespaceNotAllowed",
                        "the operator may not use the namespace %s of the target %s; an administrator can add it to the target's namespaces"
                                .formatted(enclosingNamespace(object), name));
            }
        }

        private static String enclosingNamespace(Key object) {
            return object.namespace() == null ? object.name() : object.namespace();
        }
    }
}
