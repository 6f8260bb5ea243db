package io.davit.registry;

import io.davit.rbac.Authorizer;
import io.davit.registry.admission.AdmissionChain;
import io.davit.registry.admission.AdmissionLister;
import io.davit.registry.admission.AdmissionPlugin;
import io.davit.registry.admission.CertificateRequester;
import io.davit.registry.admission.CertificateSubjectRestriction;
import io.davit.registry.admission.DefaultIngressClass;
import io.davit.registry.admission.DefaultStorageClass;
import io.davit.registry.admission.DefaultTolerationSeconds;
import io.davit.registry.admission.DeviceAdminAccess;
import io.davit.registry.admission.LimitRanger;
import io.davit.registry.admission.NamespaceLifecycle;
import io.davit.registry.admission.NodeRestriction;
import io.davit.registry.admission.PersistentVolumeClaimResize;
import io.davit.registry.admission.PodNodeSelector;
import io.davit.registry.admission.PodSecurity;
import io.davit.registry.admission.PodTolerationRestriction;
import io.davit.registry.admission.PodTopologyLabels;
import io.davit.registry.admission.Priority;
import io.davit.registry.admission.RuntimeClass;
import io.davit.registry.admission.ServiceAccount;
import io.davit.registry.admission.SignerAuthorization;
import io.davit.registry.admission.StorageObjectInUseProtection;
import io.davit.registry.admission.TaintNodesByCondition;
import io.davit.registry.admission.events.EventRateLimit;
import io.davit.registry.admission.image.ImagePolicyWebhook;
import io.davit.registry.admission.quota.QuotaStatusWriter;
import io.davit.registry.admission.quota.ResourceQuotaAdmission;
import io.davit.registry.crd.TerminatingCrdAdmission;
import io.davit.registry.extension.AddedStep;
import io.davit.registry.extension.Extensions;
import io.davit.registry.extension.PluginSettings;
import io.davit.registry.policy.MutatingPolicies;
import io.davit.registry.policy.ValidatingPolicies;
import io.davit.registry.rbac.CreateOnUpdateAuthorization;
import io.davit.registry.rbac.EscalationPrevention;
import io.davit.registry.rbac.OwnerReferencesPermissionEnforcement;
import io.davit.registry.rbac.StoredRbacAuthorizer;
import io.davit.registry.resource.Catalog;
import io.davit.registry.webhook.WebhookClientFactory;
import io.davit.registry.webhook.admission.MutatingWebhooks;
import io.davit.registry.webhook.admission.ValidatingWebhooks;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the admission chain in kube-apiserver's order. Mutating admission runs first, and validating admission after
 * object validation. To add a plugin, add a line to {@link #builtInPlugins}. Plugins that check the result of all others come
 * last.
 */
final class AdmissionPlugins {

    private AdmissionPlugins() {}

    /**
     * @param extensions the application's extensions
     * @param quotas writes quota usage
     */
    static AdmissionChain buildChain(
            Catalog catalog,
            StoredRbacAuthorizer roles,
            Authorizer authorizer,
            Extensions extensions,
            WebhookClientFactory webhooks,
            QuotaStatusWriter quotas) {
        return new AdmissionChain(Stream.of(
                        AddedStep.all(extensions.steps(), true, catalog, authorizer),
                        builtInPlugins(new AdmissionLister(catalog), catalog, authorizer, webhooks, extensions),
                        AddedStep.all(extensions.steps(), false, catalog, authorizer),
                        List.of(
                                new EscalationPrevention(authorizer, roles),
                                new ResourceQuotaAdmission(
                                        catalog, quotas, extensions.settings().limited())))
                .flatMap(List::stream)
                .toList());
    }

    private static List<AdmissionPlugin> builtInPlugins(
            AdmissionLister admissionLister,
            Catalog catalog,
            Authorizer authorizer,
            WebhookClientFactory webhooks,
            Extensions extensions) {
        PluginSettings settings = extensions.settings();
        return List.of(
                new TerminatingCrdAdmission(catalog),
                new NamespaceLifecycle(catalog),
                new LimitRanger(admissionLister),
                new ServiceAccount(admissionLister, extensions.random()),
                new NodeRestriction(admissionLister),
                new TaintNodesByCondition(),
                new ImagePolicyWebhook(extensions.images()),
                new PodSecurity(admissionLister, settings.podSecurity()),
                new PodNodeSelector(admissionLister, settings.nodeSelectors()),
                new PodTopologyLabels(admissionLister),
                new CertificateRequester(),
                SignerAuthorization.forApproval(authorizer),
                SignerAuthorization.forSigning(authorizer),
                new CertificateSubjectRestriction(),
                new DeviceAdminAccess(admissionLister),
                new Priority(admissionLister),
                new DefaultTolerationSeconds(),
                new PodTolerationRestriction(admissionLister, settings.tolerations()),
                new EventRateLimit(settings.events(), System::nanoTime),
                new DefaultStorageClass(admissionLister),
                new StorageObjectInUseProtection(),
                new PersistentVolumeClaimResize(admissionLister),
                new RuntimeClass(admissionLister),
                new DefaultIngressClass(admissionLister),
                new CreateOnUpdateAuthorization(authorizer),
                new OwnerReferencesPermissionEnforcement(catalog, authorizer),
                new MutatingPolicies(catalog, authorizer),
                new MutatingWebhooks(catalog, authorizer, webhooks),
                new ValidatingPolicies(catalog, authorizer),
                new ValidatingWebhooks(catalog, authorizer, webhooks));
    }
}
