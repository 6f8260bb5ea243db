package io.davit.registry.admission.quota;

import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.quota.Quota;
import io.davit.quota.QuotaEvaluator;
import io.davit.quota.ResourceList;
import io.davit.registry.admission.AdmissionPlugin;
import io.davit.registry.admission.Attributes;
import io.davit.registry.admission.Operation;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.node.ObjectNode;

/**
 * Enforces a namespace's ResourceQuotas. A request's usage is charged to every matching quota before the object is
 * stored. If the write then fails, the charge remains until usage is recalculated. A quota takes effect once its status
 * has {@code hard} and {@code used}.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/policy/resource-quotas/">Resource quotas</a>
 */
public final class ResourceQuotaAdmission implements AdmissionPlugin {

    private static final GroupVersionResource RESOURCE_QUOTAS_RESOURCE =
            new GroupVersionResource("", "v1", "resourcequotas");

    private final ServedVersion quotaServedVersion;
    private final QuotaStatusWriter statusWriter;
    private final QuotaCoverageCheck coveringQuotas;

    /**
     * @param statusWriter writes quota usage
     * @param limited the resources that require a covering quota
     */
    public ResourceQuotaAdmission(Catalog catalog, QuotaStatusWriter statusWriter, List<LimitedResource> limited) {
        ServedVersion servedVersion = catalog.find(RESOURCE_QUOTAS_RESOURCE);
        if (servedVersion == null) {
            throw new IllegalStateException("resourcequotas are not served");
        }
        this.quotaServedVersion = servedVersion;
        this.statusWriter = statusWriter;
        this.coveringQuotas = new QuotaCoverageCheck(limited);
    }

    @Override
    public String name() {
        return "ResourceQuota";
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode object = attributes.object();
        String namespace = attributes.target().namespace();
        if (object == null || namespace.isEmpty() || attributes.isSystemRequest()) {
            return;
        }
        if (!QuotaRequestFilter.affectsUsage(attributes)) {
            return;
        }
        String keyPrefix = quotaServedVersion.storage().keyPrefix(namespace);
        if (coveringQuotas.isEmpty() && quotaServedVersion.storage().cache().countWithPrefix(keyPrefix) == 0) {
            return;
        }
        QuotaEvaluator quotaEvaluator =
                QuotaEvaluator.forResource(attributes.target().groupResource());
        List<Quota> existing = quotaServedVersion.storage().cache().list(keyPrefix).objects().stream()
                .map(CachedObject::tree)
                .map(Quota::fromStatus)
                .toList();
        coveringQuotas.requireCoverage(attributes, quotaEvaluator, object, existing);
        List<UsageReservation> charges = new ArrayList<>();
        for (Quota quota : existing) {
            if (quota.appliesTo(quotaEvaluator, object)) {
                checkConstraints(attributes, quota, quotaEvaluator, object);
                ResourceList delta = usageDelta(attributes, quota, quotaEvaluator, object)
                        .mask(quota.hard().names());
                if (!delta.isEmpty()) {
                    rejectIfExceeded(attributes, quota, delta);
                    charges.add(new UsageReservation(quota.name(), delta));
                }
            }
        }
        if (!attributes.dryRun()) {
            reserveUsageInAllQuotas(attributes, charges);
        }
    }

    /** Requires the object to specify the resources that the quota tracks, and the quota's usage to be calculated. */
    private static void checkConstraints(
            Attributes attributes, Quota quota, QuotaEvaluator quotaEvaluator, ObjectNode object) {
        Set<String> counted = quota.matchingResources(quotaEvaluator);
        String missing = quotaEvaluator.describeMissingResources(counted, object);
        if (!missing.isEmpty()) {
            throw attributes.forbidden("failed quota: " + quota.name() + ": must specify " + missing);
        }
        if (!quota.used().names().containsAll(counted)) {
            throw attributes.forbidden("status unknown for quota: " + quota.name() + ", resources: "
                    + String.join(",", new TreeSet<>(counted)));
        }
        Set<String> negative = quotaEvaluator.usage(object).negativeResources();
        if (!negative.isEmpty()) {
            throw attributes.forbidden("quota usage is negative for resource(s): " + String.join(",", negative));
        }
    }

    /**
     * Returns the usage that the request adds. An update adds only its increase, unless the object newly matches the
     * quota.
     */
    private static ResourceList usageDelta(
            Attributes attributes, Quota quota, QuotaEvaluator quotaEvaluator, ObjectNode object) {
        ResourceList usage = quotaEvaluator.usage(object);
        ObjectNode old = attributes.old();
        if (attributes.operation() != Operation.UPDATE || old == null || !quota.appliesTo(quotaEvaluator, old)) {
            return usage.withoutZeros();
        }
        return usage.positiveDeltaFrom(quotaEvaluator.usage(old)).withoutZeros();
    }

    private static void rejectIfExceeded(Attributes attributes, Quota quota, ResourceList delta) {
        Set<String> exceeded = quota.resourcesExceededBy(delta);
        if (!exceeded.isEmpty() && !attributes.target().subresource().equals("status")) {
            throw attributes.forbidden("exceeded quota: " + quota.name()
                    + ", requested: " + delta.mask(exceeded)
                    + ", used: " + quota.used().mask(exceeded)
                    + ", limited: " + quota.hard().mask(exceeded));
        }
    }

    /** Charges all quotas or none, since a concurrent request may exhaust one of them. */
    private void reserveUsageInAllQuotas(Attributes attributes, List<UsageReservation> charges) {
        List<UsageReservation> applied = new ArrayList<>();
        try {
            for (UsageReservation charge : charges) {
                if (writeUsage(attributes, charge.quota, now -> {
                    rejectIfExceeded(attributes, Quota.fromStatus(now), charge.delta);
                    return Quota.fromStatus(now).used().plus(charge.delta);
                })) {
                    applied.add(charge);
                }
            }
        } catch (ApiException e) {
            applied.forEach(charge -> rollBackUsage(attributes, charge));
            throw e;
        }
    }

    private void rollBackUsage(Attributes attributes, UsageReservation charge) {
        writeUsage(attributes, charge.quota, now -> Quota.fromStatus(now).used().minus(charge.delta));
    }

    /** Returns false if the quota was just deleted, in which case it no longer applies. */
    private boolean writeUsage(Attributes attributes, String quota, QuotaStatusWriter.UsageUpdater used) {
        try {
            statusWriter.updateUsage(attributes.target().namespace(), quota, used);
            return true;
        } catch (ApiException e) {
            if (e.reason() == Reason.NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    private record UsageReservation(String quota, ResourceList delta) {}
}
