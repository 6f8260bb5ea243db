package io.davit.cel.value;

/**
 * An error value, with cel-go's message. Errors propagate like results, because {@code ||}, {@code &&} and the
 * quantifier macros can absorb them.
 */
public record Failure(String message) {

    /** The error for unsupported argument types. */
    public static final Failure NO_SUCH_OVERLOAD = new Failure("no such overload");

    public static Failure noSuchKey(Object key) {
        return new Failure("no such key: " + Texts.plain(key));
    }

    public static Failure outOfBounds(Object index) {
        return new Failure("index out of bounds: " + Texts.plain(index));
    }

    /** Returns the error for unsupported arguments, naming their types. */
    public static Failure noSuchOverload(String function, Object... arguments) {
        StringBuilder text =
                new StringBuilder("no such overload: ").append(function).append('(');
        for (int i = 0; i < arguments.length; i++) {
            text.append(i == 0 ? "" : ", ").append(TypeName.of(arguments[i]).name());
        }
        return new Failure(text.append(')').toString());
    }

    public static Failure conversion(Object from, String to) {
        return new Failure("type conversion error from '" + TypeName.of(from).name() + "' to '" + to + "'");
    }
}
