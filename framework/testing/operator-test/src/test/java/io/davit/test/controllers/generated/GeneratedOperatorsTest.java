package io.davit.test.controllers.generated;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.OperatorTest;
import io.davit.test.lifecycle.Exploration;
import io.davit.test.lifecycle.Testbed;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.ContextConfiguration;

@Tag("slow")
@OperatorTest
@ContextConfiguration(classes = GeneratedOperators.Application.class)
class GeneratedOperatorsTest {
    private static final Logger LOG = LoggerFactory.getLogger(GeneratedOperatorsTest.class);

    @Test
    void keepTheirPromisesInEveryLifecycle(Testbed testbed, ApplicationContext context) throws IOException {
        GeneratedOperators operators = new GeneratedOperators(testbed, context);
        try (operators) {
            Exploration.run(Duration.ofHours(1), GeneratedOperators.SEEDS, operators::run);
        } finally {
            LOG.info("What has occurred: {}", operators.coverage());
        }
        if (!Exploration.isCustomized()) {
            assertThat(operators.coverage().missing())
                    .as("what has never occurred")
                    .isEmpty();
        }
    }
}
