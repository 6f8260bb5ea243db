/** Introspects java-operator-sdk reconcilers by class name, so that the library remains optional. */
@NullMarked
package io.davit.generator.josdk;

import org.jspecify.annotations.NullMarked;
