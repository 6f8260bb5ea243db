package io.davit.test;

/**
 * A target in an {@link OperatorTest}: another API server in this JVM, which lasts for the test class. It has controllers
 * and simulated nodes as the test's cluster does, and grants the operators only the rules that the build generates for a
 * target.
 *
 * <p>Of the target's properties, only the namespace prefix applies: the operators may use all namespaces that have it.
 */
public interface TestTarget extends TestCluster {

    /**
     * Cuts the operators off from the target, or lets them reach it again. The test itself always reaches it, and it is
     * available again when the test method returns.
     */
    void setAvailable(boolean available);
}
