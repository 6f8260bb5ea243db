/** Generates operators from the SDK's annotations and parameter forms, and explores their lifecycles. */
@NullMarked
package io.davit.test.controllers.generated;

import org.jspecify.annotations.NullMarked;
