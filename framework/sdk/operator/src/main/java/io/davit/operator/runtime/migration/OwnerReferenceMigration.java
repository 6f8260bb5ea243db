package io.davit.operator.runtime.migration;

import io.davit.operator.client.ApiResource;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Points owner references at another version of their owner. The garbage collector never deletes an object whose
 * reference names a version that is no longer served.
 *
 * @param retainedVersions the API versions that references may keep, besides the owner's
 * @see <a href="https://github.com/kubernetes/kubernetes/issues/102641">kubernetes/kubernetes#102641</a>
 */
record OwnerReferenceMigration(ApiResource owner, Set<String> retainedVersions) {

    /** Covers each kind that the application may list and patch, and so the dependents of every style of controller. */
    void run(ClusterClient api, MetadataRewriter rewriter) {
        for (ApiResource resource : api.discover().resources()) {
            if (resource.supports("list", "patch")
                    && (resource.namespaced() || !owner.namespaced())
                    && !resource.kind().equals("Event")
                    && isPermitted(api, "patch", resource, rewriter.namespaceFor(resource))
                    && isPermitted(api, "list", resource, rewriter.namespaceFor(resource))) {
                rewriter.rewrite(
                        resource,
                        rewriter.select(resource, each -> migrate(each).isPresent()),
                        "ownerReferences",
                        live -> migrate(live.getMetadata()));
            }
        }
    }

    private Optional<List<OwnerReference>> migrate(ObjectMeta dependent) {
        return Optional.ofNullable(dependent.getOwnerReferences())
                .filter(references -> references.stream().anyMatch(this::isOutdated))
                .map(references -> references.stream()
                        .map(each -> isOutdated(each)
                                ? each.edit().withApiVersion(owner.apiVersion()).build()
                                : each)
                        .toList());
    }

    private boolean isOutdated(OwnerReference reference) {
        String apiVersion = reference.getApiVersion();
        return reference.getKind().equals(owner.kind())
                && apiVersion.startsWith(owner.group() + "/")
                && !apiVersion.equals(owner.apiVersion())
                && !retainedVersions.contains(apiVersion);
    }

    private static boolean isPermitted(
            ClusterClient api, String verb, ApiResource resource, @Nullable String namespace) {
        SelfSubjectAccessReview review = new SelfSubjectAccessReviewBuilder()
                .withNewSpec()
                .withNewResourceAttributes()
                .withVerb(verb)
                .withNamespace(namespace)
                .withGroup(resource.group())
                .withResource(resource.plural())
                .endResourceAttributes()
                .endSpec()
                .build();
        return api.send(
                        "POST",
                        ApiResource.of(SelfSubjectAccessReview.class).path(null),
                        "application/json",
                        review,
                        SelfSubjectAccessReview.class)
                .getStatus()
                .getAllowed();
    }
}
