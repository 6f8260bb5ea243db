package io.davit.cel.check;

import dev.cel.checker.CelCheckerBuilder;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOptions;
import dev.cel.common.CelValidationException;
import dev.cel.common.CelValidationResult;
import dev.cel.common.CelVarDecl;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.TypeParamType;
import dev.cel.common.types.TypeType;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.parser.CelParser;
import dev.cel.parser.CelParserBuilder;
import dev.cel.parser.CelParserFactory;
import dev.cel.parser.CelStandardMacro;
import io.davit.cel.library.Function;
import io.davit.cel.library.LibrarySet;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Parses and type-checks expressions. The parser is shared. A checker is built per expression from only the names that
 * it uses, so large libraries and schemas add no cost.
 */
public final class Checker {

    private static final CelOptions CEL_OPTIONS = CelOptions.current()
            .enableOptionalSyntax(true)
            .enableQuotedIdentifierSyntax(false)
            .enableHeterogeneousNumericComparisons(true)
            .build();

    /** The type names that can be used as values. */
    private static final Map<String, CelType> TYPES_BY_NAME = Map.ofEntries(
            Map.entry("int", SimpleType.INT),
            Map.entry("uint", SimpleType.UINT),
            Map.entry("bool", SimpleType.BOOL),
            Map.entry("double", SimpleType.DOUBLE),
            Map.entry("bytes", SimpleType.BYTES),
            Map.entry("string", SimpleType.STRING),
            Map.entry("type", SimpleType.DYN),
            Map.entry("null_type", SimpleType.NULL_TYPE),
            Map.entry("list", ListType.create(SimpleType.DYN)),
            Map.entry("map", MapType.create(SimpleType.DYN, SimpleType.DYN)),
            Map.entry("google.protobuf.Timestamp", SimpleType.TIMESTAMP),
            Map.entry("google.protobuf.Duration", SimpleType.DURATION),
            Map.entry("optional_type", OptionalType.create(TypeParamType.create("V"))));

    private static CelParserBuilder parserBuilder() {
        return CelParserFactory.standardCelParserBuilder()
                .setOptions(CEL_OPTIONS)
                .setStandardMacros(
                        CelStandardMacro.ALL,
                        CelStandardMacro.EXISTS,
                        CelStandardMacro.EXISTS_ONE,
                        CelStandardMacro.MAP,
                        CelStandardMacro.MAP_FILTER,
                        CelStandardMacro.FILTER)
                .addMacros(Macros.BASE_MACROS);
    }

    private static final class ParserHolder {
        private static final CelParser INSTANCE = parserBuilder().build();
    }

    private static final class BindMacroParserHolder {
        private static final CelParser INSTANCE =
                parserBuilder().addMacros(Macros.BIND_MACRO).build();
    }

    private Checker() {}

    static CelValidationResult parse(String expression) {
        return ParserHolder.INSTANCE.parse(expression);
    }

    /**
     * Checks an expression against the given variables and functions.
     *
     * @param supportsPatches whether it may construct patch types
     * @param bindMacroEnabled whether it may use {@code cel.bind}
     */
    public static Checked check(
            String expression,
            Map<String, ? extends DeclaredType> variables,
            LibrarySet library,
            boolean supportsPatches,
            boolean bindMacroEnabled) {
        CelValidationResult parsed =
                bindMacroEnabled ? BindMacroParserHolder.INSTANCE.parse(expression) : parse(expression);
        CompileErrors compileErrors = new CompileErrors(expression);
        CelAbstractSyntaxTree tree;
        if (parsed.hasError()) {
            compileErrors.addParseErrors(parsed.getErrors());
            return new Checked.Faulty(compileErrors.render());
        }
        try {
            tree = parsed.getAst();
        } catch (CelValidationException e) {
            return new Checked.Faulty(String.valueOf(e.getMessage()));
        }
        CelValidationResult checked = checkerBuilder(tree.getExpr(), variables, library, supportsPatches)
                .build()
                .check(tree);
        if (checked.hasError()) {
            compileErrors.addTypeErrors(checked.getErrors(), tree.getExpr(), tree.getSource());
            return new Checked.Faulty(compileErrors.render());
        }
        CelAbstractSyntaxTree ast;
        try {
            ast = checked.getAst();
        } catch (CelValidationException e) {
            return new Checked.Faulty(String.valueOf(e.getMessage()));
        }
        LiteralValidator.check(ast, library, compileErrors);
        return compileErrors.isEmpty() ? new Checked.Well(ast) : new Checked.Faulty(compileErrors.render());
    }

    private static CelCheckerBuilder checkerBuilder(
            CelExpr root, Map<String, ? extends DeclaredType> variables, LibrarySet library, boolean supportsPatches) {
        ObjectTypes types = new ObjectTypes(supportsPatches);
        Map<String, CelFunctionDecl> functions = new LinkedHashMap<>();
        Map<String, CelVarDecl> names = new LinkedHashMap<>();
        Expressions.visit(root, expr -> {
            switch (expr.getKind()) {
                case CALL -> {
                    String name = expr.call().function();
                    declareFunction(name, library, functions);
                    expr.call()
                            .target()
                            .ifPresent(target -> declareFunction(
                                    Expressions.qualifiedName(target) + "." + name, library, functions));
                }
                case STRUCT -> expr.struct().entries().forEach(entry -> types.registerFieldName(entry.fieldKey()));
                case SELECT -> {
                    types.registerFieldName(expr.select().field());
                    declareIdentifier(Expressions.qualifiedName(expr), variables, types, names);
                }
                case IDENT -> declareIdentifier(Expressions.qualifiedName(expr), variables, types, names);
                default -> {
                    // Not a reference.
                }
            }
        });
        return CelCompilerFactory.standardCelCheckerBuilder()
                .setOptions(CEL_OPTIONS)
                .setStandardEnvironmentEnabled(false)
                .setTypeProvider(types)
                .addFunctionDeclarations(functions.values())
                .addVarDeclarations(names.values());
    }

    private static void declareFunction(String name, LibrarySet library, Map<String, CelFunctionDecl> functions) {
        Function function = library.function(name.startsWith(".") ? name.substring(1) : name);
        if (function != null) {
            functions.put(function.name(), function.declaration());
        }
    }

    private static void declareIdentifier(
            String identifier,
            Map<String, ? extends DeclaredType> variables,
            ObjectTypes types,
            Map<String, CelVarDecl> names) {
        String name = identifier.startsWith(".") ? identifier.substring(1) : identifier;
        DeclaredType variable = variables.get(name);
        if (variable != null) {
            types.registerType(variable);
            names.put(name, CelVarDecl.newVarDeclaration(name, variable.celType()));
        } else if (TYPES_BY_NAME.containsKey(name)) {
            names.put(name, CelVarDecl.newVarDeclaration(name, TypeType.create(TYPES_BY_NAME.get(name))));
        }
    }
}
