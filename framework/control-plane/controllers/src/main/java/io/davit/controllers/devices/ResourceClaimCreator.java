package io.davit.controllers.devices;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.controllers.workloads.ControllerClient;
import io.davit.controllers.workloads.ControllerRefs;
import io.davit.model.name.GeneratedName;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodResourceClaim;
import io.fabric8.kubernetes.api.model.PodResourceClaimStatus;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimTemplate;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;

/** Creates a pod's ResourceClaims from templates, and records their names in the pod's status. */
final class ResourceClaimCreator {

    private static final String FIELD_MANAGER = "ResourceClaimController";
    private static final String EVENT_SOURCE = "resource_claim";

    /** The annotation that links a ResourceClaim to its entry in the pod's {@code spec.resourceClaims}. */
    private static final String POD_CLAIM_NAME_ANNOTATION = "resource.kubernetes.io/pod-claim-name";

    /** The maximum prefix length, which leaves space for a hyphen and five random characters. */
    private static final int MAX_PREFIX_LENGTH = 57;

    private static final int MAX_RESERVED_FOR = 256;

    private final Cluster cluster;
    private final ControllerClient controllerClient;
    private final Cache<ResourceClaimTemplate> templates;
    private final Function<Pod, List<ResourceClaim>> ownedClaims;

    ResourceClaimCreator(
            Cluster cluster, Cache<ResourceClaimTemplate> templates, Function<Pod, List<ResourceClaim>> ownedClaims) {
        this.cluster = cluster;
        this.controllerClient = new ControllerClient(cluster.api());
        this.templates = templates;
        this.ownedClaims = ownedClaims;
    }

    /** Returns the names of the pod's ResourceClaims, as far as they are known. */
    static Stream<String> claimNames(Pod pod) {
        return Stream.concat(
                        pod.getSpec().getResourceClaims().stream().map(PodResourceClaim::getResourceClaimName),
                        generatedClaimNames(pod).values().stream())
                .filter(Objects::nonNull);
    }

    /** Returns the names of the generated ResourceClaims by pod entry; the name is empty for one that is not needed. */
    private static Map<String, String> generatedClaimNames(Pod pod) {
        Map<String, String> created = new LinkedHashMap<>();
        if (pod.getStatus() != null) {
            for (PodResourceClaimStatus each : pod.getStatus().getResourceClaimStatuses()) {
                created.put(each.getName(), Objects.requireNonNullElse(each.getResourceClaimName(), ""));
            }
        }
        return created;
    }

    void ensureClaims(Pod pod, Cache<ResourceClaim> claims) {
        Map<String, String> created = generatedClaimNames(pod);
        boolean changed = false;
        for (PodResourceClaim entry : pod.getSpec().getResourceClaims()) {
            String name = created.get(entry.getName());
            boolean exists = name != null
                    && (name.isEmpty()
                            || ownedClaims.apply(pod).stream()
                                    .anyMatch(claim ->
                                            claim.getMetadata().getName().equals(name)));
            if (entry.getResourceClaimTemplateName() != null && !exists) {
                Optional<ResourceClaim> claim = findOrCreateClaim(pod, entry);
                if (claim.isEmpty()) {
                    return; // Creating the template triggers another reconcile.
                }
                created.put(entry.getName(), claim.get().getMetadata().getName());
                changed = true;
            }
        }
        if (changed) {
            updatePodStatus(pod, created);
        }
        if (pod.getSpec().getNodeName() != null && !pod.getSpec().getNodeName().isEmpty()) {
            claimNames(pod)
                    .flatMap(name -> claims.get(new Key(pod.getMetadata().getNamespace(), name)).stream())
                    .filter(claim -> canReserve(pod, claim))
                    .forEach(claim -> reserve(pod, claim));
        }
    }

