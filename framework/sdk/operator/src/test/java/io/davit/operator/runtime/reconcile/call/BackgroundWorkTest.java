package io.davit.operator.runtime.reconcile.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.MethodInvoker;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class BackgroundWorkTest {

    @Operator(name = "gardeners")
    static class Gardeners {

        private final AtomicInteger startCount = new AtomicInteger();
        private final CountDownLatch latch = new CountDownLatch(1);

        @External(keep = true)
        String water(ConfigMap garden, Progress<String> progress) {
            startCount.incrementAndGet();
            progress.report("waters");
            try {
                latch.await();
                return "done";
            } catch (InterruptedException e) {
                return "failed";
            }
        }
    }

    @Test
    void startsNoCallUntilLeadershipIsRegained() throws Exception {
        Gardeners gardeners = new Gardeners();
        OperatorPlan plan = OperatorPlan.of(Gardeners.class);
        Step water = plan.steps(Role.EXTERNAL).findFirst().orElseThrow();
        MethodInvoker methods = new MethodInvoker(plan.type(), plan.steps(), gardeners);
        ConfigMap garden = new ConfigMapBuilder()
                .withNewMetadata()
                .withName("garden")
                .endMetadata()
                .build();
        Arguments arguments = new Arguments(water, List.of(garden, new Input.Progress()), Permit.DELETE);
        Call.Body body = (call, given) ->
                methods.callForValue(given.with(Input.Progress.class, (Progress<Object>) call::reportProgress));
        BackgroundWork work = new BackgroundWork(InstantSource.system());
        Call first = work.startCall(arguments, body);
        TestServer.await("the report", () -> first.latestValue().isPresent());

        work.close();

        assertThat(first.isFinished()).isTrue();
        assertThat(first.latestValue()).isEmpty();
        assertThatThrownBy(() -> work.startCall(arguments, body)).isInstanceOf(NotLeadingException.class);
        assertThat(work.isIdle()).isTrue();
        assertThat(gardeners.startCount).hasValue(1);

        work.acceptCalls();
        gardeners.latch.countDown();
        Call second = work.startCall(arguments, body);
        TestServer.await("the result", second::isFinished);
        assertThat(second.latestValue()).contains("done");
    }
}
