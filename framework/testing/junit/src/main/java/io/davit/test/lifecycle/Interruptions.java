package io.davit.test.lifecycle;

import io.davit.operator.Disruption;
import io.davit.operator.Resources;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.disruption.EarlyCall;
import io.davit.operator.runtime.reconcile.rollout.Forecaster;
import io.davit.test.fault.Fault;
import io.davit.test.fault.PlannedFault;
import io.davit.test.fault.Write;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.util.Arrays;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/** Records the operator's calls, makes methods fail, and lets events happen in the middle of a reconciliation. */
final class Interruptions implements Testbed.Interceptor {

    static final Testbed.Interceptor NONE = Testbed.Interceptor.observing(request -> {});

    /** After these the operator knows what has happened. */
    private static final Set<Fault> TRANSPARENT_FAULTS =
            EnumSet.of(Fault.CONFLICT, Fault.LATE_WATCH, Fault.EXPIRED_WATCHES);

    private static final Pattern PASSWORD = Pattern.compile("\\p{Graph}{8,64}");

    private final Scenario scenario;
    private final Journal journal;
    private final List<String> trace;
    private final Function<Action, Optional<String>> performer;

    /** Held during requests, where a monitor would pin a virtual thread on Java 21. */
    private final Lock lock = new ReentrantLock();

    private final Supplier<Installation> installation;
    private final Map<String, CompletableFuture<Void>> hangsByMethod = new ConcurrentHashMap<>();
    private final Deque<Event> pending = new ConcurrentLinkedDeque<>();
    private final Map<String, Action.Outage> outagesByMethod = new ConcurrentHashMap<>();

    /** The calls or writes that have counted toward the first pending event. */
    private int count;

    /** @param performer carries out an action and describes it, unless it is impossible */
    Interruptions(
            Scenario scenario,
            Journal journal,
            List<String> trace,
            Function<Action, Optional<String>> performer,
            Supplier<Installation> installation) {
        this.installation = installation;
        this.scenario = scenario;
        this.journal = journal;
        this.trace = trace;
        this.performer = performer;
    }

    void schedule(List<Event> events) {
        events.stream()
                .filter(event -> !(event.timing() instanceof Event.DuringCall call)
                        || scenario.findStep(call.method()).isPresent())
                .forEach(pending::add);
    }

    void cancelPending() {
        pending.clear();
        count = 0;
    }

    void begin(Action.Outage outage) {
        outagesByMethod.put(outage.method(), outage);
    }

    /** Returns what ends it. */
    Runnable begin(Action.Hang hang) {
        CompletableFuture<Void> end = hangsByMethod.computeIfAbsent(hang.method(), any -> new CompletableFuture<>());
        return () -> {
            hangsByMethod.remove(hang.method());
            end.complete(null);
        };
    }

    @Override
    public void onSend(String request) {
        journal.add(new Journal.Sent(request));
    }

    void endOutage(String method) {
        outagesByMethod.remove(method);
    }

    @Override
    public @Nullable Fault beforeWrite(Write write) {
        lock.lock();
        try {
            return interrupt(write);
        } finally {
            lock.unlock();
        }
    }

    private @Nullable Fault interrupt(Write write) {
        Event event = pending.peek();
        if (event == null || !(event.timing() instanceof Event.BeforeWrite(int nth))) {
            return null;
        }
        Fault fault = event.action() instanceof Action.Inject(Fault injected) ? injected : null;
        // An external call has already passed its check of the Lease here.
        boolean tooLate = event.action() instanceof Action.LoseLease && write.supports(Fault.DEATH_BEFORE_CALL);
        if ((fault != null && !write.supports(fault)) || tooLate || !isDue(nth)) {
            return null;
        }
        if (fault == null) {
            perform(event.action(), "before '" + write + "'");
        } else {
            trace.add("  " + new PlannedFault(fault, write, 1));
            journal.add(new Journal.Performed(event.action()));
            if (!TRANSPARENT_FAULTS.contains(fault)) {
                journal.add(new Journal.OutcomeUnknown());
            }
        }
        return fault;
    }

