package io.davit.cel.library;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import io.davit.cel.value.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A CEL function: its declaration for the checker, and the implementation of each overload. */
public final class Function {

    /**
     * The implementation of an overload. Arguments are never failures, and the receiver comes first. The result may be
     * a failure.
     */
    @FunctionalInterface
    public interface Body {
        Object call(Object[] arguments);
    }

    /** One overload of a function. */
    public record Overload(String id, boolean member, CelType result, List<CelType> parameters, Body body) {

        /** Returns whether the runtime arguments match the signature. */
        boolean accepts(Object[] arguments) {
            if (arguments.length != parameters.size()) {
                return false;
            }
            for (int i = 0; i < arguments.length; i++) {
                if (!RuntimeTypes.matches(arguments[i], parameters.get(i))) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Functions that have one implementation for all overloads in cel-go, without dispatch. */
    private static final Set<String> SINGLETON_FUNCTIONS = Set.of("sort", "@sortByAssociatedKeys");

    private final String name;
    private final List<Overload> overloads;
    private final boolean typeGuarded;
    private final CelFunctionDecl declaration;

    private Function(String name, List<Overload> overloads, boolean typeGuarded, CelFunctionDecl declaration) {
        this.name = name;
        this.overloads = overloads;
        this.typeGuarded = typeGuarded;
        this.declaration = declaration;
    }

    public String name() {
        return name;
    }

    public CelFunctionDecl declaration() {
        return declaration;
    }

    /**
     * Returns the implementation for the overloads that the checker selected. If there are several, it dispatches at
     * run time.
     */
    public Body body(List<String> overloadIds) {
        if (!typeGuarded) {
            return overloads.getFirst().body();
        }
        if (overloadIds.size() == 1) {
            Overload overload = findOverload(overloadIds.getFirst());
            if (overload != null) {
                return arguments -> overload.accepts(arguments)
                        ? overload.body().call(arguments)
                        : Failure.noSuchOverload(name, arguments);
            }
        }
        return arguments -> {
            for (Overload overload : overloads) {
                if (overload.accepts(arguments)) {
                    return overload.body().call(arguments);
                }
            }
            return Failure.noSuchOverload(name, arguments);
        };
    }

    private @Nullable Overload findOverload(String id) {
        for (Overload overload : overloads) {
            if (overload.id().equals(id)) {
                return overload;
            }
        }
        return null;
    }

    /**
     * Creates a standard CEL function.
     *
     * @param guarded whether the arguments must match a signature; otherwise the body checks them
     */
    static Function standard(CelFunctionDecl declaration, Body body, boolean guarded) {
        List<Overload> overloads = new ArrayList<>();
        for (CelOverloadDecl overload : declaration.overloads()) {
            overloads.add(new Overload(
                    overload.overloadId(),
                    overload.isInstanceFunction(),
                    overload.resultType(),
                    overload.parameterTypes(),
                    body));
        }
        return new Function(declaration.name(), List.copyOf(overloads), guarded, declaration);
    }

    /** Returns whether an ambiguous call is dispatched on the runtime argument types. */
    public boolean dispatches() {
        return typeGuarded && overloads.size() > 1 && !SINGLETON_FUNCTIONS.contains(name);
    }

    public static Builder named(String name) {
        return new Builder(name);
    }

    /** Merges the overloads of two functions with the same name, keeping the standard behavior. */
    Function merge(Function other) {
        List<Overload> all = new ArrayList<>(overloads);
        all.addAll(other.overloads);
        List<CelOverloadDecl> declared = new ArrayList<>(declaration.overloads());
        declared.addAll(other.declaration.overloads());
        return new Function(
                name,
                List.copyOf(all),
                typeGuarded && other.typeGuarded,
                CelFunctionDecl.newFunctionDeclaration(name, declared));
    }

    /** Collects the overloads of a function. */
    public static final class Builder {

        private final String name;
        private final List<Overload> overloads = new ArrayList<>();

        private Builder(String name) {
            this.name = name;
        }

        /** Adds an overload that is called as {@code name(parameters…)}. */
        public Builder global(String id, CelType result, List<CelType> parameters, Body body) {
            overloads.add(new Overload(id, false, result, parameters, body));
            return this;
        }

        /** Adds an overload that is called as {@code target.name(others…)}. The target is the first parameter. */
        public Builder member(String id, CelType result, List<CelType> parameters, Body body) {
            overloads.add(new Overload(id, true, result, parameters, body));
            return this;
        }

        public Function build() {
            List<CelOverloadDecl> declared = new ArrayList<>();
            for (Overload overload : overloads) {
                declared.add(
                        overload.member()
                                ? CelOverloadDecl.newMemberOverload(
                                        overload.id(), overload.result(), overload.parameters())
                                : CelOverloadDecl.newGlobalOverload(
                                        overload.id(), overload.result(), overload.parameters()));
            }
            return new Function(
                    name, List.copyOf(overloads), true, CelFunctionDecl.newFunctionDeclaration(name, declared));
        }
    }
}
