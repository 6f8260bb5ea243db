package io.davit.registry.write;

import io.davit.kinds.Strategy;
import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.registry.admission.Attributes;
import io.davit.registry.cache.StoredJson;
import io.davit.registry.request.Target;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.VersionCodec;
import io.davit.storage.Outcome;
import io.davit.storage.UnknownOutcomeException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** One try to write an object: a lost race is another try, on the newer object. */
abstract sealed class WriteSteps permits Creation, Update {

    /** The way of an object from its request to the store. */
    private static final List<Consumer<WriteSteps>> STEPS = List.of(
            WriteSteps::identify,
            WriteSteps::fillDefaults,
            WriteSteps::recordManager,
            WriteSteps::admitAndChange,
            WriteSteps::fillDefaults,
            WriteSteps::completeMetadata,
            WriteSteps::reserve,
            WriteSteps::prepare,
            WriteSteps::validate,
            WriteSteps::warn,
            WriteSteps::admit,
            WriteSteps::store);

    final WriteContext context;
    final Target target;
    final ServedVersion served;
    final VersionCodec codec;
    final Strategy strategy;
    final WriteOptions options;

    /** The object in its working form; steps change it in place. */
    final ObjectNode object;

    /** The object before; null when it is new. */
    final @Nullable ObjectNode before;

    /** What was written, or would have been. */
    byte[] bytes = {};

    private Runnable undo = () -> {};
    private Outcome outcome = new Outcome.Stale(null);

    /** @param strategy the kind's, or that of the subresource */
    WriteSteps(
            WriteContext context,
            Target target,
            Strategy strategy,
            ObjectNode object,
            @Nullable ObjectNode before,
            WriteOptions options) {
        this.context = context;
        this.target = target;
        this.served = target.served();
        this.codec = served.codec();
        this.strategy = strategy;
        this.object = object;
        this.before = before;
        this.options = options;
    }

    /** Takes the object all the way. What was reserved for it is given back when it is not stored in the end. */
    final Outcome run() {
        try {
            STEPS.forEach(step -> step.accept(this));
        } catch (RuntimeException | Error e) {
            giveBack(e);
            throw e;
        }
        if (options.dryRun() || outcome instanceof Outcome.Stale) {
            undo.run();
        } else {
            stored();
        }
        return outcome;
    }

    /** The client is told why the write failed, even where this fails, too. */
    private void giveBack(Throwable cause) {
        try {
            undo.run();
        } catch (RuntimeException e) {
            cause.addSuppressed(e);
        }
    }

    /** Checks that the client means this object, in the state that it is in. */
    abstract void identify();

    private void fillDefaults() {
        strategy.defaults(object);
    }

    private void recordManager() {
        context.managers()
                .record(target, before, object, options, context.metadata().now());
    }

    /** Mutating admission. */
    void admitAndChange() {
        context.admission().admit(attributes());
        requireNamespace(target, Meta.of(object));
    }

    /** Sets what only the server writes. */
    abstract void completeMetadata();

    /** Takes what the object needs beside itself, such as the addresses of a Service. */
    private void reserve() {
        if (target.subresource().isEmpty()) {
            Hook hook = context.hook(target);
            undo = before == null
                    ? hook.beforeCreate(object, options.dryRun())
                    : hook.beforeUpdate(object, before, options.dryRun());
        }
    }

    /** Undoes what a client may not change. */
    abstract void prepare();

    private void validate() {
        FieldErrors errors = new FieldErrors();
        validate(errors);
        errors.warnings().forEach(options.warn());
        if (!errors.isEmpty()) {
            throw invalid(errors);
        }
    }

    /** Collects everything that is wrong with the object and its metadata. */
    abstract void validate(FieldErrors errors);

    private void warn() {
        strategy.warnings(object, before, options.warn());
    }

    /** Validating admission. */
    private void admit() {
        context.admission().validate(attributes());
    }

    private void store() {
        options.deadline().check();
        bytes = Json.bytes(StoredJson.ordered(codec.workingToStored(object.deepCopy())));
        try {
            outcome = compareAndSet();
        } catch (UnknownOutcomeException e) {
            // The object may be there, and need what was reserved for it.
            undo = () -> {};
            throw e;
        }
    }

    /** Writes a key, and notes the author of the new revision. */
    final Outcome write(String key, long expected, byte @Nullable [] value) {
        return context.authors().write(served.stored().store(), key, expected, value, options);
    }

    /** Writes {@link #bytes}, unless this is a dry run or nothing has changed. */
    abstract Outcome compareAndSet();

    /** Called when the object is in the store. */
    void stored() {}

    /** The write as admission sees it. */
    abstract Attributes attributes();

    /** The group is the stored version's: an event is refused in the words of the core group, through whichever it came. */
    private ApiException invalid(FieldErrors errors) {
        String version = object.path("apiVersion").asString("");
        int slash = version.indexOf('/');
        String group = slash < 0 ? "" : version.substring(0, slash);
        return ApiException.invalid(
                version.isEmpty() ? served.definition().kind().group() : group,
                served.definition().kind().kind(),
                Meta.of(object).name(),
                errors.causes());
    }

    static void requireNamespace(Target target, Meta sent) {
        if (!target.served().definition().namespaced()) {
            sent.namespace("");
        } else if (sent.namespace().isEmpty()) {
            sent.namespace(target.namespace());
        } else if (!sent.namespace().equals(target.namespace())) {
            throw ApiException.badRequest(
                    "the namespace of the provided object does not match the namespace sent on the request");
        }
    }
}
