package io.davit.app.help;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Assigns an option, or all options of a mixin class, to a group of {@link GroupedUsage}. Options without a group are
 * the common ones.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.FIELD})
public @interface OptionGroup {

    Heading value();

    /** The groups, in the order in which they are printed. */
    enum Heading {
        SERVING("Serving"),
        STORAGE("Storage"),
        HIGH_AVAILABILITY("High availability"),
        AUTHENTICATION("Authentication"),
        AUTHORIZATION("Authorization"),
        ADMISSION("Admission"),
        OBSERVABILITY("Auditing and tracing"),
        CONTROLLERS("Controllers"),
        NODES("Nodes and networking");

        private final String title;

        Heading(String title) {
            this.title = title;
        }

        String title() {
            return title;
        }
    }
}
