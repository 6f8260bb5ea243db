package io.davit.registry.admission;

import io.davit.model.GroupResource;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.meta.Meta;
import io.davit.registry.admission.podsecurity.ExistingPods;
import io.davit.registry.admission.podsecurity.Judgement;
import io.davit.registry.admission.podsecurity.LabelChange;
import io.davit.registry.admission.podsecurity.Pod;
import io.davit.registry.admission.podsecurity.PodSecuritySettings;
import io.davit.registry.admission.podsecurity.PodUpdate;
import io.davit.registry.admission.podsecurity.Policy;
import io.davit.registry.admission.podsecurity.Standard;
import io.davit.registry.admission.podsecurity.Templates;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * Enforces the Pod Security Standards that a namespace's labels select. Pods are subject to the enforce, warn and audit
 * modes, and workloads with pod templates only to warn and audit.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/security/pod-security-admission/">Pod security admission</a>
 */
public final class PodSecurity implements AdmissionPlugin {

    private static final GroupResource NAMESPACES = new GroupResource("", "namespaces");
    private static final GroupResource PODS = new GroupResource("", "pods");
    private static final GroupVersionResource NAMESPACES_V1 = new GroupVersionResource("", "v1", "namespaces");
    private static final GroupVersionResource PODS_V1 = new GroupVersionResource("", "v1", "pods");

    private static final String EXEMPT = Policy.PREFIX + "exempt";

    /** The subresources that do not change a pod's spec. */
    private static final Set<String> HARMLESS_SUBRESOURCES =
            Set.of("exec", "attach", "binding", "eviction", "log", "portforward", "proxy", "status");

    private final Reads reads;
    private final PodSecuritySettings settings;

    public PodSecurity(Reads reads, PodSecuritySettings settings) {
        this.reads = reads;
        this.settings = settings;
    }

    @Override
    public String name() {
        return "PodSecurity";
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode object = attributes.object();
        boolean writes = attributes.operation() == Operation.CREATE || attributes.operation() == Operation.UPDATE;
        if (!writes || object == null) {
            return;
        }
        GroupResource resource = attributes.target().groupResource();
        String subresource = attributes.target().subresource();
        if (resource.equals(PODS)) {
            if (!HARMLESS_SUBRESOURCES.contains(subresource)) {
                judgePod(attributes, object);
            }
        } else if (subresource.isEmpty() && resource.equals(NAMESPACES)) {
            judgeLabels(attributes, object);
        } else if (subresource.isEmpty() && Templates.has(resource)) {
            judgeTemplate(attributes, object);
        }
    }

    private void judgePod(Attributes attributes, ObjectNode object) {
        if (isExempt(attributes)) {
            return;
        }
        Policy policy = policy(attributes);
        if (policy.allowsEverything()) {
            tell(attributes, Judgement.ALLOWED);
            return;
        }
        Pod pod = Pod.of(object);
        ObjectNode old = attributes.old();
        if (attributes.operation() == Operation.CREATE || old == null || PodUpdate.matters(pod, Pod.of(old))) {
            judge(attributes, pod, () -> Judgement.ofPod(policy, pod));
        }
    }

    private void judgeTemplate(Attributes attributes, ObjectNode object) {
        if (isExempt(attributes)) {
            return;
        }
        Policy policy = policy(attributes);
        if (policy.saysNothing()) {
            return;
        }
        Pod template = Templates.find(attributes.target().groupResource(), object);
        if (template != null) {
            judge(attributes, template, () -> Judgement.ofTemplate(policy, template));
        }
    }

    private boolean isExempt(Attributes attributes) {
        String why = settings.exemption(
                attributes.target().namespace(), attributes.caller().name());
        if (!why.isEmpty()) {
            attributes.annotate().accept(EXEMPT, why);
        }
        return !why.isEmpty();
    }

    private void judge(Attributes attributes, Pod pod, Supplier<Judgement> judgement) {
        if (settings.exempts(pod)) {
            attributes.annotate().accept(EXEMPT, "runtimeClass");
        } else {
            tell(attributes, judgement.get());
        }
    }

    private Policy policy(Attributes attributes) {
        String namespace = attributes.target().namespace();
        Map<String, String> labels = reads.labels(NAMESPACES_V1, namespace);
        if (labels == null) {
            throw ApiException.notFound(NAMESPACES, namespace);
        }
        return settings.policy(labels);
    }

    private static void tell(Attributes attributes, Judgement judgement) {
        judgement.notes().forEach((key, text) -> attributes.annotate().accept(Policy.PREFIX + key, text));
        if (!judgement.refusal().isEmpty()) {
            throw ApiException.forbidden(PODS, attributes.target().name(), judgement.refusal());
        }
        if (!judgement.warning().isEmpty()) {
            attributes.warn().accept(judgement.warning());
        }
    }

    private void judgeLabels(Attributes attributes, ObjectNode namespace) {
        Policy policy = settings.policy(Meta.of(namespace).labels());
        ObjectNode old = attributes.old();
        LabelChange change = attributes.operation() == Operation.CREATE || old == null
                ? LabelChange.of(policy)
                : LabelChange.of(policy, settings.policy(Meta.of(old).labels()));
        String name = attributes.target().name();
        switch (change) {
            case LabelChange.Fine() -> {
                // Nothing to report.
            }
            case LabelChange.Refused(var causes) -> throw ApiException.invalid("", "Namespace", name, causes);
            case LabelChange.Tightened(Standard enforce) ->
                warnings(name, enforce).forEach(attributes.warn());
        }
    }

    private List<String> warnings(String namespace, Standard enforce) {
        return settings.exemption(namespace, "").isEmpty()
                ? ExistingPods.warnings(namespace, enforce, settings, reads.later(PODS_V1, namespace), System::nanoTime)
                : List.of();
    }
}
