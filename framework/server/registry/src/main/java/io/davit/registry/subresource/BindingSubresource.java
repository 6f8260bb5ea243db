package io.davit.registry.subresource;

import io.davit.kinds.codec.KindCodec;
import io.davit.model.GroupResource;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.model.name.Names;
import io.davit.registry.admission.AdmissionChain;
import io.davit.registry.admission.Attributes;
import io.davit.registry.admission.Operation;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import io.davit.registry.resource.Decoded;
import io.davit.registry.write.Precondition;
import io.davit.registry.write.StrictDecoding;
import io.davit.registry.write.WriteOptions;
import io.davit.registry.write.Writer;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@code binding} subresource, which assigns a pod to a node once.
 *
 * @see <a href="https://kubernetes.io/docs/reference/kubernetes-api/cluster-resources/binding-v1/">Binding</a>
 */
public final class BindingSubresource {

    private static final GroupVersionKind KIND = new GroupVersionKind("", "v1", "Binding");
    private static final GroupResource RESOURCE = new GroupResource("", "pods/binding");

    private final AdmissionChain admissionChain;
    private final Writer writer;
    private final Clock clock;

    /**
     * @param admissionChain runs on the Binding instead of the pod
     */
    public BindingSubresource(AdmissionChain admissionChain, Writer writer, Clock clock) {
        this.admissionChain = admissionChain;
        this.writer = writer.withoutAdmission();
        this.clock = clock;
    }

    /**
     * Binds a pod.
     *
     * @param target the request's target: a pod's {@code binding}, or the namespace's {@code bindings}
     * @param pods the pods resource and namespace; if the name is empty, the body's name is used
     */
    public void bind(ResourceTarget target, ResourceTarget pods, Body body, WriteOptions options) {
        var decoded = body.decode(requireCodec());
        StrictDecoding.reportErrors(
                KIND, new Decoded(decoded.object(), decoded.warnings(), decoded.strictErrorMessage()), options);
        ObjectNode binding = decoded.object();
        Meta meta = Meta.of(binding);
        Attributes attributes = options.attributes(Operation.CREATE, target.withName(meta.name()), binding, null);
        admissionChain.admit(attributes);
        if (!pods.name().isEmpty() && !meta.name().equals(pods.name())) {
            throw ApiException.badRequest("name in URL does not match name in Binding object");
        }
        BodyNamespace.requireMatchesUrl(pods, binding);
        validate(binding);
        admissionChain.validate(attributes);
        requireName(meta.name());
        ResourceTarget pod = ResourceTarget.of(pods.servedVersion(), pods.namespace(), meta.name());
        ResourceTarget bindingTarget = new ResourceTarget(pod.servedVersion(), pod.namespace(), pod.name(), "binding");
        writer.update(
                bindingTarget,
                existing -> Decoded.withoutErrors(assignNode(existing, binding, pod.name())),
                new Precondition(meta.uid(), meta.resourceVersion()),
                false,
                options.withoutFieldManager());
    }

    private static void requireName(String name) {
        if (name.isEmpty()) {
            throw ApiException.badRequest("Name parameter required.");
        }
        List<String> problems = Names.pathSegment(name);
        if (!problems.isEmpty()) {
            throw ApiException.badRequest(
                    "Name parameter invalid: " + Json.quote(name) + ": " + String.join(";", problems));
        }
    }

    private static void validate(ObjectNode binding) {
        FieldErrors errors = new FieldErrors();
        JsonNode target = binding.path("target");
        String kind = target.path("kind").asString("");
        if (!kind.isEmpty() && !kind.equals("Node")) {
            errors.notSupported(FieldPath.of("target", "kind"), kind, List.of("Node", "<empty>"));
        }
        if (target.path("name").asString("").isEmpty()) {
            errors.required(FieldPath.of("target", "name"), "");
        }
        if (!errors.isEmpty()) {
            throw ApiException.invalid(
                    KIND.group(), KIND.kind(), Meta.of(binding).name(), errors.causes());
        }
    }

    private ObjectNode assignNode(ObjectNode pod, ObjectNode binding, String name) {
        if (Meta.of(pod).isTerminating()) {
            throw ApiException.conflict(
                    RESOURCE, name, "pod " + name + " is being deleted, cannot be assigned to a host");
        }
        String existing = pod.path("spec").path("nodeName").asString("");
        if (!existing.isEmpty()) {
            throw ApiException.conflict(
                    RESOURCE, name, "pod " + name + " is already assigned to node \"" + existing + "\"");
        }
        if (pod.path("spec").path("schedulingGates").size() > 0) {
            throw ApiException.conflict(RESOURCE, name, "pod " + name + " has non-empty .spec.schedulingGates");
        }
        if (pod.get("spec") instanceof ObjectNode spec) {
            spec.put("nodeName", binding.path("target").path("name").asString(""));
        }
        Meta.of(binding).annotations().forEach(Meta.of(pod)::annotation);
        Map<String, String> labels = Meta.of(binding).labels();
        if (!labels.isEmpty()) {
            labels.forEach(Meta.of(pod).node().withObjectProperty("labels")::put);
        }
        markScheduled(pod);
        return pod;
    }

    /** Clears the nominated node, and updates the PodScheduled condition in place. */
    private void markScheduled(ObjectNode pod) {
        ObjectNode status = pod.get("status") instanceof ObjectNode existing ? existing : pod.putObject("status");
        status.remove("nominatedNodeName");
        ArrayNode conditions =
                status.get("conditions") instanceof ArrayNode current ? current : status.putArray("conditions");
        ObjectNode condition = Json.object().put("type", "PodScheduled").put("status", "True");
        condition.put(
                "lastTransitionTime",
                clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
        for (int i = 0; i < conditions.size(); i++) {
            if (conditions.get(i).path("type").asString("").equals("PodScheduled")) {
                conditions.set(i, condition);
                return;
            }
        }
        conditions.add(condition);
    }

    private static KindCodec requireCodec() {
        KindCodec codec = KindCodec.forKind(KIND);
        if (codec == null) {
            throw new IllegalStateException("no types for " + KIND);
        }
        return codec;
    }
}
