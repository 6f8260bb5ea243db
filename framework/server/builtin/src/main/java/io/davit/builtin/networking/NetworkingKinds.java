package io.davit.builtin.networking;

import io.davit.builtin.kind.BuiltInKind;
import java.util.List;

/** Declares the {@code networking.k8s.io} kinds. */
public final class NetworkingKinds {

    private NetworkingKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("networking.k8s.io/v1", "IngressClass", "ingressclasses")
                        .columns(NetworkingColumns::ingressClasses)
                        .metadataChecks(2, 1, 2)
                        .rules(new IngressClassStrategy()),
                BuiltInKind.of("networking.k8s.io/v1", "Ingress", "ingresses")
                        .namespaced()
                        .shortNames("ing")
                        .part("status")
                        .columns(NetworkingColumns::ingresses)
                        .metadataChecks(2, 1, 2)
                        .rules(new IngressStrategy()),
                BuiltInKind.of("networking.k8s.io/v1", "IPAddress", "ipaddresses")
                        .shortNames("ip")
                        .columns(NetworkingColumns::ipAddresses)
                        .rules(new IpAddressStrategy()),
                BuiltInKind.of("networking.k8s.io/v1", "NetworkPolicy", "networkpolicies")
                        .namespaced()
                        .shortNames("netpol")
                        .columns(NetworkingColumns::networkPolicies)
                        .rules(new NetworkPolicyStrategy()),
                BuiltInKind.of("networking.k8s.io/v1", "ServiceCIDR", "servicecidrs")
                        .part("status")
                        .columns(NetworkingColumns::serviceCidrs)
                        .rules(new ServiceCidrStrategy()));
    }
}
