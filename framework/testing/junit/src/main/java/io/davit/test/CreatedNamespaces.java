package io.davit.test;

import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.boot.WatchedNamespaces;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import java.util.Optional;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Extends a test's operators to the namespaces that it has created, as an administrator would: it grants the
 * permissions, and restarts them with a longer list. That happens only when the test applies one of their resources
 * there, so a namespace that only receives dependents still needs the permissions of {@code anyNamespace}.
 */
record CreatedNamespaces(ConfigurableListableBeanFactory beans, AppliedObjects appliedObjects) {

    /** Prepares the operators for an object that the test is about to apply. */
    synchronized void serve(ObjectRef object) {
        String namespace = object.namespace();
        if (namespace == null || isWatched(namespace) || !wasCreatedByTest(namespace) || !isReconciled(object)) {
            return;
        }
        grantAndWatch(beans, namespace);
        try {
            beans.getBean(Operators.class).reconnect();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the operators were restarting", e);
        }
    }

    /** Takes effect when the operators reconnect. */
    static void grantAndWatch(ConfigurableListableBeanFactory beans, String namespace) {
        beans.getBean(TestedPermissions.class).requestLog().addNamespace(namespace);
        beans.getBean(OperatorServiceAccount.class).grantInOtherNamespace(namespace);
        beans.getBean(WatchedNamespaces.class).add(namespace);
    }

    /** Says why the operators ignore the resources of a namespace, if they do. */
    Optional<String> explainUnwatched(String namespace) {
        return isWatched(namespace)
                ? Optional.empty()
                : Optional.of(
                        ("The operators do not reconcile resources in namespace %s. Besides the test's own, they serve"
                                        + " a namespace once the test has created it, and then one of their resources in it, with TestCluster.apply.")
                                .formatted(namespace));
    }

    private boolean isWatched(String namespace) {
        return beans.getBean(WatchedNamespaces.class).names().contains(namespace);
    }

    private boolean wasCreatedByTest(String namespace) {
        return appliedObjects.createdNewestFirst().contains(new ObjectRef("v1", "Namespace", null, namespace));
    }

    /** The test may use another version of the kind than its operator. */
    private boolean isReconciled(ObjectRef object) {
        return OperatorKinds.of(beans).primaryKinds().stream()
                .anyMatch(kind -> Namespaced.class.isAssignableFrom(kind)
                        && HasMetadata.getKind(kind).equals(object.kind()));
    }
}
