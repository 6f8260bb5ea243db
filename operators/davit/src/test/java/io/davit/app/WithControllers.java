package io.davit.app;

import io.davit.app.up.flags.ControllerNames;
import io.davit.controllers.certificates.CsrSigningController;
import io.davit.operator.RbacRule;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.boot.OperatorAutoConfiguration;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Signer;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.beans.factory.BeanRegistrar;
import org.springframework.beans.factory.BeanRegistry;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/** The controllers of {@code davit up} whose faults a test running. They run alone: the test plays all others. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(WithControllers.Choice.class)
@interface WithControllers {

    /** Their names. */
    String[] value();

    /** Whether it runs without {@code -Ddavit.faults=all}, too. */
    boolean always() default false;

    /** Tells the application which controllers the next processes have. */
    final class Choice implements ExecutionCondition, BeanRegistrar {

        private static final Signer SIGNER = Keyring.inMemory(HostNames.of(List.of("localhost")), Clock.systemUTC())
                .signer();

        /** At first those that have work to do in a new cluster, which no run should count as its own. */
        private static volatile List<String> selectedControllerNames = List.of(
                "serviceaccount-controller",
                "root-ca-certificate-publisher-controller",
                "clusterrole-aggregation-controller");

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            WithControllers running = context.getRequiredTestMethod().getAnnotation(WithControllers.class);
            if (!running.always() && !"all".equals(System.getProperty("davit.faults"))) {
                return ConditionEvaluationResult.disabled("-Ddavit.faults=all explores it");
            }
            if (!context.getUniqueId().contains("invocation:")) {
                return ConditionEvaluationResult.enabled("its first run is still to come");
            }
            selectedControllerNames = List.of(running.value());
            return ConditionEvaluationResult.enabled("chosen");
        }

        @Override
        public void register(BeanRegistry beans, Environment environment) {
            CsrSigningController.withSigner(SIGNER, ControllerNames.availableControllers()).stream()
                    .filter(each -> selectedControllerNames.contains(each.name()))
                    .forEach(each ->
                            beans.registerBean(each.name(), Controller.class, bean -> bean.supplier(any -> each)));
        }
    }

    /** The controllers' own roles are tested elsewhere. */
    @SpringBootConfiguration(proxyBeanMethods = false)
    @ImportAutoConfiguration(OperatorAutoConfiguration.class)
    @Import(Choice.class)
    @RbacRule(apiGroups = "*", resources = "*", verbs = "*", allNamespaces = true)
    class Application {}
}
