/** Settings for java-operator-sdk reconcilers. */
@NullMarked
package io.davit.operator.josdk;

import org.jspecify.annotations.NullMarked;
