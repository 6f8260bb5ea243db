/** Defaulting, validation and name acceptance for CustomResourceDefinitions. */
@NullMarked
package io.davit.schema.crd;

import org.jspecify.annotations.NullMarked;
