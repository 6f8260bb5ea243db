package io.davit.registry.admission;

import io.davit.model.GroupResource;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.meta.Meta;
import io.davit.registry.admission.podsecurity.EvaluatedPod;
import io.davit.registry.admission.podsecurity.ExistingPodsCheck;
import io.davit.registry.admission.podsecurity.LabelChange;
import io.davit.registry.admission.podsecurity.LevelVersion;
import io.davit.registry.admission.podsecurity.NamespacePolicy;
import io.davit.registry.admission.podsecurity.PodSecurityResult;
import io.davit.registry.admission.podsecurity.PodSecuritySettings;
import io.davit.registry.admission.podsecurity.PodTemplates;
import io.davit.registry.admission.podsecurity.PodUpdate;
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

    private static final GroupResource NAMESPACES_RESOURCE = new GroupResource("", "namespaces");
    private static final GroupResource PODS_RESOURCE = new GroupResource("", "pods");
    private static final GroupVersionResource NAMESPACES_V1 = new GroupVersionResource("", "v1", "namespaces");
    private static final GroupVersionResource PODS_V1 = new GroupVersionResource("", "v1", "pods");

    private static final String EXEMPT_ANNOTATION = NamespacePolicy.LABEL_PREFIX + "exempt";

    /** The subresources that do not change a pod's spec. */
    private static final Set<String> IGNORED_SUBRESOURCES =
            Set.of("exec", "attach", "binding", "eviction", "log", "portforward", "proxy", "status");

    private final AdmissionLister admissionLister;
    private final PodSecuritySettings settings;

    public PodSecurity(AdmissionLister admissionLister, PodSecuritySettings settings) {
        this.admissionLister = admissionLister;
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
        if (resource.equals(PODS_RESOURCE)) {
            if (!IGNORED_SUBRESOURCES.contains(subresource)) {
                validatePod(attributes, object);
            }
        } else if (subresource.isEmpty() && resource.equals(NAMESPACES_RESOURCE)) {
            validateLabels(attributes, object);
        } else if (subresource.isEmpty() && PodTemplates.hasTemplate(resource)) {
            validateTemplate(attributes, object);
        }
    }

    private void validatePod(Attributes attributes, ObjectNode object) {
        if (isExempt(attributes)) {
            return;
        }
        NamespacePolicy policy = namespacePolicy(attributes);
        if (policy.isFullyPrivileged()) {
            applyResult(attributes, PodSecurityResult.ALLOWED);
            return;
        }
        EvaluatedPod pod = EvaluatedPod.of(object);
        ObjectNode old = attributes.old();
        if (attributes.operation() == Operation.CREATE
                || old == null
                || PodUpdate.isSignificant(pod, EvaluatedPod.of(old))) {
            evaluate(attributes, pod, () -> PodSecurityResult.ofPod(policy, pod));
        }
    }

    private void validateTemplate(Attributes attributes, ObjectNode object) {
        if (isExempt(attributes)) {
            return;
        }
        NamespacePolicy policy = namespacePolicy(attributes);
        if (policy.neverWarnsOrAudits()) {
            return;
        }
        EvaluatedPod template = PodTemplates.find(attributes.target().groupResource(), object);
        if (template != null) {
            evaluate(attributes, template, () -> PodSecurityResult.ofTemplate(policy, template));
        }
    }

    private boolean isExempt(Attributes attributes) {
        String reason = settings.exemption(
                attributes.target().namespace(), attributes.caller().name());
        if (!reason.isEmpty()) {
            attributes.annotate().accept(EXEMPT_ANNOTATION, reason);
        }
        return !reason.isEmpty();
    }

    private void evaluate(Attributes attributes, EvaluatedPod pod, Supplier<PodSecurityResult> evaluation) {
        if (settings.exempts(pod)) {
            attributes.annotate().accept(EXEMPT_ANNOTATION, "runtimeClass");
        } else {
            applyResult(attributes, evaluation.get());
        }
    }

    private NamespacePolicy namespacePolicy(Attributes attributes) {
        String namespace = attributes.target().namespace();
        Map<String, String> labels = admissionLister.findLabels(NAMESPACES_V1, namespace);
        if (labels == null) {
            throw ApiException.notFound(NAMESPACES_RESOURCE, namespace);
        }
        return settings.policy(labels);
    }

    private static void applyResult(Attributes attributes, PodSecurityResult result) {
        result.auditAnnotations()
                .forEach((key, text) -> attributes.annotate().accept(NamespacePolicy.LABEL_PREFIX + key, text));
        if (!result.rejectionReason().isEmpty()) {
            throw ApiException.forbidden(PODS_RESOURCE, attributes.target().name(), result.rejectionReason());
        }
        if (!result.warning().isEmpty()) {
            attributes.warn().accept(result.warning());
        }
    }

    private void validateLabels(Attributes attributes, ObjectNode namespace) {
        NamespacePolicy policy = settings.policy(Meta.of(namespace).labels());
        ObjectNode old = attributes.old();
        LabelChange change = attributes.operation() == Operation.CREATE || old == null
                ? LabelChange.of(policy)
                : LabelChange.of(policy, settings.policy(Meta.of(old).labels()));
        String name = attributes.target().name();
        switch (change) {
            case LabelChange.NoAction() -> {
                // Nothing to report.
            }
            case LabelChange.Invalid(var causes) -> throw ApiException.invalid("", "Namespace", name, causes);
            case LabelChange.EnforcementTightened(LevelVersion enforce) ->
                existingPodWarnings(name, enforce).forEach(attributes.warn());
        }
    }

    private List<String> existingPodWarnings(String namespace, LevelVersion enforce) {
        return settings.exemption(namespace, "").isEmpty()
                ? ExistingPodsCheck.collectWarnings(
                        namespace, enforce, settings, admissionLister.listLazily(PODS_V1, namespace), System::nanoTime)
                : List.of();
    }
}
