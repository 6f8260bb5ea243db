package io.davit.admin.audit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SkewPolicyTest {

    @ParameterizedTest
    @CsvSource({
        "1.33.0, 1.36.0, 1.36.0, true", "1.32.9, 1.36.0, 1.36.0, false", "1.36.5, 1.36.0, 1.36.0, true",
        "1.36.0, 1.35.0, 1.36.0, false", "1.32.0, 1.35.0, 1.36.0, false", "1.24.0, 1.27.0, 1.27.0, false",
        "1.24.0, 1.26.0, 1.26.0, true", "1.25.0, 1.28.0, 1.28.0, true"
    })
    void kubeletsMayBeOlderButNeverNewer(String kubelet, String oldest, String newest, boolean supported) {
        assertThat(SkewPolicy.checkNodeComponent(version(kubelet), version(oldest), version(newest))
                        .isEmpty())
                .isEqualTo(supported);
    }

    @Test
    void reportsVersionSkewBetweenControlPlaneComponents() {
        ComponentVersion older = version("1.35.2");
        ComponentVersion newer = version("1.36.0");

        assertThat(SkewPolicy.checkControlPlane(newer, older, newer, true)).isEmpty();
        assertThat(SkewPolicy.checkControlPlane(newer, older, newer, false))
                .hasValue("1.36.0 is newer than the API server 1.35.2");
        assertThat(SkewPolicy.checkControlPlane(older, older, newer, true).orElseThrow())
                .contains("during an upgrade");
    }

    @ParameterizedTest
    @CsvSource({
        "3.4.13, 1.21, true",
        "3.4.12, 1.21, false",
        "3.4.30, 1.22, false",
        "3.5.10, 1.31, false",
        "3.6.0, 1.36, true"
    })
    void etcdHasAMinimumVersion(String etcd, String kubernetes, boolean supported) {
        assertThat(SkewPolicy.checkEtcd(version(etcd), version(kubernetes)).isEmpty())
                .isEqualTo(supported);
    }

    @ParameterizedTest
    @CsvSource({
        "containerd, 1.4.0, 1.21, true",
        "containerd, 1.4.9, 1.22, false",
        "containerd, 1.5.9, 1.24, false",
        "containerd, 1.7.28, 1.35, true",
        "containerd, 1.7.28, 1.36, false",
        "containerd, 2.3.0, 1.40, true",
        "cri-o, 1.24.0, 1.24, true",
        "cri-o, 1.23.0, 1.24, false",
        "docker, 20.10.7, 1.23, true",
        "docker, 20.10.7, 1.24, false"
    })
    void runtimesHaveAMinimumVersion(String runtime, String version, String kubelet, boolean supported) {
        assertThat(SkewPolicy.checkRuntime(runtime, version(version), version(kubelet))
                        .isEmpty())
                .isEqualTo(supported);
    }

    private static ComponentVersion version(String version) {
        return ComponentVersion.parse(version).orElseThrow();
    }
}