    @Override
    public @Nullable Object call(MethodInvocation invocation) throws Throwable {
        Step method = scenario.findStep(invocation.getMethod().getName()).orElse(null);
        if (method == null
                || (invocation.getArguments()[0] instanceof HasMetadata resource
                        && installation
                                .get()
                                .neighbors()
                                .own(
                                        resource.getMetadata().getNamespace(),
                                        resource.getMetadata().getName()))) {
            return invocation.proceed();
        }
        Journal.Call call = describe(method, invocation.getArguments());
        Journal.Outcome outcome = Journal.Outcome.FAILED;
        journal.add(call);
        try {
            lock.lock();
            try {
                interrupt(call, invocation.getArguments());
            } finally {
                lock.unlock();
            }
            if (hangsByMethod.get(method.name()) instanceof CompletableFuture<Void> end) {
                installation.get().sandbox().hang(end);
            }
            Object result = invocation.proceed();
            outcome = Journal.Outcome.RETURNED;
            if (result instanceof Service service
                    && service.getSpec() != null
                    && scenario.plan().actsOnObservation(method)) {
                journal.add(new Journal.Routed(
                        method, new TreeMap<>(service.getSpec().getSelector())));
            }
            return result;
        } catch (Waiting e) {
            outcome = Journal.Outcome.WAITING;
            throw e;
        } catch (Stalled e) {
            outcome = Journal.Outcome.STALLED;
            throw e;
        } finally {
            boolean failedEarly = outcome == Journal.Outcome.FAILED && isEarlyCall();
            journal.add(new Journal.CallEnded(call, failedEarly ? Journal.Outcome.FAILED_EARLY : outcome));
        }
    }

    private static boolean isEarlyCall() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.map(StackWalker.StackFrame::getDeclaringClass)
                        .anyMatch(type -> type == Forecaster.class || type == EarlyCall.class));
    }

    private static Journal.Call describe(Step method, @Nullable Object[] arguments) {
        String member = method.role().takesMember() && arguments[1] instanceof HasMetadata object
                ? object.getKind() + " " + object.getMetadata().getName()
                : "";
        Disruption disruption = Arrays.stream(arguments)
                .filter(Disruption.class::isInstance)
                .map(Disruption.class::cast)
                .findFirst()
                .orElse(null);
        long generation = arguments[0] instanceof HasMetadata resource
                ? Objects.requireNonNullElse(resource.getMetadata().getGeneration(), 0L)
                : 0;
        return new Journal.Call(method, generation, member, disruption);
    }

    /** @throws RuntimeException if the call is meant to fail */
    private void interrupt(Journal.Call call, @Nullable Object[] arguments) {
        String name = call.method().name();
        String description = name + (call.member().isEmpty() ? "" : " for " + call.member());
        while (pending.peek() instanceof Event(Action action, Event.DuringCall(String method, int nth))
                && method.equals(name)
                && isDue(nth)) {
            if (action instanceof Action.FailCall(boolean waits)) {
                trace.add("  a call of " + description + (waits ? " throws Waiting" : " fails"));
                journal.add(new Journal.Performed(action));
                throw failure(waits, arguments);
            }
            perform(action, "during a call of " + description);
        }
        if (outagesByMethod.get(name) instanceof Action.Outage outage) {
            throw failure(outage.waits(), arguments);
        }
    }

    /** Counts an occurrence, and removes the first pending event if that was the one that it waits for. */
    private boolean isDue(int nth) {
        if (++count < nth) {
            return false;
        }
        count = 0;
        pending.poll();
        return true;
    }

    private void perform(Action action, String when) {
        performer.apply(action).ifPresent(description -> trace.add("  " + when + ", " + description));
    }

    /** Its message quotes a password, as those of some clients do. */
    private RuntimeException failure(boolean waits, @Nullable Object[] arguments) {
        Optional<String> disclosure = Arrays.stream(arguments)
                .map(argument -> argument instanceof Optional<?> optional ? optional.orElse(null) : argument)
                .flatMap(argument -> argument instanceof Secret secret
                        ? secret.getData().keySet().stream().map(key -> Resources.text(secret, key))
                        : Stream.empty())
                .filter(PASSWORD.asMatchPredicate())
                .findFirst()
                .map(password -> "injected fault with " + password);
        disclosure.map(Journal.Disclosed::new).ifPresent(journal::add);
        String message = disclosure.orElse("injected fault");
        if (waits) {
            return new Waiting("Injected", message);
        }
        RuntimeException error = new UncheckedIOException(message, new ConnectException("Connection refused"));
        error.setStackTrace(new StackTraceElement[0]);
        return error;
    }
}
