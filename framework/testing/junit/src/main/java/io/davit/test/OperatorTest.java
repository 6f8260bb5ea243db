package io.davit.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.SpringBootTest;

/**
 * Marks a test class that runs the application's operators against an API server in this JVM, in a namespace of its
 * own.
 *
 * <pre>{@code
 * @OperatorTest
 * class WebPagesTest {
 *     @Test
 *     void servesThePage(TestCluster cluster) {
 *         WebPage page = cluster.apply("page.yaml");
 *         cluster.awaitReady(page);
 *     }
 * }
 * }</pre>
 *
 * <p>It is a {@link SpringBootTest} with a mock web environment, so beans are injected, overridden and configured as
 * usual. Test methods may also take a {@link TestCluster} and a {@code KubernetesClient}. The operators' CRDs are generated from their classes and
 * installed.
 *
 * <p>The operators run as a service account with the permissions that their chart grants. A denied request fails the
 * test, and the failure
 * names the missing rule. The test's own requests run as an administrator.
 *
 * <p>The same tests run against an existing cluster with {@code -Ddavit.test.kubeconfig=<file>}, or against k3s in a
 * container with
 * {@code -Ddavit.test.k3s=<image>} and {@code org.testcontainers:testcontainers-k3s} on the class path.
 * Objects that a test applied are deleted after its class. These clusters call the application's webhooks too:
 * {@code -Ddavit.test.webhook-address=<host>[:<port>]} sets the address at which they reach this JVM.
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(OperatorTestExtension.class)
@SpringBootTest(properties = OperatorTestWebEnvironment.MARKER_PROPERTY + "=true")
public @interface OperatorTest {

    /** The operators to run. Defaults to all of the application's operators. */
    Class<?>[] value() default {};

    /**
     * The names of the operators' targets. Defaults to those in the application's properties. Each is another API server
     * in this JVM; see {@link TestCluster#inTarget}.
     */
    String[] targets() default {};
}
