package io.davit.generator.template;

/** A method of a built-in object, such as {@code .Files.Get}. */
@FunctionalInterface
interface TemplateFunction {

    Object apply(Arguments arguments);
}
