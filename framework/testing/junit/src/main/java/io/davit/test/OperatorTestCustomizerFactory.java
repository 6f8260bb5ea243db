package io.davit.test;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.TestContextAnnotationUtils;

/** Creates the context customizer for {@link OperatorTest} classes. */
final class OperatorTestCustomizerFactory implements ContextCustomizerFactory {

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> test, List<ContextConfigurationAttributes> configuration) {
        OperatorTest annotation = TestContextAnnotationUtils.findMergedAnnotation(test, OperatorTest.class);
        return annotation == null
                ? null
                : new OperatorTestCustomizer(
                        OperatorTestLifecycle.findNamespaceOwner(test),
                        List.of(annotation.value()),
                        List.of(annotation.targets()));
    }
}
