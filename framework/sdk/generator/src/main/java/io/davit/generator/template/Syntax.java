package io.davit.generator.template;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The syntax tree of a Go template.
 *
 * @see <a href="https://pkg.go.dev/text/template">text/template</a>
 */
final class Syntax {

    private Syntax() {}

    sealed interface Node {}

    record Text(String text) implements Node {}

    record Action(Pipeline pipeline) implements Node {}

    /** @param keyword {@code if}, {@code with} or {@code range} */
    record Block(String keyword, Pipeline pipeline, List<Node> body, List<Node> elseBody) implements Node {}

    sealed interface Operand {}

    record Literal(@Nullable Object value) implements Operand {}

    /** @param name such as {@code $labels}, or {@code .} for the cursor */
    record Variable(String name) implements Operand {}

    record Function(String name) implements Operand {}

    record Field(Operand owner, String name) implements Operand {}

    /**
     * @param variables those that receive the result
     * @param declaresVariables whether they are new
     * @param commands each a value, or a function with its arguments
     */
    record Pipeline(List<String> variables, boolean declaresVariables, List<List<Operand>> commands)
            implements Operand {}
}
