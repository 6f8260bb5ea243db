package io.davit.admission.webhook;

import static io.davit.admission.webhook.CelExpressions.and;
import static io.davit.admission.webhook.CelExpressions.in;
import static io.davit.admission.webhook.CelExpressions.not;
import static io.davit.admission.webhook.CelExpressions.or;

import io.davit.model.json.Json;
import io.davit.operator.Webhook.FailurePolicy;
import java.util.List;

/**
 * Decides for which requests the API server honors a policy's {@code failurePolicy: Fail} while no replica responds. It
 * never changes which requests a running replica reviews.
 *
 * @param condition a match condition of a webhook, which does not read the object
 */
public record OutageRule(String condition) {

    /** Admits every request during an outage. */
    static final OutageRule ADMIT_ALL = new OutageRule(CelExpressions.FALSE);

    private static final String SERVICE_ACCOUNT_PREFIX = "system:serviceaccount:";

    /** Where the network plugins that do not use kube-system are installed: Flannel, Calico and those of OpenShift. */
    private static final List<String> NETWORK_PLUGIN_NAMESPACES = List.of(
            "kube-flannel",
            "calico-system",
            "tigera-operator",
            "openshift-multus",
            "openshift-network-node-identity",
            "openshift-network-operator",
            "openshift-ovn-kubernetes");

    /** After a restart of all nodes, no replica can start until controllers have removed taints and replaced the network's pods. */
    private static final String IS_RECOVERY_EXPR = and(
            "request.resource.group == ''",
            or(
                    and("request.resource.resource == 'nodes'", "request.operation == 'UPDATE'"),
                    and(
                            "request.resource.resource == 'pods'",
                            in(ScopeExpression.NAMESPACE_EXPR, NETWORK_PLUGIN_NAMESPACES))),
            or(
                    "'system:serviceaccounts:kube-system' in request.userInfo.?groups.orValue([])",
                    "request.userInfo.?username.orValue('') == 'system:kube-controller-manager'"));

    /** Returns the rule for a service that has no service account. */
    public static OutageRule of(FailurePolicy failurePolicy) {
        return failurePolicy == FailurePolicy.Ignore ? ADMIT_ALL : new OutageRule(not(IS_RECOVERY_EXPR));
    }

    /**
     * Returns a rule that also ends with the installation. Deleting the service's namespace leaves the webhook
     * configurations behind, and the replicas may be down or lose their permissions before they can unregister. The API
     * server therefore checks a permission that every working installation has in that namespace.
     *
     * @param user the name with which the service authenticates; it has no effect unless it is a service account
     * @param namespace the namespace of the connectivity check's Lease
     */
    public OutageRule whileInstalled(String user, String namespace) {
        String[] account = user.split(":", -1);
        if (!user.startsWith(SERVICE_ACCOUNT_PREFIX) || account.length != 4) {
            return this;
        }
        return new OutageRule(and(
                condition,
                "authorizer.serviceAccount(%s, %s).group('coordination.k8s.io').resource('leases').namespace(%s).check('create').allowed()"
                        .formatted(Json.quote(account[2]), Json.quote(account[3]), Json.quote(namespace))));
    }
}
