/** Renders Helm templates, so that a build can derive other formats from the chart without Helm. */
@NullMarked
package io.davit.generator.template;

import org.jspecify.annotations.NullMarked;
