package io.davit.model.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnvironmentProxyTest {

    @ParameterizedTest
    @CsvSource({
        "https://s3.test, HTTP",
        "http://s3.test, DIRECT",
        "https://minio.storage.svc, DIRECT",
        "https://corp.test, DIRECT",
        "https://s3.CORP.test, DIRECT",
        "https://notcorp.test, HTTP",
        "https://10.1.2.3, DIRECT",
        "https://11.1.2.3, HTTP",
        "https://[fd00::1], DIRECT",
        "https://store.test:9000, DIRECT",
        "https://store.test, HTTP",
        "https://[::1], DIRECT",
        "https://127.0.0.1, DIRECT"
    })
    void selectsProxyBySchemeAndNoProxyList(URI target, Proxy.Type expected) {
        var proxy = new EnvironmentProxy(Map.of(
                "https_proxy", "proxy.test:3128", "NO_PROXY", ".svc, corp.test,10.0.0.0/8,fd00::/8,store.test:9000,"));

        assertThat(proxy.select(target)).extracting(Proxy::type).containsExactly(expected);
    }

    @Test
    void returnsTheProxyUrlWithItsCredentialsAndPortUnlessTheTargetIsExempt() {
        var proxy = new EnvironmentProxy(Map.of("HTTPS_PROXY", "jane:a%40b@proxy.test", "NO_PROXY", "10.0.0.0/8"));

        assertThat(proxy.proxyUrlFor(URI.create("https://eu.test:6443"))).contains("http://jane:a%40b@proxy.test:80");
        assertThat(proxy.proxyUrlFor(URI.create("https://10.0.0.1:6443"))).isEmpty();
    }

    @Test
    void rejectsMalformedProxyUrlWithoutLeakingPassword() {
        var proxy = new EnvironmentProxy(Map.of("HTTPS_PROXY", "http://jane:top secret@proxy.test"));

        assertThatThrownBy(() -> proxy.select(URI.create("https://s3.test")))
                .hasMessageContaining("HTTPS_PROXY")
                .hasMessageNotContaining("secret");
    }

    @Test
    void delegatesOtherSchemesToTheJvmProxySelector() {
        ProxySelector original = ProxySelector.getDefault();
        try {
            EnvironmentProxy proxy = new EnvironmentProxy(Map.of("HTTPS_PROXY", "http://proxy.example.com:3128"));
            proxy.setAsDefault();
            proxy.setAsDefault();

            assertThat(ProxySelector.getDefault().select(URI.create("https://example.com")))
                    .containsExactly(
                            new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved("proxy.example.com", 3128)));
            assertThat(ProxySelector.getDefault().select(URI.create("socket://example.com:5432")))
                    .containsExactly(Proxy.NO_PROXY);
        } finally {
            ProxySelector.setDefault(original);
        }
    }
}
