package io.davit.test;

import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.pki.Signer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.HttpClient;
import java.util.ServiceLoader;

/**
 * An SPI for controllers that run with the API server of {@link OperatorTest}s, such as a garbage collector.
 *
 * <p>Implementations are loaded with {@link ServiceLoader}. The dependency {@code io.davit:davit-operator-test}
 * provides Davit's own.
 */
public interface TestControllers {

    /**
     * Starts the controllers, once for all tests in the JVM, and again after a test has stopped them with {@link
     * TestCluster#load}.
     *
     * @param administrator a client configuration with full access
     * @param nodes the nodes to simulate, so that Deployments become available and Jobs complete
     * @param clock the cluster's clock, which tests advance
     */
    Running start(Config administrator, TestNodes nodes, OperatorClock clock);

    /**
     * Starts the controllers, including those that sign certificates.
     *
     * @param signer signs with the CA that the API server trusts
     */
    default Running start(Config administrator, TestNodes nodes, OperatorClock clock, Signer signer) {
        return start(administrator, nodes, clock);
    }

    /**
     * Starts the controllers with a client that bypasses the network. Each of the {@link Lifecycles} calls this too.
     *
     * @param http creates clients that call the API server directly
     */
    default Running start(
            Config administrator, TestNodes nodes, OperatorClock clock, Signer signer, HttpClient.Factory http) {
        return start(administrator, nodes, clock, signer);
    }

    /** The running controllers. Closing stops them. */
    interface Running extends AutoCloseable {

        /** Returns whether the controllers are idle. */
        boolean isIdle();

        @Override
        void close();
    }
}
