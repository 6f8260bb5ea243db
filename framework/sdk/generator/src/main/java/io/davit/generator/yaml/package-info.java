/** YAML that people read. */
@NullMarked
package io.davit.generator.yaml;

import org.jspecify.annotations.NullMarked;
