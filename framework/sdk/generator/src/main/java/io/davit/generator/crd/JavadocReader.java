package io.davit.generator.crd;

import com.sun.source.doctree.CommentTree;
import com.sun.source.doctree.DocCommentTree;
import com.sun.source.doctree.DocTree;
import com.sun.source.doctree.EndElementTree;
import com.sun.source.doctree.EntityTree;
import com.sun.source.doctree.LinkTree;
import com.sun.source.doctree.LiteralTree;
import com.sun.source.doctree.ParamTree;
import com.sun.source.doctree.StartElementTree;
import com.sun.source.doctree.TextTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Reads the Javadoc of a source file as plain text. The file is only parsed, so it needs no class path. */
final class JavadocReader extends TreePathScanner<Void, String> {

    private final DocTrees trees;
    private final Map<String, String> commentsByName = new HashMap<>();

    private JavadocReader(DocTrees trees) {
        this.trees = trees;
    }

    /** Returns the comments by binary class name, followed by {@code #} and the name for a field, component or getter. */
    static Map<String, String> read(Path file) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files =
                compiler.getStandardFileManager(diagnostic -> {}, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, files, diagnostic -> {}, List.of("-proc:none"), null, files.getJavaFileObjects(file));
            JavadocReader reader = new JavadocReader(DocTrees.instance(task));
            task.parse()
                    .forEach(unit ->
                            reader.scan(unit, unit.getPackageName() == null ? "" : unit.getPackageName() + "."));
            return reader.commentsByName;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    @Override
    public Void visitClass(ClassTree type, String prefix) {
        String name = prefix + type.getSimpleName();
        addComment(name, getCurrentPath());
        if (trees.getDocCommentTree(getCurrentPath()) instanceof DocCommentTree comment) {
            for (DocTree tag : comment.getBlockTags()) {
                if (tag instanceof ParamTree component) {
                    addComment(name + "#" + component.getName(), component.getDescription());
                }
            }
        }
        for (Tree member : type.getMembers()) {
            TreePath path = new TreePath(getCurrentPath(), member);
            switch (member) {
                case ClassTree nested -> scan(nested, name + "$");
                case VariableTree field -> addComment(name + "#" + field.getName(), path);
                case MethodTree getter
                when getter.getParameters().isEmpty() -> addComment(name + "#" + getter.getName(), path);
                default -> {}
            }
        }
        return null;
    }

    private void addComment(String name, TreePath declaration) {
        if (trees.getDocCommentTree(declaration) instanceof DocCommentTree comment) {
            addComment(name, comment.getFullBody());
        }
    }

    private void addComment(String name, List<? extends DocTree> body) {
        String text = toPlainText(body)
                .replaceAll(" +", " ")
                .replaceAll(" ?\n ?", "\n")
                .strip();
        if (!text.isEmpty()) {
            commentsByName.putIfAbsent(name, text);
        }
    }

    private String toPlainText(List<? extends DocTree> parts) {
        return parts.stream().map(this::toPlainText).collect(Collectors.joining());
    }

    private String toPlainText(DocTree part) {
        return switch (part) {
            case TextTree text -> text.getBody().replaceAll("\\s+", " ");
            case LiteralTree literal -> toPlainText(literal.getBody());
            case LinkTree link
            when link.getLabel().isEmpty() ->
                String.valueOf(link.getReference()).replaceFirst("^#", "").replace('#', '.');
            case LinkTree link -> toPlainText(link.getLabel());
            case EntityTree entity -> Objects.requireNonNullElse(trees.getCharacters(entity), entity.toString());
            case StartElementTree element ->
                switch (element.getName().toString()) {
                    case "p" -> "\n\n";
                    case "br" -> "\n";
                    case "li" -> "\n- ";
                    default -> "";
                };
            case EndElementTree ignored -> "";
            case CommentTree ignored -> "";
            default -> part.toString();
        };
    }
}
