package io.davit.cri.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.cri.linux.ResolvConf;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import org.junit.jupiter.api.Test;

class PodDnsSettingsTest {

    private static final ResolvConf NODE =
            new ResolvConf(List.of("127.0.0.53"), List.of("office.example"), List.of("edns0"));

    private static PodDnsSettings names(String spec) {
        return new PodDnsSettings(new KubernetesSerialization()
                .unmarshal("---\n{metadata: {name: p, namespace: shop}, spec: {" + spec + "}}", Pod.class));
    }

    @Test
    void clusterSearchDomainsPrecedeDnsConfig() {
        assertThat(names("dnsConfig: {searches: [more.example], options: [{name: ndots, value: '2'}]}")
                        .resolver("10.244.0.1", NODE))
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
        assertThat(names("hostNetwork: true").resolver("10.244.0.1", NODE)).isEqualTo(NODE);
        assertThat(names("dnsPolicy: Default").resolver("10.244.0.1", NODE).servers())
                .containsExactly("10.244.0.1");
    }

    @Test
    void aSubdomainQualifiesTheHostName() {
        assertThat(names("hostname: db-0, subdomain: db").hosts("10.244.0.5"))
                .contains("10.244.0.5\tdb-0.db.shop.svc.cluster.local\tdb-0\n");
    }
}
