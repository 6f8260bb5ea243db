/** Reconcilers of java-operator-sdk, read by name: applications without that library need not have it. */
@NullMarked
package io.davit.generator.josdk;

import org.jspecify.annotations.NullMarked;
