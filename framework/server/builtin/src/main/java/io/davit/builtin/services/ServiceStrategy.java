package io.davit.builtin.services;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.IpValidation;
import io.davit.kinds.HiddenFieldsStrategy;
import io.davit.model.error.FieldErrors;
import io.davit.model.json.Json;
import io.davit.model.name.Names;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Defaults and validation for Services. {@link ServiceAllocation} assigns cluster IPs and node ports before validation.
 */
final class ServiceStrategy extends KindStrategy implements HiddenFieldsStrategy {

    private static final String TOPOLOGY_HINTS_ANNOTATION = "service.kubernetes.io/topology-aware-hints";
    private static final String TOPOLOGY_MODE_ANNOTATION = "service.kubernetes.io/topology-mode";

    ServiceStrategy() {
        super(Names::dns1123Label, Trait.STATUS);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        ServiceDefaults.apply(object);
    }

    @Override
    protected ObjectNode newStatus() {
        ObjectNode status = Json.object();
        status.set("loadBalancer", Json.object());
        return status;
    }

    @Override
    protected void beforeUpdate(ObjectNode object, ObjectNode old) {
        ServiceUpdates.dropTypeDependentFields(object, old);
    }

    /**
     * Hides {@code internalTrafficPolicy} while the Service has no cluster IP to route. It stays stored in case the
     * Service gets one later.
     */
    @Override
    public boolean removeHiddenFields(ObjectNode object) {
        ObjectNode spec = Defaulting.objectOrNull(object, "spec");
        return spec != null && !ServiceFields.needsClusterIp(object) && spec.remove("internalTrafficPolicy") != null;
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        new ServiceRules(object, errors).validate();
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        ClusterIpRules.validateClusterIpUpdate(object, old, errors);
        Field now = ServiceFields.spec(object).get("loadBalancerClass");
        boolean balanced = ServiceFields.type(object).equals(ServiceFields.TYPE_LOAD_BALANCER)
                && ServiceFields.type(old).equals(ServiceFields.TYPE_LOAD_BALANCER);
        if (balanced && !now.semanticallyEquals(ServiceFields.spec(old).get("loadBalancerClass"))) {
            errors.invalid(now.path(), now.valueForError(), "may not change once set");
        }
        new ServiceRules(object, errors).validateLoadBalancerClass();
        if (ServiceFields.needsHealthCheckPort(old)
                && ServiceFields.needsHealthCheckPort(object)
                && !ServiceFields.isUnchanged("healthCheckNodePort", object, old)) {
            errors.forbidden(
                    ServiceFields.spec(object).get("healthCheckNodePort").path(), "field is immutable");
        }
        validate(object, errors);
    }

    @Override
    protected void validateStatus(ObjectNode object, ObjectNode old, FieldErrors errors) {
        new ServiceRules(object, errors).validateStatus();
    }

    @Override
    public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        Field spec = ServiceFields.spec(object);
        Field annotations = Field.of(object).get("metadata", "annotations");
        if (annotations.get(TOPOLOGY_HINTS_ANNOTATION).isPresent()) {
            warn.accept("annotation " + TOPOLOGY_HINTS_ANNOTATION + " is deprecated, please use "
                    + TOPOLOGY_MODE_ANNOTATION + " instead");
        }
        if (!ServiceFields.isHeadless(object)) {
            addAddressWarnings(spec.get("clusterIPs"), warn);
        } else {
            addHeadlessWarnings(spec, warn);
        }
        if (spec.get("externalIPs").size() > 0) {
            warn.accept("spec.externalIPs is deprecated and may no longer be implemented in some clusters");
        }
        addAddressWarnings(spec.get("externalIPs"), warn);
        Field balancer = spec.get("loadBalancerIP");
        IpValidation.addressWarnings(balancer.path().toString(), balancer.text())
                .forEach(warn);
        for (Field range : spec.get("loadBalancerSourceRanges").items()) {
            IpValidation.cidrWarnings(range.path().toString(), range.text()).forEach(warn);
        }
        boolean external = spec.get("type").textEquals(ServiceFields.TYPE_EXTERNAL_NAME);
        if (external && spec.get("externalIPs").size() > 0) {
            warn.accept("spec.externalIPs is ignored when spec.type is \"ExternalName\"");
        }
        if (!external && !spec.get("externalName").isZeroValue()) {
            warn.accept("spec.externalName is ignored when spec.type is not \"ExternalName\"");
        }
    }

    private static void addHeadlessWarnings(Field spec, Consumer<String> warn) {
        if (!spec.get("loadBalancerIP").isZeroValue()) {
            warn.accept("spec.loadBalancerIP is ignored when spec.clusterIP is \"None\"");
        }
        if (spec.get("externalIPs").size() > 0) {
            warn.accept("spec.externalIPs is ignored when spec.clusterIP is \"None\"");
        }
        if (!spec.get("sessionAffinity").textEquals(ServiceFields.NONE)) {
            warn.accept("spec.SessionAffinity is ignored for headless services");
        }
    }

    private static void addAddressWarnings(Field list, Consumer<String> warn) {
        for (Field address : list.items()) {
            IpValidation.addressWarnings(address.path().toString(), address.text())
                    .forEach(warn);
        }
    }
}
