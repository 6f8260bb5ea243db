package io.davit.cel;

import io.davit.cel.value.Failure;
import io.davit.cel.value.MapValue;
import io.davit.cel.value.PlainMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The attributes and capacity of a device, as seen by the CEL selectors of DeviceClasses and ResourceClaims.
 *
 * @param driver the driver name, which is also the default domain of unqualified names
 * @param shared whether the device allows multiple allocations
 * @param attributes booleans, longs, strings and {@link Version}s by name
 * @param capacity quantity strings by name
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/dynamic-resource-allocation/">Dynamic resource
 *     allocation</a>
 */
public record DeviceFacts(String driver, boolean shared, Map<String, ?> attributes, Map<String, String> capacity) {

    /** The name of the variable. */
    public static final String DEVICE = "device";

    private static final int MAX_ATTRIBUTES = 32;
    private static final Type DOMAIN_TYPE = Type.string(63);
    private static final Type NAME_TYPE = Type.string(32);
    private static final Type ATTRIBUTE_TYPE = Type.any(64);

    /** The environment of device selectors. */
    public static final Declarations DECLARATIONS = Declarations.none()
            .withBind()
            .with(
                    DEVICE,
                    Type.object(
                            "kubernetes.DRADevice",
                            Map.of(
                                    "driver",
                                    DOMAIN_TYPE,
                                    "allowMultipleAllocations",
                                    Type.BOOL,
                                    "attributes",
                                    domainMapType(ATTRIBUTE_TYPE),
                                    "capacity",
                                    domainMapType(Type.QUANTITY))));

    /** The allowed result types: a boolean, or an attribute whose type is known only at run time. */
    public static final List<Type> RESULTS = List.of(Type.BOOL, ATTRIBUTE_TYPE);

    /** A semantic version. */
    public record Version(String text) {}

    private static Type domainMapType(Type value) {
        return Type.map(DOMAIN_TYPE, Type.map(NAME_TYPE, value, MAX_ATTRIBUTES), MAX_ATTRIBUTES);
    }

    /** Returns the value of the {@link #DEVICE} variable. Attributes and capacity are read lazily. */
    public Value value() {
        return new Value(new Device(this));
    }

    private static final class Device extends MapValue {

        private final DeviceFacts facts;
        private final Map<String, Object> cache = new HashMap<>();

        Device(DeviceFacts facts) {
            this.facts = facts;
        }

        @Override
        public int size() {
            return 4;
        }

        @Override
        public @Nullable Object find(Object key) {
            return switch (String.valueOf(key)) {
                case "driver" -> facts.driver();
                case "allowMultipleAllocations" -> facts.shared();
                case "attributes" ->
                    getOrCompute("attributes", () -> groupByDomain(facts.attributes(), Device::toCelValue));
                case "capacity" ->
                    getOrCompute("capacity", () -> groupByDomain(facts.capacity(), ParsedValue.QUANTITY::parse));
                default -> null;
            };
        }

        private Object getOrCompute(String name, Supplier<ValuesByDomain> value) {
            return cache.computeIfAbsent(name, any -> value.get());
        }

        private ValuesByDomain groupByDomain(Map<String, ?> values, Function<Object, Object> converter) {
            Map<Object, Object> domains = new HashMap<>();
            values.forEach((name, value) -> {
                int slash = name.indexOf('/');
                String domain = slash < 0 ? facts.driver() : name.substring(0, slash);
                ((PlainMap) domains.computeIfAbsent(domain, any -> new PlainMap()))
                        .put(name.substring(slash + 1), converter.apply(value));
            });
            return new ValuesByDomain(domains);
        }

        private static Object toCelValue(Object value) {
            return value instanceof Version(String text) ? ParsedValue.VERSION.parse(text) : value;
        }

        @Override
        public Iterable<Object> keys() {
            return List.of("driver", "allowMultipleAllocations", "attributes", "capacity");
        }
    }

    /**
     * An unknown domain is empty rather than missing, because selectors are evaluated against the devices of all
     * drivers.
     */
    private static final class ValuesByDomain extends MapValue {

        private static final PlainMap EMPTY = new PlainMap();

        private final Map<Object, Object> domains;

        ValuesByDomain(Map<Object, Object> domains) {
            this.domains = domains;
        }

        @Override
        public int size() {
            return domains.size();
        }

        @Override
        public boolean has(Object key) {
            return domains.containsKey(key);
        }

        @Override
        public Object find(Object key) {
            return domains.getOrDefault(key, EMPTY);
        }

        @Override
        public Iterable<Object> keys() {
            return domains.keySet();
        }
    }

    /** Values that a library function parses from a string. */
    private enum ParsedValue {
        QUANTITY("quantity"),
        VERSION("semver");

        private static final String TEXT_VARIABLE = "text";

        private final Program program;

        ParsedValue(String function) {
            this.program = Compiler.compile(
                                    function + "(" + TEXT_VARIABLE + ")",
                                    Declarations.none().with(TEXT_VARIABLE, Type.STRING))
                            instanceof Compilation.Compiled compiled
                    ? compiled.program()
                    : throwUnknownFunction(function);
        }

        private static Program throwUnknownFunction(String function) {
            throw new IllegalStateException("unknown function " + function);
        }

        Object parse(Object text) {
            return switch (program.evaluate(Map.of(TEXT_VARIABLE, text), Budget.perObject())) {
                case Outcome.Result(Value value) -> value.content();
                case Outcome.Failed(String message) -> new Failure(message);
                case Outcome.OverBudget ignored -> new Failure(Outcome.OverBudget.STOPPED);
            };
        }
    }
}
