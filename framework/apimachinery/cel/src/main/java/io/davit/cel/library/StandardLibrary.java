package io.davit.cel.library;

import dev.cel.checker.CelStandardDeclarations;
import dev.cel.common.CelFunctionDecl;
import io.davit.cel.value.Bytes;
import io.davit.cel.value.Equality;
import io.davit.cel.value.Failure;
import io.davit.cel.value.ListValue;
import io.davit.cel.value.MapValue;
import io.davit.cel.value.Numeric;
import io.davit.cel.value.Texts;
import io.davit.cel.value.TypeName;
import io.davit.cel.value.Unsigned;
import io.davit.model.text.TimeZones;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The functions and operators of CEL itself.
 *
 * @see <a href="https://github.com/google/cel-spec/blob/master/doc/langdef.md#list-of-standard-definitions">Standard definitions</a>
 */
final class StandardLibrary {

    private StandardLibrary() {}

    static List<Function> functions() {
        List<Function> functions = new ArrayList<>();
        for (CelStandardDeclarations.StandardFunction function : CelStandardDeclarations.StandardFunction.values()) {
            CelFunctionDecl declaration = function.functionDecl();
            Function.Body body = implementationOf(declaration.name());
            if (body != null) {
                functions.add(Function.standard(
                        StandardOverloads.withCelGoOverloads(declaration),
                        body,
                        StandardOverloads.isTypeGuarded(declaration.name())));
            }
        }
        return functions;
    }

    private static Function.@Nullable Body implementationOf(String name) {
        return switch (name) {
            // evaluated by dedicated steps; declared here for the checker
            case "_&&_", "_||_", "_?_:_", "_[_]", "@not_strictly_false" -> unused -> Failure.NO_SUCH_OVERLOAD;
            case "!_" -> a -> a[0] instanceof Boolean value ? (Object) !value : Failure.NO_SUCH_OVERLOAD;
            case "_==_" -> a -> Equality.equal(a[0], a[1]);
            case "_!=_" -> a -> Equality.equal(a[0], a[1]) != Boolean.TRUE;
            case "_+_" ->
                namedOperator(name, Arithmetic::add, a -> isScalar(a) || a instanceof ListValue || a instanceof Bytes);
            case "_-_" -> namedOperator(name, Arithmetic::subtract, a -> isScalar(a) && !(a instanceof String));
            case "_*_" -> namedOperator(name, Arithmetic::multiply, Numeric::isNumber);
            case "_/_" -> namedOperator(name, Arithmetic::divide, Numeric::isNumber);
            case "_%_" -> namedOperator(name, Arithmetic::remainder, a -> a instanceof Long || a instanceof Unsigned);
            case "-_" -> a -> Arithmetic.negate(a[0]);
            case "_<_" -> comparisonOperator(name, order -> order < 0);
            case "_<=_" -> comparisonOperator(name, order -> order <= 0);
            case "_>_" -> comparisonOperator(name, order -> order > 0);
            case "_>=_" -> comparisonOperator(name, order -> order >= 0);
            case "@in" -> a -> evaluateIn(a[0], a[1]);
            case "size" -> a -> size(a[0]);
            case "type" -> a -> TypeName.of(a[0]);
            case "dyn" -> a -> a[0];
            case "bool" -> a -> Conversions.toBool(a[0]);
            case "bytes" -> a -> Conversions.toBytes(a[0]);
            case "double" -> a -> Conversions.toDouble(a[0]);
            case "duration" -> a -> Conversions.toDuration(a[0]);
            case "int" -> a -> Conversions.toInt(a[0]);
            case "string" -> a -> Conversions.toStringValue(a[0]);
            case "timestamp" -> a -> Conversions.toTimestamp(a[0]);
            case "uint" -> a -> Conversions.toUnsigned(a[0]);
            case "contains" -> stringOperator((text, other) -> text.contains(other));
            case "startsWith" -> stringOperator((text, other) -> text.startsWith(other));
            case "endsWith" -> stringOperator((text, other) -> text.endsWith(other));
            case "matches" -> stringOperator(Patterns::matches);
            case "getFullYear" -> timeAccessor(name, OffsetDateTime::getYear, null);
            case "getMonth" -> timeAccessor(name, time -> time.getMonthValue() - 1, null);
            case "getDayOfYear" -> timeAccessor(name, time -> time.getDayOfYear() - 1, null);
            case "getDayOfMonth" -> timeAccessor(name, time -> time.getDayOfMonth() - 1, null);
            case "getDate" -> timeAccessor(name, OffsetDateTime::getDayOfMonth, null);
            case "getDayOfWeek" ->
                timeAccessor(name, time -> time.getDayOfWeek().getValue() % 7, null);
            case "getHours" -> timeAccessor(name, OffsetDateTime::getHour, Duration::toHours);
            case "getMinutes" -> timeAccessor(name, OffsetDateTime::getMinute, Duration::toMinutes);
            case "getSeconds" -> timeAccessor(name, OffsetDateTime::getSecond, StandardLibrary::wholeSeconds);
            case "getMilliseconds" -> timeAccessor(name, time -> time.getNano() / 1_000_000, Duration::toMillis);
            default -> null;
        };
    }

