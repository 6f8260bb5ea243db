/** Generates the Helm chart that installs an operator. */
@NullMarked
package io.davit.generator.chart;

import org.jspecify.annotations.NullMarked;
