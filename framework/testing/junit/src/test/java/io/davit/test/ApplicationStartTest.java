package io.davit.test;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;

class ApplicationStartTest {

    private static final String MESSAGE_PREFIX = "the application of ApplicationStartTest did not start: ";

    private static IllegalStateException toStartFailure(Throwable cause) {
        return ApplicationStart.toStartFailure(
                ApplicationStartTest.class,
                new IllegalStateException(
                        "Failed to load ApplicationContext for [MergedContextConfiguration@1a2b …]", cause));
    }

    @Test
    void reportsTheCauseInOneLine() {
        IllegalArgumentException cause = new IllegalArgumentException("two mistakes:\n\n    one\n    two");
        assertThat(toStartFailure(new BeanCreationException("operators", "it failed", cause)))
                .hasMessage(MESSAGE_PREFIX + "two mistakes: one two")
                .hasCause(cause);
    }

    @Test
    void includesTheRootCause() {
        assertThat(toStartFailure(
                        new IllegalStateException("the cluster cannot be used", new RuntimeException("refused"))))
                .hasMessage(MESSAGE_PREFIX + "the cluster cannot be used: refused");
    }

    @Test
    void reportsMissingSpringDependencies() {
        assertThat(toStartFailure(
                        new BeanCreationException("schemas", "it failed", new NoSuchBeanDefinitionException("mysql"))))
                .hasMessage(MESSAGE_PREFIX + "No bean named 'mysql' available")
                .hasNoCause();
    }
}