    /** Creates an operator whose error names it if the left operand has an unsupported type. */
    private static Function.Body namedOperator(
            String name, BinaryOperator<Object> operator, Predicate<Object> supports) {
        Failure failure = new Failure("no such overload: " + name);
        return a -> {
            if (supports.test(a[0])) {
                return operator.apply(a[0], a[1]);
            }
            // in cel-go these types have receiver functions, which are searched for the operator first
            boolean receives = a[0] instanceof String || a[0] instanceof OffsetDateTime || a[0] instanceof Duration;
            return receives ? Failure.NO_SUCH_OVERLOAD : failure;
        };
    }

    private static boolean isScalar(Object value) {
        return Numeric.isNumber(value)
                || value instanceof String
                || value instanceof OffsetDateTime
                || value instanceof Duration;
    }

    private interface OrderPredicate {
        boolean test(int order);
    }

    private static Function.Body comparisonOperator(String name, OrderPredicate relation) {
        return namedOperator(
                name,
                (a, b) -> evaluateComparison(a, b, relation),
                a -> isScalar(a) || a instanceof Boolean || a instanceof Bytes);
    }

    private static Object evaluateComparison(Object a, Object b, OrderPredicate relation) {
        if (Numeric.isNumber(a) && Numeric.isNumber(b)) {
            Integer order = Numeric.compare(a, b);
            return order == null ? new Failure("NaN values cannot be ordered") : (Object) relation.test(order);
        }
        Integer order = Ordering.compareOrNull(a, b);
        return order == null ? Failure.NO_SUCH_OVERLOAD : (Object) relation.test(order);
    }

    static Object evaluateIn(Object value, Object container) {
        if (container instanceof MapValue map) {
            Object found = map.find(value);
            return found instanceof Failure ? found : (Object) (found != null && map.has(value));
        }
        if (!(container instanceof ListValue list)) {
            return Failure.NO_SUCH_OVERLOAD;
        }
        Object failure = null;
        for (Object element : list) {
            Object equal = Equality.equal(element, value);
            if (equal == Boolean.TRUE) {
                return true;
            }
            if (failure == null && equal instanceof Failure) {
                failure = equal;
            }
        }
        return failure == null ? (Object) false : failure;
    }

    private static Object size(Object value) {
        return switch (value) {
            case String text -> (long) Texts.length(text);
            case ListValue list -> (long) list.size();
            case MapValue map -> (long) map.size();
            case Bytes bytes -> (long) bytes.size();
            case OffsetDateTime ignored -> Failure.NO_SUCH_OVERLOAD;
            case Duration ignored -> Failure.NO_SUCH_OVERLOAD;
            default -> new Failure("no such overload: size");
        };
    }

    private interface StringOperator {
        Object apply(String text, String other);
    }

    private static Function.Body stringOperator(StringOperator body) {
        return a -> a[0] instanceof String text && a[1] instanceof String other
                ? body.apply(text, other)
                : Failure.NO_SUCH_OVERLOAD;
    }

    private static long wholeSeconds(Duration duration) {
        return duration.toNanos() / 1_000_000_000L;
    }

    private static Function.Body timeAccessor(
            String name,
            ToLongFunction<OffsetDateTime> timestampAccessor,
            @Nullable ToLongFunction<Duration> durationAccessor) {
        return a -> {
            if (a[0] instanceof Duration duration && durationAccessor != null && a.length == 1) {
                return durationAccessor.applyAsLong(duration);
            }
            if (!(a[0] instanceof OffsetDateTime time)) {
                return new Failure("no such overload: " + name);
            }
            if (a.length == 1) {
                return timestampAccessor.applyAsLong(time.withOffsetSameInstant(ZoneOffset.UTC));
            }
            if (!(a[1] instanceof String zone)) {
                return Failure.NO_SUCH_OVERLOAD;
            }
            ZoneId id = parseZone(zone);
            return id == null
                    ? new Failure("unknown time zone " + zone)
                    : (Object) timestampAccessor.applyAsLong(
                            time.atZoneSameInstant(id).toOffsetDateTime());
        };
    }

    /**
     * Parses a time zone name, or an offset such as {@code -03:30}, which may be any two numbers separated by a colon.
     */
    private static @Nullable ZoneId parseZone(String zone) {
        int colon = zone.indexOf(':');
        if (colon < 0) {
            return TimeZones.find(zone).orElse(null);
        }
        try {
            int hours = Integer.parseInt(zone.substring(0, colon));
            int minutes = Integer.parseInt(zone.substring(colon + 1));
            int offset = hours * 60 + (zone.startsWith("-") ? -minutes : minutes);
            return ZoneOffset.ofTotalSeconds(Math.multiplyExact(offset, 60));
        } catch (NumberFormatException | ArithmeticException | DateTimeException e) {
            return null;
        }
    }
}
