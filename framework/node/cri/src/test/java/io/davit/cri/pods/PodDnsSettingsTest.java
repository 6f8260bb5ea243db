package io.davit.cri.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.cri.linux.ResolvConf;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import org.junit.jupiter.api.Test;

class PodDnsSettingsTest {

    private static final ResolvConf NODE_RESOLV_CONF =
            new ResolvConf(List.of("127.0.0.53"), List.of("office.example"), List.of("edns0"));

    private static PodDnsSettings dnsSettings(String spec) {
        return new PodDnsSettings(new KubernetesSerialization()
                .unmarshal("---\n{metadata: {name: p, namespace: shop}, spec: {" + spec + "}}", Pod.class));
    }

    @Test
    void clusterSearchDomainsPrecedeDnsConfig() {
        assertThat(dnsSettings("dnsConfig: {searches: [more.example], options: [{name: ndots, value: '2'}]}")
                        .buildResolvConf("10.244.0.1", NODE_RESOLV_CONF))
                .isEqualTo(new ResolvConf(
                        List.of("10.244.0.1"),
                        List.of(
                                "shop.svc.cluster.local",
                                "svc.cluster.local",
                                "cluster.local",
                                "office.example",
                                "more.example"),
                        List.of("ndots:2")));
    }

    @Test
    void onlyHostNetworkPodsUseALoopbackResolver() {
        assertThat(dnsSettings("hostNetwork: true").buildResolvConf("10.244.0.1", NODE_RESOLV_CONF))
                .isEqualTo(NODE_RESOLV_CONF);
        assertThat(dnsSettings("dnsPolicy: Default")
                        .buildResolvConf("10.244.0.1", NODE_RESOLV_CONF)
                        .nameservers())
                .containsExactly("10.244.0.1");
    }

    @Test
    void addsFqdnToHostsFileWhenSubdomainIsSet() {
        assertThat(dnsSettings("hostname: db-0, subdomain: db").buildHostsFile("10.244.0.5"))
                .contains("10.244.0.5\tdb-0.db.shop.svc.cluster.local\tdb-0\n");
    }

    @Test
    void hostnameOverrideReplacesHostnameAndSubdomain() {
        PodDnsSettings settings = dnsSettings("hostname: a, subdomain: b, hostnameOverride: db.example");

        assertThat(settings.hostname()).isEqualTo("db.example");
        assertThat(settings.buildHostsFile("10.244.0.5")).endsWith("10.244.0.5\tdb.example\n");
    }
}
