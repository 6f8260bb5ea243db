package io.davit.builtin.admission;

import io.davit.builtin.kind.BuiltInKind;
import java.util.List;

/** Declares webhook configurations, admission policies and their bindings. */
public final class AdmissionKinds {

    private AdmissionKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of(
                                "admissionregistration.k8s.io/v1",
                                "MutatingAdmissionPolicy",
                                "mutatingadmissionpolicies")
                        .categories("api-extensions")
                        .columns(AdmissionColumns::forMutatingPolicies)
                        .requiresResourceVersion()
                        .storageVersionHashOf("admissionregistration.k8s.io/v1beta1")
                        .withStrategy(new MutatingPolicyStrategy()),
                BuiltInKind.of(
                                "admissionregistration.k8s.io/v1",
                                "MutatingAdmissionPolicyBinding",
                                "mutatingadmissionpolicybindings")
                        .categories("api-extensions")
                        .columns(AdmissionColumns::forPolicyBindings)
                        .requiresResourceVersion()
                        .storageVersionHashOf("admissionregistration.k8s.io/v1beta1")
                        .withStrategy(new PolicyBindingStrategy(false)),
                BuiltInKind.of(
                                "admissionregistration.k8s.io/v1",
                                "MutatingWebhookConfiguration",
                                "mutatingwebhookconfigurations")
                        .categories("api-extensions")
                        .columns(AdmissionColumns::forWebhooks)
                        .requiresResourceVersion()
                        .immutabilityChecks(1)
                        .fullMetadataChecks(1)
                        .finalizerChecks(0)
                        .withStrategy(new WebhookConfigurationStrategy(true)),
                BuiltInKind.of(
                                "admissionregistration.k8s.io/v1",
                                "ValidatingAdmissionPolicy",
                                "validatingadmissionpolicies")
                        .categories("api-extensions")
                        .subresource("status")
                        .columns(AdmissionColumns::forValidatingPolicies)
                        .requiresResourceVersion()
                        .withStrategy(new ValidatingPolicyStrategy()),
                BuiltInKind.of(
                                "admissionregistration.k8s.io/v1",
                                "ValidatingAdmissionPolicyBinding",
                                "validatingadmissionpolicybindings")
                        .categories("api-extensions")
                        .columns(AdmissionColumns::forPolicyBindings)
                        .requiresResourceVersion()
                        .withStrategy(new PolicyBindingStrategy(true)),
                BuiltInKind.of(
                                "admissionregistration.k8s.io/v1",
                                "ValidatingWebhookConfiguration",
                                "validatingwebhookconfigurations")
                        .categories("api-extensions")
                        .columns(AdmissionColumns::forWebhooks)
                        .requiresResourceVersion()
                        .immutabilityChecks(1)
                        .fullMetadataChecks(1)
                        .finalizerChecks(0)
                        .withStrategy(new WebhookConfigurationStrategy(false)));
    }
}
