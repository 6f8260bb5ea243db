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
                        .columns(AdmissionColumns::mutatingPolicies)
                        .needsVersion()
                        .hashedAs("admissionregistration.k8s.io/v1beta1")
                        .rules(new MutatingPolicyStrategy()),
                BuiltInKind.of(
                                "admissionregistration.k8s.io/v1",
                                "MutatingAdmissionPolicyBinding",
                                "mutatingadmissionpolicybindings")
                        .categories("api-extensions")
                        .columns(AdmissionColumns::policyBindings)
                        .needsVersion()
                        .hashedAs("admissionregistration.k8s.io/v1beta1")
                        .rules(new PolicyBindingStrategy(false)),
                BuiltInKind.of(
                                "admissionregistration.k8s.io/v1",
                                "MutatingWebhookConfiguration",
                                "mutatingwebhookconfigurations")
                        .categories("api-extensions")
                        .columns(AdmissionColumns::webhooks)
                        .needsVersion()
                        .metadataChecks(1, 1, 0)
                        .rules(new WebhookConfigurationStrategy(true)),
                BuiltInKind.of(
                                "admissionregistration.k8s.io/v1",
                                "ValidatingAdmissionPolicy",
                                "validatingadmissionpolicies")
                        .categories("api-extensions")
                        .part("status")
                        .columns(AdmissionColumns::validatingPolicies)
                        .needsVersion()
                        .rules(new ValidatingPolicyStrategy()),
                BuiltInKind.of(
                                "admissionregistration.k8s.io/v1",
                                "ValidatingAdmissionPolicyBinding",
                                "validatingadmissionpolicybindings")
                        .categories("api-extensions")
                        .columns(AdmissionColumns::policyBindings)
                        .needsVersion()
                        .rules(new PolicyBindingStrategy(true)),
                BuiltInKind.of(
                                "admissionregistration.k8s.io/v1",
                                "ValidatingWebhookConfiguration",
                                "validatingwebhookconfigurations")
                        .categories("api-extensions")
                        .columns(AdmissionColumns::webhooks)
                        .needsVersion()
                        .metadataChecks(1, 1, 0)
                        .rules(new WebhookConfigurationStrategy(false)));
    }
}
