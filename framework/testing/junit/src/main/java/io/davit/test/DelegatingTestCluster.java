package io.davit.test;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.HotSwappableTargetSource;

/**
 * The cluster that is injected into {@code @Autowired} fields. It delegates to the test class's cluster, or to that of
 * the current {@link ExploreFaults} run.
 */
final class DelegatingTestCluster {

    private final TestCluster defaultCluster;
    private final HotSwappableTargetSource targetSource;

    DelegatingTestCluster(TestCluster defaultCluster) {
        this.defaultCluster = defaultCluster;
        this.targetSource = new HotSwappableTargetSource(defaultCluster);
    }

    /** Returns a proxy that always delegates to the current cluster. */
    TestCluster createProxy() {
        return ProxyFactory.getProxy(TestCluster.class, targetSource);
    }

    void setDelegate(TestCluster delegate) {
        targetSource.swap(delegate);
    }

    void resetDelegate() {
        targetSource.swap(defaultCluster);
    }
}
