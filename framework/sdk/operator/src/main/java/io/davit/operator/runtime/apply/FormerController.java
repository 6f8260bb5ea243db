package io.davit.operator.runtime.apply;

import io.davit.operator.plan.SharedFieldManagers;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Recognizes the objects and fields that an earlier implementation of an operator wrote for a resource. */
final class FormerController {

    /** java-operator-sdk sets these annotations on a dependent resource that has no owner reference. */
    private static final String PRIMARY_NAME_ANNOTATION = "io.javaoperatorsdk/primary-name";

    private static final String PRIMARY_NAMESPACE_ANNOTATION = "io.javaoperatorsdk/primary-namespace";
    private static final String PRIMARY_TYPE_ANNOTATION = "io.javaoperatorsdk/primary-type";

    private FormerController() {}

    /**
     * Returns whether the object's metadata names this resource as an owner. Any other owner must be one that the
     * method returns too, and must not be the controller.
     */
    static boolean wasCreatedFor(HasMetadata object, HasMetadata resource, HasMetadata returned) {
        List<OwnerReference> owners = OwnershipMetadata.ownerReferences(object);
        if (owners.isEmpty()) {
            return hasPrimaryAnnotationsFor(object, resource);
        }
        Set<String> returnedUids = OwnershipMetadata.ownerReferences(returned).stream()
                .map(OwnerReference::getUid)
                .collect(Collectors.toSet());
        return hasReferenceTo(object, resource)
                && owners.stream()
                        .filter(owner ->
                                !owner.getUid().equals(resource.getMetadata().getUid()))
                        .allMatch(other ->
                                returnedUids.contains(other.getUid()) && !Boolean.TRUE.equals(other.getController()));
    }

    static boolean hasReferenceTo(HasMetadata object, HasMetadata resource) {
        return OwnershipMetadata.ownerReferences(object).stream()
                .anyMatch(owner -> owner.getUid().equals(resource.getMetadata().getUid()));
    }

    private static boolean hasPrimaryAnnotationsFor(HasMetadata object, HasMetadata resource) {
        Kind<?> kind = Kind.of(resource);
        String group = kind.apiVersion().substring(0, kind.apiVersion().indexOf('/') + 1);
        String type = OwnershipMetadata.annotationValue(object, PRIMARY_TYPE_ANNOTATION);
        return type != null
                && type.replaceFirst("[^/]+/([^/]+)$", "$1").equals(group + kind.name())
                && resource.getMetadata()
                        .getName()
                        .equals(OwnershipMetadata.annotationValue(object, PRIMARY_NAME_ANNOTATION))
                && Objects.equals(
                        resource.getMetadata().getNamespace(),
                        OwnershipMetadata.annotationValue(object, PRIMARY_NAMESPACE_ANNOTATION));
    }

    /**
     * Selects the former controller's entries in an object's managed fields: the one that set the reference to the
     * resource, others with the same name, and those of the declared field managers.
     */
    static Predicate<ManagedFieldsEntry> managedFieldsFilter(
            ObjectMeta object, HasMetadata resource, Set<String> declaredManagers) {
        Predicate<ManagedFieldsEntry> setReference =
                entry -> managesOwnerReference(entry, resource) && !isUnrelatedManager(entry.getManager(), object);
        Set<String> names = object.getManagedFields().stream()
                .filter(setReference)
                .map(ManagedFieldsEntry::getManager)
                .filter(name -> !SharedFieldManagers.contains(name))
                .collect(Collectors.toSet());
        return setReference.or(
                entry -> names.contains(entry.getManager()) || declaredManagers.contains(entry.getManager()));
    }

    /**
     * Selects the former controller's entries in an object that the operator has had before. A name does not suffice
     * here, because other programs may go on using it: the manager must have claimed the object for the resource, or
     * have had it handed back.
     */
    static Predicate<ManagedFieldsEntry> returnedFieldsFilter(
            List<ManagedFieldsEntry> entries, HasMetadata resource, List<String> formerManagers, String operatorName) {
        boolean handedBack = entries.stream()
                .noneMatch(entry -> operatorName.equals(entry.getManager()) && "Apply".equals(entry.getOperation()));
        Set<String> names = entries.stream()
                .filter(entry -> handedBack || managesOwnerReference(entry, resource))
                .map(ManagedFieldsEntry::getManager)
                .filter(name -> name != null && formerManagers.contains(name))
                .collect(Collectors.toSet());
        return entry -> names.contains(entry.getManager());
    }

    /** Users, Kubernetes' own controllers and other Davit operators are still active, so their fields stay theirs. */
    private static boolean isUnrelatedManager(@Nullable String manager, ObjectMeta object) {
        return manager == null
                || manager.startsWith("kubectl")
                || manager.startsWith("kube-")
                || manager.equals("before-first-apply")
                || (object.getLabels() != null && object.getLabels().containsKey(manager + "/part"));
    }

    private static boolean managesOwnerReference(ManagedFieldsEntry entry, HasMetadata resource) {
        if (entry.getFieldsV1() == null
                || !(entry.getFieldsV1().getAdditionalProperties().get("f:metadata") instanceof Map<?, ?> metadata)) {
            return false;
        }
        String item = "k:{\"uid\":\"%s\"}".formatted(resource.getMetadata().getUid());
        return (metadata.get("f:ownerReferences") instanceof Map<?, ?> owners && owners.containsKey(item))
                || (metadata.get("f:annotations") instanceof Map<?, ?> annotations
                        && annotations.containsKey("f:" + PRIMARY_NAME_ANNOTATION));
    }
}
