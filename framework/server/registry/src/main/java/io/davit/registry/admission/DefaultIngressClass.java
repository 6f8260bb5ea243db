package io.davit.registry.admission;

import io.davit.model.GroupVersionResource;
import io.davit.model.meta.Meta;
import tools.jackson.databind.node.ObjectNode;

/**
 * Assigns the default IngressClass, if there is one, to an Ingress without a class.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/services-networking/ingress/#default-ingress-class">Default
 *     IngressClass</a>
 */
public final class DefaultIngressClass implements AdmissionPlugin {

    private static final GroupVersionResource INGRESS_CLASSES_RESOURCE =
            new GroupVersionResource("networking.k8s.io", "v1", "ingressclasses");
    private static final String IS_DEFAULT_ANNOTATION = "ingressclass.kubernetes.io/is-default-class";
    private static final String LEGACY_CLASS_ANNOTATION = "kubernetes.io/ingress.class";

    private final AdmissionLister admissionLister;

    public DefaultIngressClass(AdmissionLister admissionLister) {
        this.admissionLister = admissionLister;
    }

    @Override
    public String name() {
        return "DefaultIngressClass";
    }

    @Override
    public void admit(Attributes attributes) {
        ObjectNode ingress = attributes.object();
        if (attributes.operation() != Operation.CREATE
                || ingress == null
                || !attributes.matchesResource("networking.k8s.io", "ingresses")
                || Meta.of(ingress).annotations().containsKey(LEGACY_CLASS_ANNOTATION)
                || !(ingress.get("spec") instanceof ObjectNode spec)
                || spec.has("ingressClassName")) {
            return;
        }
        ObjectNode found = admissionLister.findNewestDefault(
                INGRESS_CLASSES_RESOURCE, AdmissionLister.hasTrueAnnotation(IS_DEFAULT_ANNOTATION));
        if (found != null) {
            spec.put("ingressClassName", Meta.of(found).name());
        }
    }
}
