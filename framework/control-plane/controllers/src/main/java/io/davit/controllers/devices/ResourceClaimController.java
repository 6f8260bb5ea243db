package io.davit.controllers.devices;

import io.davit.controllers.workloads.ControllerClient;
import io.davit.controllers.workloads.ControllerRefs;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimConsumerReference;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimTemplate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Creates, reserves and releases the ResourceClaims of pods.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/dynamic-resource-allocation/">Dynamic resource
 *     allocation</a>
 */
public final class ResourceClaimController implements Controller {

    /**
     * The prefix that distinguishes the queue keys of ResourceClaims from those of pods. No object name starts with it.
     */
    private static final String CLAIM_KEY_PREFIX = "claim/";

    private static final String OWNER_INDEX = "owner";

    @Override
    public String name() {
        return "resourceclaim-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Pod> pods = cluster.watchAll(Pod.class, ResourceClaimController::affectedKeys);
        Cache<ResourceClaim> claims =
                cluster.indexed(ResourceClaim.class, OWNER_INDEX, ResourceClaimController::controllerUids);
        cluster.watchAll(ResourceClaim.class, ResourceClaimController::affectedKeys);
        Cache<ResourceClaimTemplate> templates = cluster.watchAll(
                ResourceClaimTemplate.class,
                template -> pods.all().stream()
                        .filter(pod -> usesTemplate(pod, template))
                        .map(Key::of)
                        .toList());
        ResourceClaimCreator creator =
                new ResourceClaimCreator(cluster, templates, pod -> claims.find(OWNER_INDEX, uid(pod)));
        ResourceClaimReleaser release = new ResourceClaimReleaser(cluster, pods);
        return ControllerClient.requeueOnConflict(key -> {
            if (key.name().startsWith(CLAIM_KEY_PREFIX)) {
                Key claim = new Key(key.namespace(), key.name().substring(CLAIM_KEY_PREFIX.length()));
                claims.get(claim).ifPresent(release::sync);
            } else {
                pods.get(key)
                        .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                        .ifPresent(pod -> creator.ensureClaims(pod, claims));
            }
            return Result.done();
        });
    }

    private static boolean usesTemplate(Pod pod, ResourceClaimTemplate template) {
        return template.getMetadata().getNamespace().equals(pod.getMetadata().getNamespace())
                && pod.getSpec().getResourceClaims().stream()
                        .anyMatch(use -> template.getMetadata().getName().equals(use.getResourceClaimTemplateName()));
    }

    private static Collection<Key> affectedKeys(Pod pod) {
        if (pod.getSpec().getResourceClaims().isEmpty()) {
            return List.of();
        }
        List<Key> keys = new ArrayList<>(List.of(Key.of(pod)));
        ResourceClaimCreator.claimNames(pod).forEach(name -> keys.add(claimKey(pod, name)));
        return keys;
    }

    private static Collection<Key> affectedKeys(ResourceClaim claim) {
        Stream<String> users = claim.getStatus() == null
                ? Stream.of()
                : claim.getStatus().getReservedFor().stream().map(ResourceClaimConsumerReference::getName);
        Stream<String> owner = ControllerRefs.controllerOf(claim).map(OwnerReference::getName).stream();
        return Stream.concat(
                        Stream.of(claimKey(claim, claim.getMetadata().getName())),
                        Stream.concat(users, owner)
                                .distinct()
                                .map(name -> new Key(claim.getMetadata().getNamespace(), name)))
                .toList();
    }

    private static Key claimKey(HasMetadata object, String name) {
        return new Key(object.getMetadata().getNamespace(), CLAIM_KEY_PREFIX + name);
    }

    private static List<String> controllerUids(ResourceClaim claim) {
        return ControllerRefs.controllerOf(claim).map(OwnerReference::getUid).stream()
                .toList();
    }

    private static String uid(HasMetadata object) {
        return object.getMetadata().getUid();
    }
}
