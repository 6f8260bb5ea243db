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
 * Runs the application's operators against an API layer in this JVM, in a namespace of the test class' own.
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
 * <p>It is a {@link SpringBootTest} without a web server: beans are injected, replaced and configured as there. Methods may also take the
 * {@link TestCluster} and a {@code KubernetesClient}. The definitions of the operators' custom resources are made from their classes.
 *
 * <p>The operators run as a service account with the rights that their chart grants. A request that is refused fails the test, and the failure names
 * what would allow it. Whatever a test does itself, it does as an administrator.
 *
 * <p>The same tests run against a cluster that is there, with {@code -Ddavit.test.kubeconfig=<file>}, or against k3s in a container, with
 * {@code -Ddavit.test.k3s=<image>} and {@code org.testcontainers:testcontainers-k3s} on the class path; without Docker they are skipped. What a
 * test applied is removed at the end of its class. The API server calls the application's webhooks there too:
 * {@code -Ddavit.test.webhook-address=<host>[:<port>]} is where it reaches this JVM.
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith({DockerCondition.class, OperatorTestExtension.class})
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.NONE)
public @interface OperatorTest {

    /** The operators to run; by default all that the application has. */
    Class<?>[] value() default {};
}
