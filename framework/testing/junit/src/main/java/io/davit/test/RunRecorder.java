package io.davit.test;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.test.ending.ClusterObject;
import io.davit.test.ending.Ending;
import io.davit.test.ending.Item;
import io.davit.test.ending.RunHistory;
import io.davit.test.fault.RunObserver;
import io.davit.test.fault.Write;
import java.io.IOException;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Feeds a {@link RunHistory} with the writes and the external calls of a run. */
final class RunRecorder implements RunObserver {

    private static final ObjectMapper OBJECT_MAPPER = new ObjectMapper();

    /** Kinds that hold no data, and that controllers replace routinely. */
    private static final Set<String> EPHEMERAL_KINDS = Set.of("Pod", "EndpointSlice");

    private final RunHistory history = new RunHistory();
    private final String namespace;
    private final Supplier<Ending> externalState;
    private final Runnable onCrash;
    private final BooleanSupplier busy;
    private int runningCallCount;

    /** @param externalState reads the state of the fakes */
    RunRecorder(String namespace, Supplier<Ending> externalState, Runnable onCrash, BooleanSupplier busy) {
        this.namespace = namespace;
        this.externalState = externalState;
        this.onCrash = onCrash;
        this.busy = busy;
    }

    @Override
    public boolean isBusy() {
        return busy.getAsBoolean();
    }

    @Override
    public void died() {
        synchronized (this) {
            runningCallCount = 0; // a call that crashes halfway does not return
        }
        onCrash.run();
    }

    @Override
    public void wrote(Write write, byte[] response) {
        recordExternalState(false);
        if (!write.part().isEmpty() || EPHEMERAL_KINDS.contains(write.kind())) {
            return;
        }
        if (write.verb().equals("delete")) {
            history.deleted(write.kind(), itemName(write.namespace(), write.name()) + Write.suffixFor(write.target()));
            return;
        }
        JsonNode object;
        try {
            object = OBJECT_MAPPER.readTree(response);
        } catch (IOException e) {
            return; // the client has requested another encoding
        }
        String prefix = object.at("/metadata/generateName").asText();
        history.written(toItem(object, write.target()), prefix.isEmpty() ? "" : itemName(write.namespace(), prefix));
    }

    @Override
    public synchronized void callStarted() {
        recordExternalState(false);
        runningCallCount++;
    }

    @Override
    public synchronized void callEnded() {
        runningCallCount = Math.max(0, runningCallCount - 1);
        recordExternalState(false);
    }

    void beforeTestStep() {
        recordExternalState(true);
    }

    void recordApply(JsonNode object) {
        history.applied(toItem(object, ""));
    }

    /** Returns the history up to this final state. */
    RunHistory.Snapshot snapshotHistory(Ending finalState) {
        recordExternalState(false);
        finalState.items().forEach(history::exists);
        return history.snapshot();
    }

    /** Skips the transient states within a call, which only some runs would see. */
    private synchronized void recordExternalState(boolean atTestStep) {
        try {
            if (runningCallCount == 0) {
                history.outside(externalState.get().items(), atTestStep);
            }
        } catch (ConcurrentModificationException e) {
            // Another thread is changing a fake. The next read sees the result.
        }
    }

    private Item toItem(JsonNode object, String target) {
        String name = itemName(
                object.at("/metadata/namespace").textValue(),
                object.at("/metadata/name").asText());
        return Ending.of(List.of(ClusterObject.of(name + Write.suffixFor(target), object)), namespace)
                .items()
                .getFirst();
    }

    private String itemName(@Nullable String location, String name) {
        boolean inRunNamespace = location == null || location.equals(namespace) || location.equals(Write.HOME);
        return (inRunNamespace ? name : location + "/" + name).replace(namespace, Write.HOME);
    }
}