    /** Returns a ResourceClaim that was created earlier but not recorded in the status, or else creates one. */
    private Optional<ResourceClaim> findOrCreateClaim(Pod pod, PodResourceClaim entry) {
        Optional<ResourceClaim> existing = ownedClaims.apply(pod).stream()
                .filter(claim -> claim.getMetadata().getAnnotations() != null
                        && entry.getName()
                                .equals(claim.getMetadata().getAnnotations().get(POD_CLAIM_NAME_ANNOTATION)))
                .findFirst();
        if (existing.isPresent()) {
            return existing;
        }
        String name = entry.getResourceClaimTemplateName();
        Optional<ResourceClaimTemplate> template =
                templates.get(new Key(pod.getMetadata().getNamespace(), name));
        if (template.isEmpty()) {
            recordCreationFailure(
                    pod,
                    entry,
                    "resource claim template \"%s\": resourceclaimtemplate.resource.k8s.io \"%s\" not found"
                            .formatted(name, name));
            return Optional.empty();
        }
        try {
            return Optional.of(controllerClient.create(buildClaim(pod, entry, template.get())));
        } catch (KubernetesClientException e) {
            if (!ControllerClient.isNamespaceTerminating(e) && !ControllerClient.isAlreadyExists(e)) {
                recordCreationFailure(pod, entry, "create ResourceClaim : " + e.getMessage());
            }
            throw e;
        }
    }

    private void recordCreationFailure(Pod pod, PodResourceClaim entry, String problem) {
        cluster.events()
                .from(EVENT_SOURCE)
                .warning(
                        pod,
                        "FailedResourceClaimCreation",
                        "PodResourceClaim %s: %s".formatted(entry.getName(), problem));
    }

    private static ResourceClaim buildClaim(Pod pod, PodResourceClaim entry, ResourceClaimTemplate template) {
        ObjectMeta metadata = Objects.requireNonNullElseGet(template.getSpec().getMetadata(), ObjectMeta::new);
        String prefix = namePrefix(pod.getMetadata().getName(), entry.getName());
        // Use the same name on every attempt, so that a lost response does not cause a duplicate.
        Random suffix = new Random(Objects.hash(pod.getMetadata().getUid(), entry.getName()));
        return new ResourceClaimBuilder()
                .withNewMetadata()
                .withNamespace(pod.getMetadata().getNamespace())
                .withGenerateName(prefix)
                .withName(GeneratedName.from(prefix, suffix))
                .withLabels(metadata.getLabels())
                .withAnnotations(metadata.getAnnotations())
                .addToAnnotations(POD_CLAIM_NAME_ANNOTATION, entry.getName())
                .withOwnerReferences(ControllerRefs.newControllerRef(pod))
                .endMetadata()
                .withSpec(template.getSpec().getSpec())
                .build();
    }

    /** Joins both names, truncating them proportionally if they are too long. */
    static String namePrefix(String pod, String entry) {
        String prefix = pod + "-" + entry + "-";
        return prefix.length() <= MAX_PREFIX_LENGTH
                ? prefix
                : pod.substring(0, pod.length() * MAX_PREFIX_LENGTH / prefix.length())
                        + "-"
                        + entry.substring(0, entry.length() * MAX_PREFIX_LENGTH / prefix.length());
    }

    private void updatePodStatus(Pod pod, Map<String, String> created) {
        ObjectNode applied =
                JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Pod");
        applied.putObject("metadata")
                .put("namespace", pod.getMetadata().getNamespace())
                .put("name", pod.getMetadata().getName())
                .put("uid", pod.getMetadata().getUid());
        ArrayNode statuses = applied.putObject("status").putArray("resourceClaimStatuses");
        created.forEach((entry, name) -> {
            ObjectNode status = statuses.addObject().put("name", entry);
            if (!name.isEmpty()) {
                status.put("resourceClaimName", name);
            }
        });
        cluster.api().applyStatus(Pod.class, applied, FIELD_MANAGER);
    }

    /** Returns whether the ResourceClaim still has to be reserved for a pod that was bound without the scheduler. */
    private static boolean canReserve(Pod pod, ResourceClaim claim) {
        return claim.getStatus() != null
                && claim.getStatus().getAllocation() != null
                && claim.getStatus().getReservedFor().size() < MAX_RESERVED_FOR
                && claim.getStatus().getReservedFor().stream()
                        .noneMatch(user -> pod.getMetadata().getUid().equals(user.getUid()));
    }

    private void reserve(Pod pod, ResourceClaim claim) {
        controllerClient.replaceStatus(new ResourceClaimBuilder(claim)
                .editStatus()
                .addNewReservedFor()
                .withResource("pods")
                .withName(pod.getMetadata().getName())
                .withUid(pod.getMetadata().getUid())
                .endReservedFor()
                .endStatus()
                .build());
    }
}
