package io.davit.controllers.devices;

import io.davit.controllers.workloads.Owners;
import io.davit.controllers.workloads.Writer;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller;
import io.davit.operator.runtime.watch.Key;
import io.davit.operator.runtime.watch.Watched;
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
public final class DeviceClaims implements Controller {

    /**
     * The prefix that distinguishes the queue keys of ResourceClaims from those of pods. No object name starts with it.
     */
    private static final String CLAIM = "claim/";

    private static final String OWNER = "owner";

    @Override
    public String name() {
        return "resourceclaim-controller";
    }

    @Override
    public Reconcile start(Cluster cluster) {
        Watched<Pod> pods = cluster.watchAll(Pod.class, DeviceClaims::concernedBy);
        Watched<ResourceClaim> claims = cluster.indexed(ResourceClaim.class, OWNER, DeviceClaims::owners);
        cluster.watchAll(ResourceClaim.class, DeviceClaims::concernedBy);
        Watched<ResourceClaimTemplate> templates = cluster.watchAll(
                ResourceClaimTemplate.class,
                template -> pods.all().stream()
                        .filter(pod -> uses(pod, template))
                        .map(Key::of)
                        .toList());
        ClaimMaker maker = new ClaimMaker(cluster, templates, pod -> claims.find(OWNER, uid(pod)));
        ClaimRelease release = new ClaimRelease(cluster, pods);
        return Writer.retrying(key -> {
            if (key.name().startsWith(CLAIM)) {
                Key claim = new Key(key.namespace(), key.name().substring(CLAIM.length()));
                claims.get(claim).ifPresent(release::look);
            } else {
                pods.get(key)
                        .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                        .ifPresent(pod -> maker.makeFor(pod, claims));
            }
            return Next.change();
        });
    }

    private static boolean uses(Pod pod, ResourceClaimTemplate template) {
        return template.getMetadata().getNamespace().equals(pod.getMetadata().getNamespace())
                && pod.getSpec().getResourceClaims().stream()
                        .anyMatch(use -> template.getMetadata().getName().equals(use.getResourceClaimTemplateName()));
    }

    private static Collection<Key> concernedBy(Pod pod) {
        if (pod.getSpec().getResourceClaims().isEmpty()) {
            return List.of();
        }
        List<Key> keys = new ArrayList<>(List.of(Key.of(pod)));
        ClaimMaker.names(pod).forEach(name -> keys.add(claim(pod, name)));
        return keys;
    }

    private static Collection<Key> concernedBy(ResourceClaim claim) {
        Stream<String> users = claim.getStatus() == null
                ? Stream.of()
                : claim.getStatus().getReservedFor().stream().map(ResourceClaimConsumerReference::getName);
        Stream<String> owner = Owners.controllerOf(claim).map(OwnerReference::getName).stream();
        return Stream.concat(
                        Stream.of(claim(claim, claim.getMetadata().getName())),
                        Stream.concat(users, owner)
                                .distinct()
                                .map(name -> new Key(claim.getMetadata().getNamespace(), name)))
                .toList();
    }

    private static Key claim(HasMetadata near, String name) {
        return new Key(near.getMetadata().getNamespace(), CLAIM + name);
    }

    private static List<String> owners(ResourceClaim claim) {
        return Owners.controllerOf(claim).map(OwnerReference::getUid).stream().toList();
    }

    private static String uid(HasMetadata object) {
        return object.getMetadata().getUid();
    }
}
