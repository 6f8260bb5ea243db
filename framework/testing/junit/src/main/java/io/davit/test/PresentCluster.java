package io.davit.test;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.HotSwappableTargetSource;

/** What a test class finds in its {@code @Autowired} fields: the cluster of the class, or of the run of an {@link ExploreFaults} test. */
final class PresentCluster {

    private final TestCluster ofClass;
    private final HotSwappableTargetSource present;

    PresentCluster(TestCluster ofClass) {
        this.ofClass = ofClass;
        this.present = new HotSwappableTargetSource(ofClass);
    }

    /** Always the present one, for whoever keeps it. */
    TestCluster cluster() {
        return ProxyFactory.getProxy(TestCluster.class, present);
    }

    void enter(TestCluster ofRun) {
        present.swap(ofRun);
    }

    void leave() {
        present.swap(ofClass);
    }
}
