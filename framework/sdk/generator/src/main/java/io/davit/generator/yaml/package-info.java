/** Human-readable YAML output. */
@NullMarked
package io.davit.generator.yaml;

import org.jspecify.annotations.NullMarked;
