/** Derives what a standalone application installs and serves from the charts in its jar. */
@NullMarked
package io.davit.standalone.chart;

import org.jspecify.annotations.NullMarked;
