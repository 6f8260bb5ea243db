package io.davit.registry;

import io.davit.rbac.Authorizer;
import io.davit.registry.admission.AdmissionChain;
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
import io.davit.registry.admission.Reads;
import io.davit.registry.admission.RuntimeClass;
import io.davit.registry.admission.ServiceAccount;
import io.davit.registry.admission.SignerRights;
import io.davit.registry.admission.StorageObjectInUseProtection;
import io.davit.registry.admission.TaintNodesByCondition;
import io.davit.registry.admission.events.EventRateLimit;
import io.davit.registry.admission.image.ImagePolicyWebhook;
import io.davit.registry.admission.quota.QuotaStatus;
import io.davit.registry.admission.quota.ResourceQuotas;
import io.davit.registry.crd.TerminatingDefinition;
import io.davit.registry.extension.AddedStep;
import io.davit.registry.extension.Extensions;
import io.davit.registry.extension.PluginSettings;
import io.davit.registry.policy.MutatingPolicies;
import io.davit.registry.policy.ValidatingPolicies;
import io.davit.registry.rbac.NoEscalation;
import io.davit.registry.rbac.OwnerReferencesPermissionEnforcement;
import io.davit.registry.rbac.RightToCreate;
import io.davit.registry.rbac.StoredRoles;
import io.davit.registry.resource.Catalog;
import io.davit.registry.webhook.Webhooks;
import io.davit.registry.webhook.admission.MutatingWebhooks;
import io.davit.registry.webhook.admission.ValidatingWebhooks;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the admission chain in kube-apiserver's order. Mutating admission runs first, and validating admission after
 * object validation. To add a plugin, add a line to {@link #builtIn}. Plugins that check the result of all others come
 * last.
 */
final class AdmissionPlugins {

    private AdmissionPlugins() {}

    /**
     * @param own the application's extensions
     * @param quotas writes quota usage
     */
    static AdmissionChain all(
            Catalog catalog,
            StoredRoles roles,
            Authorizer authorizer,
            Extensions own,
            Webhooks webhooks,
            QuotaStatus quotas) {
        return new AdmissionChain(Stream.of(
                        AddedStep.all(own.steps(), true, catalog, authorizer),
                        builtIn(new Reads(catalog), catalog, authorizer, webhooks, own),
                        AddedStep.all(own.steps(), false, catalog, authorizer),
                        List.of(
                                new NoEscalation(authorizer, roles),
                                new ResourceQuotas(
                                        catalog, quotas, own.settings().limited())))
                .flatMap(List::stream)
                .toList());
    }

    private static List<AdmissionPlugin> builtIn(
            Reads reads, Catalog catalog, Authorizer authorizer, Webhooks webhooks, Extensions own) {
        PluginSettings settings = own.settings();
        return List.of(
                new TerminatingDefinition(catalog),
                new NamespaceLifecycle(catalog),
                new LimitRanger(reads),
                new ServiceAccount(reads),
                new NodeRestriction(reads),
                new TaintNodesByCondition(),
                new ImagePolicyWebhook(own.images()),
                new PodSecurity(reads, settings.podSecurity()),
                new PodNodeSelector(reads, settings.nodeSelectors()),
                new PodTopologyLabels(reads),
                new CertificateRequester(),
                SignerRights.toApprove(authorizer),
                SignerRights.toSign(authorizer),
                new CertificateSubjectRestriction(),
                new DeviceAdminAccess(reads),
                new Priority(reads),
                new DefaultTolerationSeconds(),
                new PodTolerationRestriction(reads, settings.tolerations()),
                new EventRateLimit(settings.events(), System::nanoTime),
                new DefaultStorageClass(reads),
                new StorageObjectInUseProtection(),
                new PersistentVolumeClaimResize(reads),
                new RuntimeClass(reads),
                new DefaultIngressClass(reads),
                new RightToCreate(authorizer),
                new OwnerReferencesPermissionEnforcement(catalog, authorizer),
                new MutatingPolicies(catalog, authorizer),
                new MutatingWebhooks(catalog, authorizer, webhooks),
                new ValidatingPolicies(catalog, authorizer),
                new ValidatingWebhooks(catalog, authorizer, webhooks));
    }
}
