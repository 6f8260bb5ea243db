package io.davit.builtin.networking;

import io.davit.builtin.kind.BuiltInKind;
import java.util.List;

/** Declares the {@code networking.k8s.io} kinds. */
public final class NetworkingKinds {

    private NetworkingKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("networking.k8s.io/v1", "IngressClass", "ingressclasses")
                        .columns(NetworkingColumns::forIngressClasses)
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .withStrategy(new IngressClassStrategy()),
                BuiltInKind.of("networking.k8s.io/v1", "Ingress", "ingresses")
                        .namespaced()
                        .shortNames("ing")
                        .subresource("status")
                        .columns(NetworkingColumns::forIngresses)
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .withStrategy(new IngressStrategy()),
                BuiltInKind.of("networking.k8s.io/v1", "IPAddress", "ipaddresses")
                        .shortNames("ip")
                        .columns(NetworkingColumns::forIpAddresses)
                        .withStrategy(new IpAddressStrategy()),
                BuiltInKind.of("networking.k8s.io/v1", "NetworkPolicy", "networkpolicies")
                        .namespaced()
                        .shortNames("netpol")
                        .columns(NetworkingColumns::forNetworkPolicies)
                        .withStrategy(new NetworkPolicyStrategy()),
                BuiltInKind.of("networking.k8s.io/v1", "ServiceCIDR", "servicecidrs")
                        .subresource("status")
                        .columns(NetworkingColumns::forServiceCidrs)
                        .withStrategy(new ServiceCidrStrategy()));
    }
}
