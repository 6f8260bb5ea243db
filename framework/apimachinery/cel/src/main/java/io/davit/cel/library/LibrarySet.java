package io.davit.cel.library;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The lazily created set of functions of one environment. */
public final class LibrarySet {

    private final Map<String, Function> functions;

    private LibrarySet(Map<String, Function> functions) {
        this.functions = functions;
    }

    public @Nullable Function function(String name) {
        return functions.get(name);
    }

    /** Returns the functions that all Kubernetes expressions have. */
    public static LibrarySet base() {
        return BaseLibraryHolder.INSTANCE;
    }

    /** Like {@link #base}, plus the function with which mutations escape JSON pointers. */
    public static LibrarySet mutation() {
        return MutationLibraryHolder.INSTANCE;
    }

    /** Returns a copy with additional functions. */
    public LibrarySet and(List<Function> more) {
        Map<String, Function> all = new HashMap<>(functions);
        more.forEach(function -> all.merge(function.name(), function, Function::merge));
        return new LibrarySet(Map.copyOf(all));
    }

    private static LibrarySet of(List<List<Function>> libraries) {
        Map<String, Function> all = new HashMap<>();
        for (List<Function> library : libraries) {
            for (Function function : library) {
                all.merge(function.name(), function, Function::merge);
            }
        }
        return new LibrarySet(Map.copyOf(all));
    }

    private static List<List<Function>> commonLibraries() {
        return List.of(
                StandardLibrary.functions(),
                OptionalLibrary.functions(),
                ComprehensionLibrary.functions(),
                ListLibrary.functions(),
                StringLibrary.functions(),
                RegexLibrary.functions(),
                UrlLibrary.functions(),
                AddressLibrary.functions(),
                QuantityLibrary.functions(),
                SemverLibrary.functions(),
                FormatLibrary.functions());
    }

    private static final class BaseLibraryHolder {
        private static final LibrarySet INSTANCE = of(commonLibraries());
    }

    private static final class MutationLibraryHolder {
        private static final LibrarySet INSTANCE = of(java.util.stream.Stream.concat(
                        commonLibraries().stream(), java.util.stream.Stream.of(JsonPatchLibrary.functions()))
                .toList());
    }
}
