package io.davit.generator.template;

/** A template is invalid, calls {@code fail}, or uses a feature of Helm that is not implemented here. */
public final class TemplateException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    TemplateException(String message) {
        super(message);
    }
}
