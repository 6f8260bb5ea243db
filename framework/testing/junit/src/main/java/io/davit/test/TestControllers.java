package io.davit.test;

import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.pki.Signer;
import io.fabric8.kubernetes.client.Config;
import java.util.ServiceLoader;

/**
 * Controllers that run beside the API layer of {@link OperatorTest}s, such as a garbage collector.
 *
 * <p>Implementations are found with {@link ServiceLoader}. The dependency {@code io.davit:davit-operator-test} brings Davit's own.
 */
public interface TestControllers {

    /**
     * Starts them, once for all tests of the JVM.
     *
     * @param administrator what a client that may do everything is configured with
     * @param nodes which to simulate, so that Deployments become available and Jobs complete
     * @param clock the cluster's time, which tests move
     */
    Running start(Config administrator, TestNodes nodes, OperatorClock clock);

    /**
     * The same where certificates can be signed.
     *
     * @param signer the authority that the API layer trusts
     */
    default Running start(Config administrator, TestNodes nodes, OperatorClock clock, Signer signer) {
        return start(administrator, nodes, clock);
    }

    /** They run until they are closed. */
    interface Running extends AutoCloseable {

        /** Whether they have nothing to do until something changes. */
        boolean isQuiet();

        @Override
        void close();
    }
}
