package io.davit.cel;

import io.davit.cel.library.LibrarySet;
import java.util.LinkedHashMap;
import java.util.Map;

/** An immutable CEL environment: the typed variables and the functions that an expression may use. */
public final class Declarations {

    private final Map<String, Type> variables;
    private final LibrarySet library;
    private final boolean supportsPatches;
    private final boolean bindMacroEnabled;

    private Declarations(
            Map<String, Type> variables, LibrarySet library, boolean supportsPatches, boolean bindMacroEnabled) {
        this.variables = variables;
        this.library = library;
        this.supportsPatches = supportsPatches;
        this.bindMacroEnabled = bindMacroEnabled;
    }

    /** Returns the base environment for validation rules, policies and match conditions, without variables. */
    public static Declarations none() {
        return new Declarations(Map.of(), BaseLibraryHolder.LIBRARY, false, false);
    }

    /** Like {@link #none}, plus {@code Object{…}}, {@code JSONPatch{…}} and {@code jsonpatch.escapeKey}. */
    public static Declarations mutation() {
        return new Declarations(Map.of(), MutationLibraryHolder.LIBRARY, true, false);
    }

    /** Returns a copy with another variable, whose name may contain dots. */
    public Declarations with(String name, Type type) {
        Map<String, Type> more = new LinkedHashMap<>(variables);
        more.put(name, type);
        return new Declarations(more, library, supportsPatches, bindMacroEnabled);
    }

    /** Returns a copy with the types and functions for mutations. */
    public Declarations forMutation() {
        return new Declarations(variables, MutationLibraryHolder.LIBRARY, true, bindMacroEnabled);
    }

    /** Returns a copy with {@code cel.bind}, which only device selectors have. */
    public Declarations withBind() {
        return new Declarations(variables, library, supportsPatches, true);
    }

    public Map<String, Type> variables() {
        return variables;
    }

    LibrarySet library() {
        return library;
    }

    boolean supportsPatches() {
        return supportsPatches;
    }

    boolean bindMacroEnabled() {
        return bindMacroEnabled;
    }

    /** The lazily created base environment. */
    private static final class BaseLibraryHolder {
        private static final LibrarySet LIBRARY = LibrarySet.base().and(AuthorizerLibrary.functions());
    }

    private static final class MutationLibraryHolder {
        private static final LibrarySet LIBRARY = LibrarySet.mutation().and(AuthorizerLibrary.functions());
    }
}
