/** Generates CustomResourceDefinitions from custom resource classes. */
@NullMarked
package io.davit.generator.crd;

import org.jspecify.annotations.NullMarked;
