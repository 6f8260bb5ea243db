package io.davit.test.ships;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.helpers.NOPAppender;
import io.davit.test.ExploreFaults;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.logging.LoggingSystem;

/** The processes of an exploration start concurrently, so none of them may reconfigure the JVM's logging system. */
@Tag("slow")
@OperatorTest
class ExplorationLoggingTest {

    private static final Logger LOGGER = (Logger) LoggerFactory.getLogger(ExplorationLoggingTest.class);
    private static final NOPAppender<ILoggingEvent> APPENDER = new NOPAppender<>();

    /** Spring Boot does this whenever any application context in the JVM stops. */
    @BeforeAll
    static void markLoggingAsUninitialized(@Autowired LoggingSystem logging) {
        logging.cleanUp();
        LOGGER.addAppender(APPENDER);
    }

    @ExploreFaults("the operator dies before 'apply ConfigMap ketch'")
    void keepsTheLoggingConfiguration(TestCluster cluster) {
        cluster.apply(ShipsTest.SHIP_YAML.replace("NAME", "ketch"));
        cluster.await(ConfigMap.class, "ketch", any -> true);

        assertThat(LOGGER.isAttached(APPENDER)).isTrue();
    }
}
